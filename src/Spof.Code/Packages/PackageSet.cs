using Mono.Cecil;
using Spof.Code.Caching;
using Spof.Code.References;

namespace Spof.Code.Packages;

/// <summary>Holds the package assemblies of one project, and resolves the references between them.</summary>
internal sealed class PackageSet(IEnumerable<PackageAssembly> assemblies, ImmutableArray<PackageFolder> folders)
{
    private readonly Dictionary<string, PackageAssembly> _assembliesByName = assemblies.ToDictionary(assembly => assembly.Name);

    public static PackageSet Empty { get; } = new([], []);

    public IReadOnlyCollection<PackageAssembly> Assemblies => _assembliesByName.Values;

    /// <summary>The folders of all packages, including those that have only native libraries.</summary>
    public ImmutableArray<PackageFolder> Folders { get; } = folders;

    /// <summary>A hash of the builds of all assemblies, and of the versions of all packages.</summary>
    public string Fingerprint =>
        field ??= Fingerprints.HashTexts([
            .. Assemblies.Select(assembly =>
                $"{assembly.File.PackageId} {assembly.Header.BuildId} {assembly.Header.UnreadableReason}"
            ),
            .. Folders.Select(folder => $"{folder.Id} {Path.GetFileName(folder.Path)}"),
        ]);

    /// <summary>Returns an assembly that may extend the host, but whose setup code is not analyzed; null if there is none.</summary>
    public PackageAssembly? FindSkippedSetup() =>
        Assemblies.FirstOrDefault(assembly => assembly.IsSkipped && assembly.Header.MayExtendHost);

    public PackageAssembly? Find(string name) => _assembliesByName.GetValueOrDefault(name);

    /// <summary>Returns an assembly and those that it references, directly or indirectly.</summary>
    public IEnumerable<PackageAssembly> GetSelfAndReferences(PackageAssembly assembly) =>
        GraphSearch.Traverse([assembly], next => next.Header.ReferencedAssemblies.Select(Find).OfType<PackageAssembly>());

    /// <summary>Returns the definition of a type; null if no readable assembly of the set has it.</summary>
    public TypeDefinition? Resolve(TypeReference type) =>
        type.GetElementType() switch
        {
            TypeDefinition definition => definition,
            GenericParameter or FunctionPointerType => null,
            var named => FindType(named.GetAssemblyName(), named.FullName),
        };

    /// <inheritdoc cref="Resolve(TypeReference)"/>
    public TypeDefinition? Resolve(ITypeSymbol type) =>
        type.ContainingAssembly is { } assembly ? FindType(assembly.Name, GetMetadataName(type)) : null;

    /// <summary>Returns the definition of a method; null if no readable assembly of the set has it.</summary>
    public MethodDefinition? Resolve(MethodReference method) =>
        method.GetElementMethod() as MethodDefinition
        ?? GetSelfAndBaseClasses(Resolve(method.DeclaringType))
            .Select(type => MetadataResolver.GetMethod(type.Methods, method.GetElementMethod()))
            .FirstOrDefault(definition => definition is not null);

    public IEnumerable<TypeDefinition> GetSelfAndBaseClasses(TypeDefinition? type) =>
        GraphSearch.Traverse<TypeDefinition>(type is null ? [] : [type], GetBaseClass);

    private static string GetMetadataName(ITypeSymbol type) =>
        type switch
        {
            { ContainingType: { } outer } => $"{GetMetadataName(outer)}/{type.MetadataName}",
            { ContainingNamespace.IsGlobalNamespace: false } => $"{type.ContainingNamespace}.{type.MetadataName}",
            _ => type.MetadataName,
        };

    private IEnumerable<TypeDefinition> GetBaseClass(TypeDefinition type) =>
        type.BaseType is { } reference && Resolve(reference) is { } baseClass ? [baseClass] : [];

    private TypeDefinition? FindType(string assembly, string fullName)
    {
        var module = FindModule(assembly);
        if (module?.GetType(fullName) is { } type)
        {
            return type;
        }

        var forwarder = module?.ExportedTypes.FirstOrDefault(exported => exported.FullName == fullName);
        return forwarder is null ? null : FindModule(forwarder.Scope.Name)?.GetType(fullName);
    }

    private ModuleDefinition? FindModule(string name) =>
        Find(name) is { Header.UnreadableReason: null } assembly ? assembly.Module : null;
}
