using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Clients;

/// <summary>Names by which code asks the factory for clients.</summary>
/// <param name="Names">Constant names; a computed one as it is written.</param>
/// <param name="HasComputed">True when some name is computed, so that any client may be meant.</param>
internal sealed record ClientNamesAsked(IReadOnlyCollection<string> Names, bool HasComputed)
{
    public static ClientNamesAsked None { get; } = new([], false);

    public bool Cover(string name) => HasComputed || Names.Contains(name);
}

/// <summary>
/// Tells registered clients that code uses from those that nothing asks for. A typed client counts as used where its type is written
/// outside its own declaration and its registration: in a constructor, a handler's parameter, a property, a call of the container.
/// </summary>
internal sealed class ClientUses(FactContext context, ClientNamesAsked asked, CancellationToken cancellationToken)
{
    public ClientUse UseOfClient(ClientDraft draft) =>
        !draft.IsUseShown
        || asked.Cover(draft.Name)
        || TypeMentions.Exist(draft.TypeNames, context.Compilation.SyntaxTrees, cancellationToken)
            ? ClientUse.Used
        : IsClosed(draft) ? ClientUse.Nowhere
        : ClientUse.NotHere;

    /// <summary>True when only this compilation can name what it registers: its types are declared here, and no other assembly sees them.</summary>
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
