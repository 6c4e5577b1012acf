using Mono.Cecil;
using Spof.Libraries;
using Spof.Shared;

namespace Spof.Code.Packages;

/// <summary>Answers questions about the assemblies and the class hierarchy of a program's packages. Not thread-safe.</summary>
internal sealed class PackageHierarchy(PackageSet packages, LibraryModels models)
{
    /// <summary>The number of objects that can lie between a client and its connection.</summary>
    private const int MaxFieldDepth = 5;

    private readonly Dictionary<string, bool> _isLocalByAssembly = [];
    private readonly Dictionary<string, bool> _usesNetworkByAssembly = [];
    private readonly Dictionary<string, bool> _leadsToNetworkByAssembly = [];
    private readonly Dictionary<string, Library[]> _storeModelsByAssembly = [];
    private readonly Dictionary<string, PackageAssembly[]> _dependents = [];
    private readonly Dictionary<TypeDefinition, TypeDefinition[]> _subtypes = [];
    private readonly Dictionary<TypeDefinition, TypeReference[]> _fieldTypes = [];
    private readonly Dictionary<TypeDefinition, ILookup<string, MethodDefinition>> _virtualMethods = [];

    public PackageSet Packages => packages;

    public NativeLibraries NativeLibraries { get; } = new(packages);

    /// <summary>Returns true for the framework, and for a package that a model declares to be local.</summary>
    public bool IsLocal(string assembly) =>
        _isLocalByAssembly.GetOrAdd(assembly, name => KnownAssemblies.IsFramework(name) || models.IsLocalPackage(name));

    /// <summary>Returns the models of a client library for a database, cache or broker. Its IL is not followed.</summary>
    public Library[] GetStoreModels(string assembly) =>
        _storeModelsByAssembly.GetOrAdd(assembly, name =>
            [.. models.Libraries.Where(library => IsStore(library) && KnownAssemblies.HasPrefix(name, library.Namespaces))]
        );

    /// <summary>Returns true for a call through a cache abstraction that a model lists, such as that of .NET.</summary>
    public bool IsCacheCall(TypeReference receiver, string method) =>
        IsCacheType(receiver.Namespace)
        && models.Libraries.Any(library => library.RemoteCalls?.Contains(receiver.Name, method) == true);

    /// <summary>Returns false if neither an assembly nor any that it references can contact a server.</summary>
    public bool MayUseNetwork(string assembly) =>
        _usesNetworkByAssembly.GetOrAdd(assembly, name =>
            !IsLocal(name) && GraphSearch.Traverse([name], GetNonLocalReferences).Any(MayUseNetworkDirectly)
        );

    /// <summary>Returns false if a call into an assembly is local, even if another package implements the abstractions that it uses.</summary>
    public bool MayLeadToNetwork(string assembly) =>
        _leadsToNetworkByAssembly.GetOrAdd(assembly, name =>
            MayUseNetwork(name)
            || (!IsLocal(name) && Packages.Find(name)?.Header.ReferencedTypes.Contains(NetworkApis.ProcessType) == true)
            || (
                !IsLocal(name)
                && GraphSearch
                    .Traverse([name], GetNonLocalReferences)
                    .SelectMany(GetDependents)
                    .Any(other => MayUseNetwork(other.Name))
            )
        );

    /// <summary>Returns the methods that a virtual call on a type can run (class hierarchy analysis).</summary>
    public List<MethodDefinition> FindImplementations(MethodDefinition method, TypeDefinition receiver)
    {
        if (!method.IsVirtual || method.IsFinal)
        {
            return [method];
        }

        var classes = GetSubtypes(receiver).Where(type => !type.IsAbstract).DefaultIfEmpty(receiver);
        return [.. classes.Select(type => FindOverride(method, type)).Where(target => !target.IsAbstract).Distinct()];
    }

    /// <summary>Returns the method that an object of exactly this class runs.</summary>
    public MethodDefinition FindOverride(MethodDefinition method, TypeDefinition type) =>
        packages
            .GetSelfAndBaseClasses(type)
            .SelectMany(owner => _virtualMethods.GetOrAdd(owner, IndexVirtualMethods)[method.Name])
            .FirstOrDefault(candidate => HasSameSignature(candidate, method))
        ?? method;

