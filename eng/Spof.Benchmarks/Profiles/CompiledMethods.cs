using System.Reflection;
using Microsoft.Diagnostics.Tracing;
using Microsoft.Diagnostics.Tracing.Parsers.Clr;

namespace Spof.Benchmarks.Profiles;

/// <summary>
/// Finds the generic method instantiations that were JIT-compiled while a program ran. The ahead-of-time compiler finds most of
/// them itself, but not the virtual methods of the framework's LINQ queries.
/// </summary>
/// <param name="tool">The folder with the program's assemblies.</param>
internal sealed class CompiledMethods(string tool)
{
    /// <summary>The runtime events to trace: modules, types, compiled methods and their type arguments.</summary>
    public const string Events = "Microsoft-Windows-DotNETRuntime:0x1E000080018:5";

    private readonly Dictionary<long, string> _modules = [];
    private readonly Dictionary<ulong, LoadedType> _types = [];

    /// <param name="trace">A trace file with the <see cref="Events"/>.</param>
    public IReadOnlyCollection<MethodBase> ReadTrace(string trace)
    {
        var compiled = new Dictionary<long, (long Module, int Token)>();
        var instances = new Dictionary<long, (ulong Type, ulong[] Arguments)>();
        using (var source = new EventPipeEventSource(trace))
        {
            source.Clr.LoaderModuleLoad += e => _modules[e.ModuleID] = e.ModuleILPath;
            source.Clr.TypeBulkType += e =>
            {
                foreach (var type in Enumerable.Range(0, e.Count).Select(e.Values))
                {
                    _types[type.TypeID] = new(
                        (long)type.ModuleID,
                        (int)type.TypeNameID,
                        type.Flags.HasFlag(TypeFlags.Array),
                        [.. Enumerable.Range(0, type.TypeParameterCount).Select(type.TypeParameterID)]
                    );
                }
            };
            source.Clr.MethodMethodDetails += e =>
                instances[(long)e.MethodID] = (
                    (ulong)e.TypeID,
                    [.. Enumerable.Range(0, (int)e.TypeParameterCount).Select(i => (ulong)e.TypeParameters(i))]
                );
            source.Clr.MethodLoadVerbose += e =>
            {
                if (e is { IsJitted: true, IsDynamic: false })
                {
                    compiled[e.MethodID] = (e.ModuleID, e.MethodToken);
                }
            };
            source.Process();
        }

        return
        [
            .. compiled
                .Where(m => instances.ContainsKey(m.Key))
                .Select(m => FindGenericMethod(m.Value, instances[m.Key]))
                .OfType<MethodBase>()
                .Distinct(),
        ];
    }

    /// <summary>
    /// Returns null for a non-generic method, which is either precompiled in its own assembly or cannot be precompiled.
    /// </summary>
    private MethodBase? FindGenericMethod((long Module, int Token) written, (ulong Type, ulong[] Arguments) instance)
    {
        if (
            FindLoadedType(instance.Type) is not { } owner
            || ResolveModule(written.Module)?.ResolveMethod(written.Token) is not { } method
        )
        {
            return null;
        }

        var ofType = owner.IsGenericType ? MethodBase.GetMethodFromHandle(method.MethodHandle, owner.TypeHandle) : method;
        Type?[] arguments = [.. instance.Arguments.Select(FindLoadedType)];
        return ofType is MethodInfo { IsGenericMethodDefinition: true } generic
            ? arguments.Contains(null)
                ? null
                : generic.MakeGenericMethod(arguments!)
            : owner.IsGenericType
                ? ofType
                : null;
    }

    private Type? FindLoadedType(ulong id)
    {
        if (!_types.TryGetValue(id, out var type))
        {
            return null;
        }

        Type?[] arguments = [.. type.Arguments.Select(FindLoadedType)];
        return arguments.Contains(null) ? null
            : type.IsArray ? arguments[0]!.MakeArrayType()
            : ResolveModule(type.Module)?.ResolveType(type.Token) is not { } written ? null
            : arguments.Length == 0 ? written
            : written.MakeGenericType(arguments!);
    }

    private Module? ResolveModule(long id)
    {
        if (!_modules.TryGetValue(id, out var path))
        {
            return null;
        }

        var ofTool = Path.Join(tool, Path.GetFileName(path));
        return (
            File.Exists(ofTool) ? Assembly.LoadFrom(ofTool) : Assembly.Load(Path.GetFileNameWithoutExtension(path))
        ).ManifestModule;
    }

    private sealed record LoadedType(long Module, int Token, bool IsArray, ulong[] Arguments);
}
