using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Spof.Libraries;

/// <summary>Converts an assembly into a reference assembly that has only the public API and no method bodies.</summary>
internal static class ReferenceAssembly
{
    /// <summary>Writes the reference assembly for an assembly.</summary>
    /// <param name="assembly">The path of the original assembly.</param>
    /// <param name="resolver">Resolves referenced assemblies, which attribute arguments may need.</param>
    /// <param name="path">The path of the file to write.</param>
    /// <returns>The names of the assemblies that the public API references.</returns>
    public static IReadOnlySet<string> Write(string assembly, IAssemblyResolver resolver, string path)
    {
        using (
            var module = ModuleDefinition.ReadModule(
                assembly,
                new ReaderParameters(ReadingMode.Immediate) { AssemblyResolver = resolver }
            )
        )
        {
            Reduce(module);
            module.Write(path);
        }

        using var written = ModuleDefinition.ReadModule(path);
        return written.GetTypeReferences().Select(t => t.Scope.Name).ToHashSet(StringComparer.Ordinal);
    }

    private static void Reduce(ModuleDefinition module)
    {
        module.Resources.Clear();

        // The assembly is used together with packages of any version, and calls do not bind if a reference requires a higher
        // version than is available. So declare the highest version and require the lowest.
        module.Assembly.Name.Version = new Version(ushort.MaxValue - 1, 0, 0, 0);
        foreach (var reference in module.AssemblyReferences)
        {
            reference.Version = new Version(0, 0, 0, 0);
        }

        KeepAttributes(module.Assembly);
        KeepAttributes(module);
        var types = module.GetTypes().ToLookup(IsKept);
        foreach (var type in types[true])
        {
            Reduce(type);
        }

        foreach (var type in types[false])
        {
            (type.DeclaringType?.NestedTypes ?? module.Types).Remove(type);
        }
    }

    private static void Reduce(TypeDefinition type)
    {
        KeepAttributes(type);
        Keep(type.Interfaces, i => i.InterfaceType.GetElementType() is not TypeDefinition own || IsKept(own));
        Keep(type.Fields, f => f.IsPublic || f.IsFamily || f.IsFamilyOrAssembly);
        Keep(type.Methods, IsVisible);
        foreach (var method in type.Methods)
        {
            method.Body = new MethodBody(method);
            method.Overrides.Clear();
            KeepAttributes(method.MethodReturnType);
            foreach (var parameter in method.Parameters)
            {
                KeepAttributes(parameter);
            }
        }

        foreach (var property in type.Properties)
        {
            property.GetMethod = property.GetMethod is { } get && IsVisible(get) ? get : null;
            property.SetMethod = property.SetMethod is { } set && IsVisible(set) ? set : null;
        }

        Keep(type.Properties, p => p.GetMethod is not null || p.SetMethod is not null);
        Keep(type.Events, e => IsVisible(e.AddMethod));
        foreach (var generic in type.Methods.SelectMany(m => m.GenericParameters).Concat(type.GenericParameters))
        {
            KeepAttributes(generic);
            foreach (var constraint in generic.Constraints)
            {
                KeepAttributes(constraint);
            }
        }

        ICustomAttributeProvider[] members =
        [
            .. type.Fields,
            .. type.Methods,
            .. type.Properties,
            .. type.Events,
            .. type.Interfaces,
        ];
        foreach (var member in members)
        {
            KeepAttributes(member);
        }
    }

    /// <summary>Returns true for visible types and for the embedded compiler types that the public API references.</summary>
    private static bool IsKept(TypeDefinition type) =>
        type.Name == "<Module>"
        || type.Namespace == "System.Runtime.CompilerServices"
        || (
            (type.IsPublic || type.IsNestedPublic || type.IsNestedFamily || type.IsNestedFamilyOrAssembly)
            && (type.DeclaringType is null || IsKept(type.DeclaringType))
        );

    private static bool IsVisible(MethodDefinition method) => method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly;

    /// <summary>
    /// Keeps only attributes that affect binding: extension methods, optional parameters, indexers, tuple names.
    /// </summary>
    private static void KeepAttributes(ICustomAttributeProvider provider)
    {
        if (provider.HasCustomAttributes)
        {
            Keep(provider.CustomAttributes, a => DecidesBinding(a.AttributeType));
        }
    }

    private static bool DecidesBinding(TypeReference attribute) =>
        attribute.FullName is "System.ParamArrayAttribute" or "System.Reflection.DefaultMemberAttribute"
        || (
            attribute.Namespace == "System.Runtime.CompilerServices"
            && !attribute.Name.StartsWith("Nullable", StringComparison.Ordinal)
            && !attribute.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal)
            && attribute.Name is not ("CompilerGeneratedAttribute" or "InternalsVisibleToAttribute")
        );

    private static void Keep<T>(ICollection<T> items, Func<T, bool> isKept)
    {
        foreach (var item in items.Where(i => !isKept(i)).ToArray())
        {
            items.Remove(item);
        }
    }
}
