using Spof.Libraries;

namespace Spof.Code.Packages;

/// <summary>Recognizes the client types that the models of one library name.</summary>
internal sealed class ModeledClients(IEnumerable<Library> models)
{
    private readonly HashSet<string> _names = [.. models.SelectMany(GetClientNames)];

    /// <summary>Returns true if a model names a type or one of its supertypes.</summary>
    public bool Contains(ITypeSymbol type) =>
        _names.Contains(type.Name)
        || type.AllInterfaces.Any(contract => _names.Contains(contract.Name))
        || (type.BaseType is { } baseType && Contains(baseType));

    /// <summary>Returns true for another class that code can create from an address, but not from a modeled client.</summary>
    public bool MayOmit(INamedTypeSymbol type)
    {
        var parameters = type
            .InstanceConstructors.Where(constructor => constructor.DeclaredAccessibility == Accessibility.Public)
            .SelectMany(constructor => constructor.Parameters)
            .ToList();
        return !Contains(type)
            && parameters.Exists(parameter => parameter is { Ordinal: 0, Type.Name: nameof(String) or nameof(Uri) })
            && !parameters.Exists(parameter => Contains(parameter.Type));
    }

    private static IEnumerable<string> GetClientNames(Library model) =>
        [
            .. model.Services,
            .. model.DerivedClients,
            .. model.RemoteCalls?.ReceiverTypeNames ?? [],
            .. model.Apis.Where(api => api.Form == ApiMemberKind.Constructor).Select(api => api.Name),
        ];
}
