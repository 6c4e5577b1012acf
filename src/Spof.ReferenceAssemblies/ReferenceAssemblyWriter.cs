using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Spof.ReferenceAssemblies;

/// <summary>Converts an assembly into a reference assembly that has only the public API and no method bodies.</summary>
internal static class ReferenceAssemblyWriter
{
    /// <summary>Writes the reference assembly for an assembly.</summary>
    /// <param name="assemblyPath">The path of the original assembly.</param>
    /// <param name="resolver">Resolves referenced assemblies, which attribute arguments may need.</param>
    /// <param name="outputPath">The path of the file to write.</param>
    /// <returns>The names of the assemblies that the public API references.</returns>
    public static IReadOnlySet<string> Write(string assemblyPath, IAssemblyResolver resolver, string outputPath)
    {
        using (
            var module = ModuleDefinition.ReadModule(
                assemblyPath,
                new ReaderParameters(ReadingMode.Immediate) { AssemblyResolver = resolver }
            )
        )
        {
            StripImplementation(module);
            module.Write(outputPath);
        }

        using var written = ModuleDefinition.ReadModule(outputPath);
        return written.GetTypeReferences().Select(t => t.Scope.Name).ToHashSet(StringComparer.Ordinal);
    }

    private static void StripImplementation(ModuleDefinition module)
    {
        module.Resources.Clear();

        // The assembly is used together with packages of any version, and calls do not bind if a reference requires a higher
        // version than is available. So declare the highest version and require the lowest.
        module.Assembly.Name.Version = new Version(ushort.MaxValue - 1, 0, 0, 0);
        foreach (var reference in module.AssemblyReferences)
        {
            reference.Version = new Version(0, 0, 0, 0);
        }

        RemoveIrrelevantAttributes(module.Assembly);
        RemoveIrrelevantAttributes(module);
        var types = module.GetTypes().ToLookup(ShouldKeepType);
        foreach (var type in types[true])
        {
            StripImplementation(type);
        }

        foreach (var type in types[false])
        {
            (type.DeclaringType?.NestedTypes ?? module.Types).Remove(type);
        }
    }

    private static void StripImplementation(TypeDefinition type)
    {
        RemoveIrrelevantAttributes(type);
        RetainWhere(type.Interfaces, i =>
            i.InterfaceType.GetElementType() is not TypeDefinition localInterface || ShouldKeepType(localInterface)
        );
        RetainWhere(type.Fields, f => f.IsPublic || f.IsFamily || f.IsFamilyOrAssembly);
        RetainWhere(type.Methods, IsVisible);
        foreach (var method in type.Methods)
        {
            method.Body = new MethodBody(method);
            method.Overrides.Clear();
            RemoveIrrelevantAttributes(method.MethodReturnType);
            foreach (var parameter in method.Parameters)
            {
                RemoveIrrelevantAttributes(parameter);
            }
        }

        foreach (var property in type.Properties)
        {
            property.GetMethod = property.GetMethod is { } get && IsVisible(get) ? get : null;
            property.SetMethod = property.SetMethod is { } set && IsVisible(set) ? set : null;
        }

        RetainWhere(type.Properties, p => p.GetMethod is not null || p.SetMethod is not null);
        RetainWhere(type.Events, e => IsVisible(e.AddMethod));
        foreach (var generic in type.Methods.SelectMany(m => m.GenericParameters).Concat(type.GenericParameters))
        {
            RemoveIrrelevantAttributes(generic);
            foreach (var constraint in generic.Constraints)
            {
                RemoveIrrelevantAttributes(constraint);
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
            RemoveIrrelevantAttributes(member);
        }
    }

    /// <summary>Returns true for visible types and for the embedded compiler types that the public API references.</summary>
    private static bool ShouldKeepType(TypeDefinition type)
    {
        if (type.Name == "<Module>" || type.Namespace == "System.Runtime.CompilerServices")
        {
            return true;
        }

        var isVisible = type.IsPublic || type.IsNestedPublic || type.IsNestedFamily || type.IsNestedFamilyOrAssembly;
        return isVisible && (type.DeclaringType is null || ShouldKeepType(type.DeclaringType));
    }

    private static bool IsVisible(MethodDefinition method) => method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly;

    /// <summary>
    /// Keeps only attributes that affect binding: extension methods, optional parameters, indexers, tuple names.
    /// </summary>
    private static void RemoveIrrelevantAttributes(ICustomAttributeProvider provider)
    {
        if (provider.HasCustomAttributes)
        {
            RetainWhere(provider.CustomAttributes, a => IsRelevantToBinding(a.AttributeType));
        }
    }

    private static bool IsRelevantToBinding(TypeReference attribute)
    {
        if (attribute.FullName is "System.ParamArrayAttribute" or "System.Reflection.DefaultMemberAttribute")
        {
            return true;
        }

        if (attribute.Namespace != "System.Runtime.CompilerServices")
        {
            return false;
        }

        return !attribute.Name.StartsWith("Nullable", StringComparison.Ordinal)
            && !attribute.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal)
            && attribute.Name is not ("CompilerGeneratedAttribute" or "InternalsVisibleToAttribute");
    }

    private static void RetainWhere<T>(ICollection<T> items, Func<T, bool> shouldKeep)
    {
        foreach (var item in items.Where(i => !shouldKeep(i)).ToArray())
        {
            items.Remove(item);
        }
    }
}
