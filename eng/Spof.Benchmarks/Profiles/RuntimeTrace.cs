using System.Reflection;
using Microsoft.Diagnostics.Tracing;
using Microsoft.Diagnostics.Tracing.Parsers.Clr;

namespace Spof.Benchmarks.Profiles;

/// <summary>Reads which methods the runtime compiled while a program ran, and what its instrumentation counted in them.</summary>
internal sealed class RuntimeTrace
{
    /// <summary>The runtime events to trace: modules, types, compiled methods, their type arguments and their counters.</summary>
    private const string Events = "Microsoft-Windows-DotNETRuntime:0x1F000080018:5";

    private readonly string _tool;
    private readonly Dictionary<long, string> _modules = [];
    private readonly Dictionary<ulong, LoadedType> _types = [];
    private readonly Dictionary<long, LoadedMethod> _methods = [];
    private readonly HashSet<long> _compiledMethods = [];
    private readonly Dictionary<long, List<byte>> _countersByMethod = [];
    private readonly Dictionary<ulong, Type?> _resolvedTypes = [];

    /// <param name="path">A trace file that was written with the variables of <see cref="CreateEnvironment"/>.</param>
    /// <param name="tool">The folder with the program's assemblies.</param>
    public RuntimeTrace(string path, string tool)
    {
        _tool = tool;
        using var source = new EventPipeEventSource(path);
        source.Clr.LoaderModuleLoad += e => _modules[e.ModuleID] = e.ModuleILPath;
        source.Clr.TypeBulkType += AddTypes;
        source.Clr.MethodMethodDetails += AddMethod;
        source.Clr.MethodLoadVerbose += e =>
        {
            if (e is { IsJitted: true, IsDynamic: false })
            {
                _compiledMethods.Add(e.MethodID);
            }
        };

        // The counters of a large method arrive in several events.
        source.Clr.AddCallbackForEvents<JitInstrumentationDataVerboseTraceData>(e =>
        {
            _countersByMethod.TryAdd(e.MethodID, []);
            _countersByMethod[e.MethodID].AddRange(e.Data);
        });
        source.Process();
    }

    /// <summary>Returns the environment variables that make a program write a trace file.</summary>
    public static Dictionary<string, string?> CreateEnvironment(string path) =>
        new()
        {
            ["DOTNET_EnableEventPipe"] = "1",
            ["DOTNET_EventPipeConfig"] = Events,
            ["DOTNET_EventPipeOutputPath"] = path,
        };

    /// <summary>
    /// Returns the generic instantiations that were JIT-compiled. The ReadyToRun compiler finds most of them itself, but not the
    /// virtual methods of the framework's LINQ queries.
    /// </summary>
    public IEnumerable<MethodBase> GetCompiledGenericMethods() =>
        _compiledMethods
            .Select(FindMethod)
            .OfType<MethodBase>()
            .Where(method => method.IsGenericMethod || method.DeclaringType!.IsGenericType);

    /// <summary>Returns the methods that were instrumented, with their counters.</summary>
    public IEnumerable<MethodProfile> GetMethodProfiles() =>
        from counters in _countersByMethod
        let method = FindMethod(counters.Key)
        where method is not null
        select new MethodProfile(method, new CounterReader([.. counters.Value], id => FindType((ulong)id), FindMethod).ReadAll());

    private void AddTypes(GCBulkTypeTraceData types)
    {
        foreach (var type in Enumerable.Range(0, types.Count).Select(types.Values))
        {
            _types[type.TypeID] = new(
                (long)type.ModuleID,
                (int)type.TypeNameID,
                type.Flags.HasFlag(TypeFlags.Array),
                [.. Enumerable.Range(0, type.TypeParameterCount).Select(type.TypeParameterID)]
            );
        }
    }

    private void AddMethod(MethodDetailsTraceData method) =>
        _methods[method.MethodID] = new(
            (ulong)method.TypeID,
            method.MethodToken,
            [.. Enumerable.Range(0, method.TypeParameterCount).Select(index => (ulong)method.TypeParameters(index))]
        );

    /// <summary>Returns null for a method without metadata, such as a stub of the runtime.</summary>
    private MethodBase? FindMethod(long id)
    {
        const int RowMask = 0xFFFFFF;
        if (
            !_methods.TryGetValue(id, out var loaded)
            || (loaded.Token & RowMask) == 0
            || FindType(loaded.Owner) is not { } owner
            || FindTypes(loaded.Arguments) is not { } arguments
        )
        {
            return null;
        }

        var definition = owner.Module.ResolveMethod(loaded.Token)!;
        var method = MethodBase.GetMethodFromHandle(definition.MethodHandle, owner.TypeHandle);
        return method is MethodInfo { IsGenericMethodDefinition: true } generic ? generic.MakeGenericMethod(arguments) : method;
    }

    private Type[]? FindTypes(ulong[] ids)
    {
        Type[] types = [.. ids.Select(FindType).OfType<Type>()];
        return types.Length == ids.Length ? types : null;
    }

    private Type? FindType(ulong id)
    {
        if (!_resolvedTypes.TryGetValue(id, out var type))
        {
            _resolvedTypes[id] = type = _types.TryGetValue(id, out var loaded) ? ResolveType(loaded) : null;
        }

        return type;
    }

    private Type? ResolveType(LoadedType type)
    {
        if (FindTypes(type.Arguments) is not { } arguments)
        {
            return null;
        }

        if (type.IsArray)
        {
            return arguments[0].MakeArrayType();
        }

        // The first row is the pseudo-type that holds global members. Pointer types have no row.
        const int GlobalTypeToken = 0x02000001;
        var definition = type.Token > GlobalTypeToken ? ResolveModule(type.Module)?.ResolveType(type.Token) : null;
        return arguments.Length == 0 ? definition : definition?.MakeGenericType(arguments);
    }

    private Module? ResolveModule(long id)
    {
        if (!_modules.TryGetValue(id, out var path) || !Path.IsPathRooted(path))
        {
            return null;
        }

        var ofTool = Path.Join(_tool, Path.GetFileName(path));
        var assembly = File.Exists(ofTool) ? Assembly.LoadFrom(ofTool) : Assembly.Load(Path.GetFileNameWithoutExtension(path));
        return assembly.ManifestModule;
    }

    private sealed record LoadedType(long Module, int Token, bool IsArray, ulong[] Arguments);

    private sealed record LoadedMethod(ulong Owner, int Token, ulong[] Arguments);
}
