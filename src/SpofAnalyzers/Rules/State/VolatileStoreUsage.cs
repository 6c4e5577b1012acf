namespace SpofAnalyzers.Rules;

/// <summary>Decides whether a program keeps state in a volatile store, and how certain that is.</summary>
/// <param name="store">The model of the store.</param>
/// <param name="trigger">The code that may select the store, or register its library.</param>
/// <param name="context">The analyzed program.</param>
/// <param name="cancellationToken">Cancels the searches.</param>
internal sealed class VolatileStoreUsage(
    VolatileStore store,
    SyntaxNode trigger,
    FactContext context,
    CancellationToken cancellationToken
)
{
    private readonly CodePatternMatcher _matcher = new(store.Library, context, cancellationToken);

    private List<SyntaxNode> Replacements => field ??= [.. store.ReplacedBy.SelectMany(FindReplacements).Select(GetCallOrSelf)];

    /// <summary>The replacements that are known to remove the whole store if they run.</summary>
    private List<SyntaxNode> ProvenReplacements =>
        field ??= [
            .. store
                .ReplacedBy.Where(pattern => !pattern.IsPartial)
                .SelectMany(pattern => FindReplacements(pattern).Where(match => IsProvenReplacement(pattern, match)))
                .Select(GetCallOrSelf),
        ];

    private bool AreReplacementsUnproven => Replacements.Count > 0 && ProvenReplacements.Count == 0;

    private string[] InMemoryClasses =>
        field ??= [
            .. store.ReplacedBy.Where(pattern => pattern.Kind == CodePatternKind.Service).SelectMany(pattern => pattern.Except),
        ];

    private bool IsDefault => !SelectsStore(trigger);

    /// <summary>True if any project of the process can decide the finding, such as a host that replaces a default.</summary>
    private bool SearchesAllProjects => store.DefaultOf.Length > 0 || store.Kind == VolatileStoreKind.State;

    /// <summary>Returns the name of the member that the trigger uses, or null if the trigger is not about this store.</summary>
    public string? FindMemberName() =>
        _matcher.FindPattern(store.Triggers, trigger) is { } pattern && _matcher.UsesLibrary(trigger)
            ? _matcher.GetMemberName(pattern, trigger)
            : null;

    /// <summary>Returns false if the store is replaced, unused, or reported at other code.</summary>
    public bool IsReported()
    {
        if (IsDefault && (FindMajorVersion() >= store.DefaultBeforeVersion || Find(store.SelectedBy).Any(_matcher.UsesLibrary)))
        {
            return false;
        }

        var mayRemain =
            Replacements.TrueForAll(IsComputedSwitch) || AreReplacementsUnproven || FindOptionalReplacement() is not null;
        return mayRemain && IsMet(store.Requires) && !store.ReplacedBy.Any(IsConfigured) && !HasAlternative();
    }

    /// <summary>Returns the code that replaces the store, if a deployment or a host may skip all of it; otherwise null.</summary>
    public OptionalProtection? FindOptionalReplacement()
    {
        // The declaration of a store class counts only if no registration is visible.
        var steps = ProvenReplacements
            .FindAll(node => node.FirstAncestorOrSelf<BaseListSyntax>() is null)
            .ConvertAll(GetSetupStep);
        var isDecidedAtStartup =
            IsDefault || (store.Kind == VolatileStoreKind.State && steps.TrueForAll(step => step is InvocationExpressionSyntax));
        return isDecidedAtStartup ? OptionalProtection.Find([trigger], steps, context, cancellationToken) : null;
    }

    /// <summary>Returns the reason why the program may not lose anything, or null if it does.</summary>
    public string? FindUncertainty()
    {
        if (IsDefault && store.DefaultBeforeVersion is not null && FindMajorVersion() is null)
        {
            return "the default depends on the package version, which is unknown";
        }

        if (IsDefault && (Replacements.Exists(IsComputedSwitch) || MayBeReplacedByPackage() || HasUnknownSetupCall()))
        {
            return "a package or a setting may replace the default store";
        }

        if (AreReplacementsUnproven)
        {
            return "another store may replace the in-memory one";
        }

        return IsMet(store.ConfirmedBy) ? null : "no code is known to depend on this state";
    }

    /// <summary>Returns what limits the harm in a single instance, or null.</summary>
    public string? FindCaveat()
    {
        if (store.IsNamed && GetStoreName(trigger)?.IndexOf("cache", StringComparison.OrdinalIgnoreCase) >= 0)
        {
            return "the provider is named like a cache";
        }

        return store.Caveat is { } caveat && IsMet(caveat.When) && !Contains(caveat.Unless) ? caveat.Text : null;
    }

    private static SyntaxNode GetCallOrSelf(SyntaxNode node) =>
        node.AncestorsAndSelf().FirstOrDefault(outer => outer is InvocationExpressionSyntax or AssignmentExpressionSyntax)
        ?? node;

    /// <summary>An options callback can run after startup, so the call that receives it stands for its unconditional assignments.</summary>
    private static SyntaxNode GetSetupStep(SyntaxNode replacement) =>
        replacement is AssignmentExpressionSyntax assignment
            ? assignment
                .Ancestors()
                .TakeWhile(outer => !RegistrationConditions.IsBranch(outer))
                .FirstOrDefault(outer => outer is InvocationExpressionSyntax)
                ?? assignment.Left
            : replacement;

    private bool SelectsStore(SyntaxNode node) => _matcher.FindPattern(store.SelectedBy, node) is not null;

    private bool IsMet(CodePattern[] condition) => condition.Length == 0 || Contains(condition);

    private bool Contains(CodePattern[] patterns) => patterns.Any(IsConfigured) || Find(patterns).Any();

    private bool IsConfigured(CodePattern pattern) =>
        pattern.Kind == CodePatternKind.Setting
        && context.Configuration.HasKey(key =>
            pattern.Names.Any(name => key.IndexOf(name, StringComparison.OrdinalIgnoreCase) >= 0)
        );

    private IEnumerable<SyntaxNode> Find(params CodePattern[] patterns)
    {
        var files = SearchesAllProjects
            ? context.Sources.AllCompilations.SelectMany(project => project.SyntaxTrees)
            : context.Trees;
        return from pattern in patterns
            from file in files
            from node in _matcher.Find(pattern, file)
            where !SearchesAllProjects || SetupCalls.MayRun(node, context, cancellationToken)
            select node;
    }

    /// <summary>Returns true in a scan for an option that replaces a default only if a value that is computed at run time is true.</summary>
    private bool IsComputedSwitch(SyntaxNode replacement) =>
        context.IsScan
        && IsDefault
        && replacement is AssignmentExpressionSyntax assignment
        && SourceOperations.Get(context).GetOperation(assignment.Right, cancellationToken)
            is { Type.SpecialType: SpecialType.System_Boolean, ConstantValue.HasValue: false };

    private bool IsProvenReplacement(CodePattern pattern, SyntaxNode match)
    {
        var registration = new StoreRegistration(match, context, cancellationToken);
        var isEffective =
            pattern.Kind != CodePatternKind.Service
            || (
                registration.OverridesEarlierStore
                && HasOwnContainer(match) == HasOwnContainer(trigger)
                && (pattern.AllowsAnyOrder || RunsAfter(match, trigger))
            );
        return isEffective
            && !(pattern.Kind == CodePatternKind.Method && IsSelectedTogetherWith(match))
            && !registration.MayUseInMemoryDatabase()
            && (InMemoryClasses.Length == 0 || !MayRegisterInMemoryClass(registration))
            && FindInMemoryRegistrations().All(other => RunsAfter(match, other) || AreAlternatives(match, other));
    }

    /// <summary>Returns true if the code may select two stores in turn. Some libraries keep the first, and others the last.</summary>
    private bool IsSelectedTogetherWith(SyntaxNode other)
    {
        return store.Kind == VolatileStoreKind.State && !IsDefault && (MayPrecede(trigger, other) || MayPrecede(other, trigger));

        bool MayPrecede(SyntaxNode first, SyntaxNode second) =>
            first.Ancestors().Where(RegistrationConditions.IsBranch).All(branch => branch.Contains(second))
            && !AreAlternatives(first, second)
            && !RunsAfter(first, second);
    }

    private bool MayRegisterInMemoryClass(StoreRegistration registration) =>
        registration.DerivesFrom(InMemoryClasses)
        || (!registration.HasKnownClass && Find(new CodePattern(CodePatternKind.Identifier, InMemoryClasses)).Any());

    private IEnumerable<SyntaxNode> FindInMemoryRegistrations() =>
        store
            .ReplacedBy.Where(pattern => pattern.Except.Intersect(InMemoryClasses).Any())
            .SelectMany(pattern => Find(pattern with { Except = [] }).Where(RestoresInMemoryStore));

    private bool RestoresInMemoryStore(SyntaxNode match)
    {
        var registration = new StoreRegistration(match, context, cancellationToken);
        return registration.IsRemoval || registration.DerivesFrom(InMemoryClasses);
    }

    private bool HasOwnContainer(SyntaxNode match) => _matcher.IsChainedOn(["ServiceCollection"], GetCallOrSelf(match));

    private bool RunsAfter(SyntaxNode call, SyntaxNode earlier) =>
        SetupCalls.RunsAfter(call, earlier, context, cancellationToken);

    private static bool AreAlternatives(SyntaxNode first, SyntaxNode second) =>
        first.Ancestors().FirstOrDefault(outer => outer.Contains(second))
            is IfStatementSyntax
                or SwitchStatementSyntax
                or ConditionalExpressionSyntax
                or SwitchExpressionSyntax;

    private IEnumerable<SyntaxNode> FindReplacements(CodePattern pattern)
    {
        // The members that replace a default often have common names, such as 'UseSqlServer'.
        var mustBeInLibrary =
            store.DefaultOf.Length > 0
            && pattern is { Kind: CodePatternKind.Method or CodePatternKind.Property, TypeArguments: [] };
        return Find(pattern).Where(node => !SelectsStore(node) && (!mustBeInLibrary || MayBeInLibrary(node)));

        bool MayBeInLibrary(SyntaxNode node) => _matcher.GetMember(node) is not { } member || _matcher.IsLibraryMember(member);
    }

    private bool HasAlternative()
    {
        var alternatives = Find(store.Alternatives).Where(node => !SelectsStore(node));
        if (RegistrationConditions.IsConditional(trigger))
        {
            return store.IsIgnoredInBranch || alternatives.Any();
        }

        return store.IsNamed && alternatives.Any(MayHaveSameName);

        bool MayHaveSameName(SyntaxNode other) =>
            GetStoreName(trigger) is not { } name || GetStoreName(other) is not { } otherName || name == otherName;
    }

    /// <summary>Returns the name under which a call registers a store, or null if it is not constant.</summary>
    private string? GetStoreName(SyntaxNode node)
    {
        if (node is not InvocationExpressionSyntax call)
        {
            return null;
        }

        if (SyntaxNameIndex.GetSimpleName(call)!.EndsWith("AsDefault", StringComparison.Ordinal))
        {
            return "Default";
        }

        return UnboundNameMatcher.FindNamedOrFirstArgument(call.ArgumentList, "name") is { } name
            ? context.GetSemanticModel(call.SyntaxTree).GetConstantValue(name, cancellationToken).Value as string
            : null;
    }

    private int? FindMajorVersion()
    {
        if (_matcher.GetMember(trigger) is { } member)
        {
            return context.GetMajorVersion(member.ContainingAssembly);
        }

        // A call into an available package does not bind either if the dependencies of that package are missing.
        var available = context.Compilation.ReferencedAssemblyNames.Select(assembly => (assembly.Name, assembly.Version.Major));
        return FindVersion(context.RequestedMajorVersions) ?? FindVersion(available);

        int? FindVersion(IEnumerable<(string Id, int Major)> packages) =>
            packages.Where(package => _matcher.IsLibraryPackage(package.Id)).Max(package => (int?)package.Major);
    }

    private bool MayBeReplacedByPackage()
    {
        var setup = HostSetupMethods.Get(context);
        var stores = context.Options.Models.VolatileStores;
        return setup.MayConfigureInReference(store.Library.Packages, [], cancellationToken)
            || setup.GetUnboundMethodNames(cancellationToken).Any(name => !stores.Any(known => IsSetupMethodOf(known, name)));
    }

    private static bool IsSetupMethodOf(VolatileStore model, string name) =>
        CodePattern.MatchesAny(model.SetupMethods, name)
        || model.Triggers.Concat(model.ReplacedBy).Any(pattern => pattern.MatchesName(name));

    /// <summary>Returns true if the registration, or a statement that uses its builder, has a call whose effect is unknown.</summary>
    private bool HasUnknownSetupCall()
    {
        if (store.SetupMethods.Length == 0)
        {
            return false;
        }

        var builderUses = trigger.FirstAncestorOrSelf<VariableDeclaratorSyntax>() is { } builder
            ? IdentifierSearch.FindIdentifiers(builder.Identifier.ValueText, trigger.SyntaxTree, cancellationToken)
            : [];
        return builderUses
            .Prepend(trigger)
            .Select(use => use.Ancestors().FirstOrDefault(node => node is StatementSyntax or MemberDeclarationSyntax) ?? use)
            .SelectMany(statement => CodeAccessLog.MarkAsRead(statement).DescendantNodes().OfType<InvocationExpressionSyntax>())
            .Any(IsUnknownSetupCall);
    }

    private bool IsUnknownSetupCall(InvocationExpressionSyntax call)
    {
        var name = SyntaxNameIndex.GetSimpleName(call) ?? "";
        if (name == "Bind")
        {
            return true;
        }

        if (
            !HostSetupMethods.IsSetupName(name)
            || IsSetupMethodOf(store, name)
            || !SetupCalls.MayRun(call, context, cancellationToken)
        )
        {
            return false;
        }

        // The methods of the program are searched, and those of the framework do not know the library.
        return _matcher.GetMember(call) is { } method
            ? method.DeclaringSyntaxReferences.IsEmpty && !HostSetupMethods.IsFrameworkAssembly(method.ContainingAssembly.Name)
            : !context.Sources.AllCompilations.Any(project =>
                project.ContainsSymbolsWithName(name, SymbolFilter.Member, cancellationToken)
            );
    }
}
