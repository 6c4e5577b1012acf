using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Clients;

/// <summary>The client names that code passes to <c>IHttpClientFactory.CreateClient</c>.</summary>
/// <param name="Names">The constant names, and the source text of the computed ones.</param>
/// <param name="HasComputed">True if a name is computed, so that any client may be requested.</param>
internal sealed record ClientNamesAsked(IReadOnlyCollection<string> Names, bool HasComputed)
{
    public static ClientNamesAsked None { get; } = new([], false);

    public bool Cover(string name) => HasComputed || Names.Contains(name);
}

/// <summary>Determines whether a registered client is used.</summary>
/// <remarks>
/// A typed client is used if its type is mentioned outside its own declaration and registration, for example in a constructor,
/// a handler's parameter, a property or a call to the service provider.
/// </remarks>
internal sealed class ClientUses(FactContext context, ClientNamesAsked asked, CancellationToken cancellationToken)
{
    public ClientUse UseOfClient(ClientDraft draft)
    {
        if (
            !draft.IsUseShown
            || asked.Cover(draft.Name)
            || TypeMentions.Exist(draft.TypeNames, context.Compilation.SyntaxTrees, cancellationToken)
        )
        {
            return ClientUse.Used;
        }

        return IsClosed(draft) ? ClientUse.Nowhere : ClientUse.NotHere;
    }

    /// <summary>Returns true if the client's types are declared in this compilation and no other assembly can use them.</summary>
    private bool IsClosed(ClientDraft draft) =>
        draft.Types.Count > 0
        && draft.Types.TrueForAll(t =>
            SymbolEqualityComparer.Default.Equals(t.ContainingAssembly, context.Compilation.Assembly)
            && (context.Compilation.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary || (IsInternal(t) && !HasFriends))
        );

    private bool HasFriends =>
        context.Compilation.Assembly.GetAttributes().Any(a => a.AttributeClass?.Name == "InternalsVisibleToAttribute");

    private static bool IsInternal(INamedTypeSymbol type)
    {
        for (var at = type; at is not null; at = at.ContainingType)
        {
            if (at.DeclaredAccessibility is Accessibility.Internal or Accessibility.Private)
            {
                return true;
            }
        }

        return false;
    }
}
