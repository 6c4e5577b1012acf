namespace SpofAnalyzers.State;

/// <summary>Finds changes to the one options object that <c>IOptions</c> or <c>IOptionsMonitor</c> gives to all requests.</summary>
internal sealed class SharedOptions
{
    private static readonly string[] ProviderNames = ["IOptions", "IOptionsMonitor"];

    private readonly HashSet<string?> _classNames;

    private SharedOptions(FactContext context, CancellationToken cancellationToken) =>
        _classNames = [
            .. ProviderNames
                .SelectMany(name => CallSearch.FindMentions(name, context, cancellationToken))
                .OfType<GenericNameSyntax>()
                .Select(provider => SyntaxNameIndex.GetSimpleName(provider.TypeArgumentList.Arguments[0])),
        ];

    /// <summary>Returns true if syntax shows that a class of this name is injected as options.</summary>
    public static bool MayBeInjected(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(_ => new SharedOptions(context, cancellationToken))._classNames.Contains(type.Name);

    /// <summary>Returns true if code changes a member of the shared object, and not only of a copy.</summary>
    public static bool IsChanged(ISymbol member, FactContext context, CancellationToken cancellationToken) =>
        MemberUses
            .Get(context)
            .Find(member, cancellationToken)
            .Any(use =>
                use is IMemberReferenceOperation { Instance: { } options }
                && MemoryAccess.Create(use).IsWrite
                && ValueFlow.SearchOrigins([options], IsSharedValue, context, cancellationToken).Any(IsSharedValue) == true
            );

    private static bool IsSharedValue(IOperation value) =>
        value is IPropertyReferenceOperation { Instance.Type.Name: var provider } && ProviderNames.Contains(provider);
}