    /// <summary>Returns a type, and the types of the objects that its fields can lead to.</summary>
    public IEnumerable<TypeReference> GetReachableTypes(TypeDefinition type) =>
        GraphSearch.Traverse<TypeReference>(
            [type],
            next => next is TypeDefinition definition ? _fieldTypes.GetOrAdd(definition, FindFieldTypes) : [],
            MaxFieldDepth
        );

    /// <summary>Returns a type and those that derive from it.</summary>
    public TypeDefinition[] GetSubtypes(TypeDefinition type) =>
        _subtypes.GetOrAdd(type, _ => [.. GraphSearch.Traverse([type], GetDirectSubtypes)]);

    public static bool IsCacheType(string name) =>
        name.StartsWith("Microsoft.Extensions.Caching.Distributed", StringComparison.Ordinal);

    private static bool IsStore(Library library) =>
        library is { Server.Kind: not ServerKind.Service } or { ContextCalls.Length: > 0 };

    /// <summary>An explicit implementation is indexed by the name of the method that it implements.</summary>
    private static ILookup<string, MethodDefinition> IndexVirtualMethods(TypeDefinition type) =>
        type
            .Methods.Where(method => method.IsVirtual)
            .ToLookup(method => method.HasOverrides ? method.Overrides[0].Name : method.Name);

    private static bool HasSameSignature(MethodDefinition candidate, MethodDefinition method) =>
        candidate.Parameters.Count == method.Parameters.Count
        && candidate.GenericParameters.Count == method.GenericParameters.Count
        && candidate.Parameters.Zip(method.Parameters, MayHaveSameType).All(isSame => isSame);

    private static bool MayHaveSameType(ParameterDefinition actual, ParameterDefinition declared) =>
        declared.ParameterType.GetElementType().IsGenericParameter || actual.ParameterType.Name == declared.ParameterType.Name;

    private IEnumerable<string> GetNonLocalReferences(string assembly) =>
        packages.Find(assembly)?.Header.ReferencedAssemblies.Where(name => !IsLocal(name)) ?? [];

    private bool MayUseNetworkDirectly(string assembly) =>
        packages.Find(assembly)?.Header is not { UnreadableReason: null } header
        || header.ReferencedTypes.Any(type =>
            NetworkApis.IsNetworkType(type) || NetworkApis.IsDatabaseType(type) || IsCacheType(type)
        )
        || header.NativeLibraries.Any(NativeLibraries.MayConnect);

    /// <summary>Returns the assemblies that reference an assembly, except local ones.</summary>
    private PackageAssembly[] GetDependents(string assembly) =>
        _dependents.GetOrAdd(assembly, name =>
            [.. packages.Assemblies.Where(other => !IsLocal(other.Name) && other.Header.ReferencedAssemblies.Contains(name))]
        );

    private IEnumerable<TypeDefinition> GetDirectSubtypes(TypeDefinition type)
    {
        if (type.IsSealed || packages.Find(type.GetAssemblyName()) is not { } owner)
        {
            return [];
        }

        return GetDependents(owner.Name)
            .Where(other =>
                other.Header.UnreadableReason is null && other.Header.ReferencedTypes.Contains(type.GetOutermostType().FullName)
            )
            .Prepend(owner)
            .SelectMany(assembly => assembly.TypesByBaseType[type.FullName]);
    }

    private TypeReference[] FindFieldTypes(TypeDefinition type) =>
        [
            .. (type.IsAbstract ? GetSubtypes(type) : [type])
                .SelectMany(packages.GetSelfAndBaseClasses)
                .Distinct()
                .SelectMany(owner => owner.Fields)
                .SelectMany(field => field.FieldType.GetNamedTypes())
                .Select(ResolveUnlessLocal)
                .Distinct(),
        ];

    private TypeReference ResolveUnlessLocal(TypeReference type) =>
        IsLocal(type.GetAssemblyName()) ? type : packages.Resolve(type) ?? type;
}
