using System.Reflection;
using Microsoft.Diagnostics.Tracing;
using Microsoft.Diagnostics.Tracing.Parsers.Clr;

namespace Spof.Benchmarks.Profiles;

/// <summary>
/// The generic methods that the runtime had to compile while a program ran, with the types that they were compiled for. The compiler that
/// works ahead of time finds most of them by itself, but not the virtual methods of the framework's queries.
/// </summary>
/// <param name="tool">Folder of the program's assemblies.</param>
internal sealed class CompiledMethods(string tool)
{
    /// <summary>What the runtime has to tell: modules, types, compiled methods and what exactly they were compiled for.</summary>
    public const string Events = "Microsoft-Windows-DotNETRuntime:0x1E000080018:5";

    private readonly Dictionary<long, string> _modules = [];
    private readonly Dictionary<ulong, LoadedType> _types = [];

    /// <param name="trace">A file that the runtime wrote for <see cref="Events"/>.</param>
    public IReadOnlyCollection<MethodBase> In(string trace)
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
                .Select(m => Method(m.Value, instances[m.Key]))
                .OfType<MethodBase>()
                .Distinct(),
        ];
    }

    /// <summary>Null for a method that is not generic: it is compiled where it stands, or cannot be.</summary>
    private MethodBase? Method((long Module, int Token) written, (ulong Type, ulong[] Arguments) instance)
    {
        if (TypeOf(instance.Type) is not { } owner || ModuleOf(written.Module)?.ResolveMethod(written.Token) is not { } method)
        {
            return null;
        }

        var ofType = owner.IsGenericType ? MethodBase.GetMethodFromHandle(method.MethodHandle, owner.TypeHandle) : method;
        Type?[] arguments = [.. instance.Arguments.Select(TypeOf)];
        return ofType is MethodInfo { IsGenericMethodDefinition: true } generic
            ? arguments.Contains(null)
                ? null
                : generic.MakeGenericMethod(arguments!)
            : owner.IsGenericType
                ? ofType
                : null;
    }

    private Type? TypeOf(ulong id)
    {
        if (!_types.TryGetValue(id, out var type))
        {
            return null;
        }

        Type?[] arguments = [.. type.Arguments.Select(TypeOf)];
        return arguments.Contains(null) ? null
            : type.IsArray ? arguments[0]!.MakeArrayType()
            : ModuleOf(type.Module)?.ResolveType(type.Token) is not { } written ? null
            : arguments.Length == 0 ? written
            : written.MakeGenericType(arguments!);
    }

    private Module? ModuleOf(long id)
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
