using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Clients;

/// <summary>Specifies whether code obtains a registered client: by injection, by name or from the container.</summary>
internal enum ClientUse
{
    Used,

    /// <summary>This compilation does not use the client, but another one may.</summary>
    UnusedInThisCompilation,

    /// <summary>This compilation does not use the client, and no other compilation can reference it.</summary>
    Unused,
}

/// <summary>The client names that code passes to <c>IHttpClientFactory.CreateClient</c>.</summary>
/// <param name="Names">The constant names, and the source text of the computed ones.</param>
/// <param name="HasComputedName">True if a name is computed, so that any client may be requested.</param>
internal sealed record RequestedClientNames(IReadOnlyCollection<string> Names, bool HasComputedName)
{
    public bool MayInclude(string name) => HasComputedName || Names.Contains(name);
}

/// <summary>Determines whether a registered client is used.</summary>
/// <remarks>
/// A typed client is used if its type is mentioned outside its own declaration and registration, for example in a constructor,
/// a handler's parameter, a property or a call to the service provider.
/// </remarks>
internal sealed class ClientUsageClassifier(
    FactContext context,
    RequestedClientNames requestedNames,
    CancellationToken cancellationToken
)
{
    public ClientUse ClassifyUsage(ClientFactBuilder builder)
    {
        if (
            !builder.CanTrackUsage
            || requestedNames.MayInclude(builder.Name)
            || ClientTypeReferences.IsAnyReferenced(builder.TypeNames, context.Trees, cancellationToken)
            || builder.Types.Exists(HasCallersWithoutSource)
        )
        {
            return ClientUse.Used;
        }

        return IsPrivateToCompilation(builder) ? ClientUse.Unused : ClientUse.UnusedInThisCompilation;
    }

    private bool HasCallersWithoutSource(INamedTypeSymbol type) =>
        context.Sources.IsAnalyzed(type.ContainingAssembly)
        && LibraryUsage.HasCallersWithoutSource(type.ContainingAssembly.Name, context.Compilation);

    /// <summary>Returns true if the client's types are declared in this compilation and no other assembly can use them.</summary>
    private bool IsPrivateToCompilation(ClientFactBuilder builder) =>
        builder.Types.Count > 0 && builder.Types.TrueForAll(IsPrivateToCompilation);

    private bool IsPrivateToCompilation(INamedTypeSymbol type)
    {
        if (!context.Sources.IsAnalyzed(type.ContainingAssembly))
        {
            return false;
        }

        var isLibrary = context.Compilation.Options.OutputKind == OutputKind.DynamicallyLinkedLibrary;
        return !isLibrary || (IsInternal(type) && !HasInternalsVisibleTo);
    }

    private bool HasInternalsVisibleTo =>
        context.Compilation.Assembly.GetAttributes().Any(a => a.AttributeClass?.Name == "InternalsVisibleToAttribute");

    private static bool IsInternal(INamedTypeSymbol type)
    {
        for (var current = type; current is not null; current = current.ContainingType)
        {
            if (current.DeclaredAccessibility is Accessibility.Internal or Accessibility.Private)
            {
                return true;
            }
        }

        return false;
    }
}
