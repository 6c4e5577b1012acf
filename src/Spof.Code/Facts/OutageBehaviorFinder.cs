using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Search;

namespace Spof.Code.Facts;

/// <summary>Matches the behaviors in a library model to the members that a program and its related projects use.</summary>
internal sealed class OutageBehaviorFinder(Library library, FactContext context, CancellationToken cancellationToken)
{
    private static readonly string?[] LoggingTypeNames = ["Console", "Debug", "ILogger", "Log", "LoggerExtensions"];

    public OutageBehaviorFact Find()
    {
        var recoveries = library.Recoveries?.Where(recovery =>
            IsMet(recovery.Condition)
            && !HasLiteral(recovery.UnlessErrorCode)
            && (!recovery.RequiresSingleOpening || FindOnlyOpening() is not null)
        );
        var modes = FindAcknowledgmentModes().SelectMany(GetPossibleTexts).ToList();
        return new(
            Array.Find(library.Waits, wait => IsMet(wait.Condition)),
            recoveries?.Select(ApplyVersion).Select(AddUse).ToList()
        )
        {
            WaitsForMajority = modes.Contains("majority") || FindUses(library.MajorityAcknowledgments).Any(),
            MayWaitForMajority = modes.Contains(null),
        };
    }

    /// <summary>Removes the time limit of a recovery unless the program is known to use a version that has it.</summary>
    private RecoveryModel ApplyVersion(RecoveryModel recovery)
    {
        if (recovery.SecondsSince is not { } since)
        {
            return recovery;
        }

        return FindVersion(since.Package) >= since.Version ? recovery with { Until = null } : recovery with { Seconds = null };
    }

    /// <summary>
    /// Returns the version of a package; null if it is unknown. Before a restore, only a package that is named after it may have
    /// one, such as <c>Npgsql.DependencyInjection</c> for <c>Npgsql</c>.
    /// </summary>
    private Version? FindVersion(string package) =>
        context.PackageVersions?.GetValueOrDefault(package)
        ?? context
            .PackageVersions?.Where(other => other.Key.StartsWith(package + ".", StringComparison.OrdinalIgnoreCase))
            .Max(other => other.Value);

    private (RecoveryModel, Location?) AddUse(RecoveryModel recovery) =>
        (
            recovery,
            (recovery.RequiresSingleOpening ? FindOnlyOpening() : FindLongLivedUse(recovery.Condition.When))?.GetLocation()
        );

    private SyntaxNode? FindOnlyOpening() => ConnectionOpenings.FindOnlyOpening(library.Server!, context, cancellationToken);

    private bool IsMet(UsageCondition condition) =>
        (condition.When.Length == 0 || FindLongLivedUse(condition.When) is not null)
        && FindUses(condition.Unless).All(IsHandlerThatOnlyLogs);

    private bool HasLiteral(string? text) =>
        text is not null
        && context
            .Sources.AllCompilations.SelectMany(compilation => compilation.SyntaxTrees)
            .Any(tree => tree.GetText(cancellationToken).ToString().Contains($"\"{text}\""));

    /// <summary>Returns the mode in code such as <c>new WriteConcern(mode)</c> and <c>WithWriteConcern(new(mode))</c>.</summary>
    private IEnumerable<IOperation> FindAcknowledgmentModes() =>
        from type in library.AcknowledgmentTypes
        from mention in FindMentions([type, "With" + type])
        let scope = mention.FirstAncestorOrSelf<SyntaxNode>(node => node is StatementSyntax or MemberDeclarationSyntax)
        from argument in scope?.DescendantNodes().OfType<ArgumentSyntax>() ?? []
        where IsAcknowledgmentArgument(argument)
        let value = SourceOperations.Get(context).GetOperation(argument.Expression, cancellationToken)
        where value?.Type?.SpecialType == SpecialType.System_String
        select value;

    private bool IsAcknowledgmentArgument(ArgumentSyntax argument)
    {
        if (argument.Parent?.Parent is not ExpressionSyntax call)
        {
            return false;
        }

        var info = context.Sources.GetSemanticModel(call.SyntaxTree).GetSymbolInfo(call, cancellationToken);
        var owner = (info.Symbol ?? info.CandidateSymbols.FirstOrDefault())?.ContainingType;
        return owner is not null && library.AcknowledgmentTypes.Contains(owner.Name);
    }

