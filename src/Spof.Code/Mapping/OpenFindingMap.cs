using System.Globalization;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Code;
using SpofAnalyzers.Entries;
using SpofAnalyzers.Rules;

namespace Spof.Code.Mapping;

/// <summary>Hands on what rules leave to the deployment.</summary>
internal sealed class OpenFindingMap(Compilation compilation, CancellationToken cancellationToken)
{
    private readonly Lazy<ProgramCode> _code = new(() => new ProgramCode([.. compilation.SyntaxTrees], [], cancellationToken));

    /// <summary>Null where no deployment has a say.</summary>
    public OpenFinding? ToOpenFinding(RuleFinding finding, CodeFinding mapped)
    {
        if (finding is { Connection: null, Replicated: null })
        {
            return null;
        }

        var node = finding.Location.SourceTree!.GetRoot(cancellationToken).FindNode(finding.Location.SourceSpan);
        var isChosen = RegistrationBranch.IsConditional(node);
        var setup = isChosen ? node : RegistrationOf(node);
        var choice = setup is not null && _code.Value.Choices.OfSetup(setup) is { Key.Length: > 0 } one ? one : null;
        return new OpenFinding(mapped)
        {
            // Of a branch that something else chooses, nobody knows whether it runs.
            WithSeveralInstances = isChosen && choice is null ? null : finding.Replicated?.Consequence,
            SharedPath = finding.Replicated?.Path,
            When = choice is null ? null : new SettingCondition(choice.Key, [.. choice.Values], choice.IsOneOf),
            Connection = finding.Connection is not var (use, address)
                ? null
                : new OpenConnection(
                    AddressMap.ToCodeAddress(address),
                    use.Driver.ToString(),
                    use.Name,
                    [.. use.Options],
                    [.. use.ExemptHosts],
                    finding.Rule.MessageFormat.ToString(CultureInfo.InvariantCulture)
                ),
        };
    }

    /// <summary>The only line that makes a class a hosted service; null for all else.</summary>
    private InvocationExpressionSyntax? RegistrationOf(SyntaxNode node) =>
        node is TypeDeclarationSyntax type
        && _code
            .Value.Declared.CallsNamed("AddHostedService")
            .Where(call =>
                RegistrationReader.TypeArgumentsOf(call) is { Arguments: [var added] }
                && TreeNames.NameOf(added) == type.Identifier.ValueText
            )
            .ToArray()
            is [var only]
            ? only
            : null;
}
