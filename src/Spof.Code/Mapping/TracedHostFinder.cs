using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Sources;
using Spof.Libraries;
using SpofAnalyzers.Code;

namespace Spof.Code.Mapping;

/// <summary>Reports the hard-coded hosts that only the call graph of a program traces from their literal to a client.</summary>
internal static class TracedHostFinder
{
    /// <summary>Adds a finding at the literal of each such host to the project that contains the literal.</summary>
    public static void AddFindings(
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> projects,
        CancellationToken cancellationToken
    )
    {
        foreach (var program in order.SortedProjects.Where(file => projects.ContainsKey(file.Path)))
        {
            var parts = order.GetTransitiveReferences(program).Prepend(program).Select(file => projects[file.Path]).ToList();
            foreach (var (host, server) in FindHosts(projects[program.Path].EntryPointAnalysis.Dependencies))
            {
                if (!parts.SelectMany(part => part.Findings).Any(f => f.Properties.IsHardCoded && f.Properties.Host == host))
                {
                    AddFinding(parts, host, server, cancellationToken);
                }
            }
        }
    }

    private static IEnumerable<(string Host, Server Server)> FindHosts(IEnumerable<CodeDependency> dependencies) =>
        from dependency in dependencies
        where dependency.Address.Origin == AddressOrigin.Literal
        let server = Server.FindByName(dependency.Technology)
        where server is { IsWeb: true }
        from endpoint in dependency.Address.Endpoints
        select (endpoint.Host, server);

    private static void AddFinding(
        List<ProjectAnalysisState> parts,
        string host,
        Server server,
        CancellationToken cancellationToken
    )
    {
        var results = (
            from part in parts
            where part.CanAnalyze
            from tree in part.Sources.HandwrittenTrees
            from token in TextSearch.FindTokens("://" + host, tree, cancellationToken)
            where token.ValueText.Split("://") is [var scheme, _, ..] && scheme.All(char.IsAsciiLetter) && !IsDefault(token)
            select (Part: part, Result: part.AnalyzeAddress(token, server, cancellationToken))
        ).ToList();
        if (
            results.TrueForAll(item => item.Result.SuppressedRuleIds.IsEmpty)
            && results.Find(item => item.Result.Findings.Any(finding => finding.Properties.Host == host))
                is ({ } owner, var first)
        )
        {
            owner.AddFindings(first.Findings);
        }
    }

    /// <summary>Returns true for a literal that is used only if another value is missing, or in one of two cases of which one is not constant.</summary>
    private static bool IsDefault(SyntaxToken literal) =>
        literal
            .Parent!.Ancestors()
            .TakeWhile(outer => outer is not (StatementSyntax or MemberDeclarationSyntax))
            .Any(outer =>
                outer.Kind() is SyntaxKind.CoalesceExpression or SyntaxKind.CoalesceAssignmentExpression
                || (
                    outer is ConditionalExpressionSyntax choice
                    && !(choice.WhenTrue is LiteralExpressionSyntax && choice.WhenFalse is LiteralExpressionSyntax)
                )
            );
}