    /// <summary>Returns the constants that flow into a string, with null for an unknown value.</summary>
    private IEnumerable<string?> GetPossibleTexts(IOperation value)
    {
        var search = new FlowSearch<IOperation>([value], source => source.ConstantValue.HasValue ? [] : GetSources(source));
        var texts = search.GetLeaves().Select(source => source.ConstantValue.Value as string).ToList();
        return search.IsCutShort ? texts.Append(null) : texts;
    }

    private IEnumerable<IOperation> GetSources(IOperation value)
    {
        if (value is not IParameterReferenceOperation { Parameter: { ContainingSymbol: IMethodSymbol method } parameter })
        {
            return ValueFlow.GetSources(value, context, cancellationToken);
        }

        // The arguments include the default values of omitted parameters.
        return from call in Callers.Get(context).FindKnownCalls(method, cancellationToken)
            from argument in call.ChildOperations.OfType<IArgumentOperation>()
            where argument.Parameter?.Ordinal == parameter.Ordinal
            select argument.Value;
    }

    private IEnumerable<SimpleNameSyntax> FindMentions(IEnumerable<string> names) =>
        from name in names
        from compilation in context.Sources.AllCompilations
        from tree in FileWordFilter.FindFiles(compilation, name, cancellationToken)
        from mention in IdentifierSearch.FindIdentifiers(name, tree, cancellationToken)
        select mention;

    /// <summary>Returns true for a subscription to an event with a lambda that changes no behavior.</summary>
    private bool IsHandlerThatOnlyLogs(SimpleNameSyntax use)
    {
        if (use.Parent?.Parent is not AssignmentExpressionSyntax { Right: LambdaExpressionSyntax handler })
        {
            return false;
        }

        var model = context.Sources.GetSemanticModel(use.SyntaxTree);
        return handler
            .DescendantNodes()
            .All(node =>
                node switch
                {
                    InvocationExpressionSyntax call => LoggingTypeNames.Contains(
                        model.GetSymbolInfo(call, cancellationToken).Symbol?.ContainingType?.Name
                    ),
                    _ => node is not (AssignmentExpressionSyntax or PostfixUnaryExpressionSyntax or ThrowStatementSyntax),
                }
            );
    }

    /// <summary>Returns the first use that does not create an object which its method disposes.</summary>
    private SimpleNameSyntax? FindLongLivedUse(MemberGroup[] members) =>
        FindUses(members).FirstOrDefault(use => !IsInUsingDeclaration(use));

    // A using declaration in top-level statements lasts as long as the program.
    private static bool IsInUsingDeclaration(SyntaxNode use) =>
        use.FirstAncestorOrSelf<VariableDeclarationSyntax>()?.Parent
            is UsingStatementSyntax
                or LocalDeclarationStatementSyntax { UsingKeyword.RawKind: not 0, Parent: not GlobalStatementSyntax };

    private IEnumerable<SimpleNameSyntax> FindUses(MemberGroup[] members) =>
        from member in members
        from use in FindMentions(member.Names)
        where BelongsToType(use, member.SimpleTypes)
        select use;

    /// <summary>Returns true if a name refers to one of the types or to a member of it.</summary>
    private bool BelongsToType(SimpleNameSyntax use, string[] types)
    {
        var info = context.Sources.GetSemanticModel(use.SyntaxTree).GetSymbolInfo(use, cancellationToken);
        var owner = (info.Symbol ?? info.CandidateSymbols.FirstOrDefault()) switch
        {
            ITypeSymbol type => type,
            IMethodSymbol method => method.ReceiverType,
            var member => member?.ContainingType,
        };

        return owner is null or IErrorTypeSymbol
            ? MayReferToLibrary(use, types)
            : owner.AllInterfaces.Prepend(owner).Any(type => types.Contains(type.Name));
    }

    /// <summary>
    /// Returns true if the file of a name that does not bind mentions one of the types, or can use the library.
    /// </summary>
    private bool MayReferToLibrary(SimpleNameSyntax use, string[] types)
    {
        var names = types.Concat(library.Namespaces.Select(name => name.Split('.')[0]));
        var imports = ImportedNamespaces.Get(context);
        return library.Namespaces.Any(name => imports.IsNamespaceOrChildImported(name, use))
            || names.Any(name => IdentifierSearch.FindIdentifiers(name, use.SyntaxTree, cancellationToken).Any());
    }
}
