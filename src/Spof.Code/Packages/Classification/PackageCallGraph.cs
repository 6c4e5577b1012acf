using Mono.Cecil;
using Mono.Cecil.Cil;
using Spof.Libraries;
using Spof.Shared;

namespace Spof.Code.Packages;

/// <summary>Represents a call instruction and what it can run.</summary>
internal sealed record PackageCall(Instruction Instruction)
{
    /// <summary>The alternative methods of packages that it runs.</summary>
    public IReadOnlyList<MethodDefinition> Targets { get; init; } = [];

    /// <summary>True if the call itself contacts a server.</summary>
    public bool IsRemote { get; init; }

    /// <summary>The client type of a database, cache or broker that the call uses; otherwise null.</summary>
    public TypeReference? StoreClient { get; init; }

    /// <summary>True if the call runs or waits for code that the IL does not name.</summary>
    public bool IsIndirect { get; init; }

    /// <summary>True if the call reads or writes a stream of unknown origin.</summary>
    public bool UsesStream { get; init; }

    /// <summary>Describes the code that the call runs, if that cannot be read; otherwise null.</summary>
    public string? UnreadableCode { get; init; }
}

/// <summary>Represents a method of a package, with the calls that can lead to a server.</summary>
internal sealed record PackageMethod(MethodDefinition Definition, MethodFlow Flow, PackageCall[] Calls);

/// <summary>Builds the call graph of a program's packages on demand. Not thread-safe.</summary>
internal sealed class PackageCallGraph(PackageHierarchy hierarchy)
{
    /// <summary>A call on a type with more subtypes is unknown. Such a type is usually the base of the data classes of an SDK.</summary>
    private const int MaxSubtypes = 300;

    private readonly Dictionary<MethodDefinition, PackageMethod> _methods = [];
    private readonly Dictionary<MethodReference, MethodDefinition?> _definitions = [];
    private readonly Dictionary<MethodDefinition, List<MethodDefinition>> _implementations = [];

    public PackageMethod GetMethod(MethodDefinition definition) => _methods.GetOrAdd(definition, ReadMethod);

    /// <summary>Returns the methods, and all that they can call.</summary>
    public IEnumerable<PackageMethod> GetReachableMethods(IEnumerable<MethodDefinition> starts) =>
        GraphSearch.Traverse(starts, method => GetMethod(method).Calls.SelectMany(call => call.Targets)).Select(GetMethod);

    private static bool IsModeledAsRemote(Library library, TypeReference receiver, MethodReference callee) =>
        (callee.IsAsynchronous() && !library.LocalMembers.Contains(callee.Name) && callee.Name != "DisposeAsync")
        || library.RemoteCalls?.Contains(receiver.GetSimpleName(), callee.Name) == true
        || library.ContextCalls.Contains(callee.Name)
        || library.ConnectMethods.Any(group => group.Names.Contains(callee.Name));

    private PackageMethod ReadMethod(MethodDefinition definition)
    {
        var flow = new MethodFlow(definition);

        // A constructor only stores the delegates that it creates.
        var calls = flow
            .Instructions.Where(instruction => instruction.Operand is MethodReference && instruction.OpCode != OpCodes.Ldtoken)
            .Where(instruction => !(definition.IsConstructor && MethodFlow.CreatesDelegate(instruction)))
            .Select(instruction => ReadCall(new(instruction), (MethodReference)instruction.Operand, definition));
        return new(definition, flow, [.. calls.OfType<PackageCall>()]);
    }

    /// <summary>Returns null for a call that is known to be local.</summary>
    private PackageCall? ReadCall(PackageCall call, MethodReference callee, MethodDefinition caller)
    {
        var loadsUrl =
            NetworkApis.IsXmlLoad(callee)
            && call.Instruction.Previous?.Operand is string text
            && text.StartsWith(Uri.UriSchemeHttp, StringComparison.Ordinal);
        if (
            loadsUrl
            || NetworkApis.IsNetworkCall(callee)
            || (NetworkApis.IsStreamCall(callee) && HasSocket(caller.DeclaringType))
        )
        {
            return call with { IsRemote = true };
        }

        if (callee.DeclaringType.IsArray)
        {
            return null;
        }

        if (
            callee.Name == nameof(Action.Invoke)
            && callee.HasThis
            && FindStoredDelegates(caller, callee.DeclaringType) is [_, ..] stored
        )
        {
            return call with { Targets = stored, IsIndirect = true };
        }

        var assembly = callee.DeclaringType.GetAssemblyName();
        var receiver = callee is { HasThis: false, HasParameters: true }
            ? callee.Parameters[0].ParameterType
            : callee.DeclaringType;
        if (hierarchy.IsLocal(assembly))
        {
            return ReadFrameworkCall(call, callee, receiver);
        }

        if (hierarchy.GetStoreModels(assembly) is [_, ..] stores && assembly != caller.DeclaringType.GetAssemblyName())
        {
            var isRemote = stores.Any(library => IsModeledAsRemote(library, receiver, callee));
            return isRemote ? call with { IsRemote = stores[0].Server is not null, StoreClient = receiver } : null;
        }

        if (!hierarchy.MayLeadToNetwork(assembly))
        {
            return null;
        }

        return _definitions.GetOrAdd(callee, hierarchy.Packages.Resolve) is { } target
            ? ReadPackageCall(call, target)
            : call with
            {
                UnreadableCode = $"code of '{assembly}' that cannot be read",
            };
    }

    private PackageCall? ReadFrameworkCall(PackageCall call, MethodReference callee, TypeReference receiver)
    {
        if (NetworkApis.IsDatabaseCall(callee) || hierarchy.IsCacheCall(receiver, callee.Name))
        {
            return call with { StoreClient = receiver };
        }

        if (callee is { Name: "Start", DeclaringType.FullName: NetworkApis.ProcessType })
        {
            return call with { UnreadableCode = "another program" };
        }

        // Compilers other than that of C# start a state machine without marking its method.
        if (callee.Name == "Start" && callee.GetTypeArguments().FirstOrDefault()?.GetElementType() is TypeDefinition stateMachine)
        {
            return call with { Targets = [.. stateMachine.Methods.Where(method => method.Name == "MoveNext")] };
        }

        if (NetworkApis.IsStreamCall(callee))
        {
            return call with { UsesStream = true };
        }

        return NetworkApis.IsIndirectCall(callee) ? call with { IsIndirect = true } : null;
    }

    private PackageCall? ReadPackageCall(PackageCall call, MethodDefinition target)
    {
        if (NetworkApis.IsProxyMethod(target))
        {
            return call with { IsRemote = true };
        }

        if (target.PInvokeInfo is { Module.Name: var library })
        {
            return hierarchy.NativeLibraries.MayConnect(library) ? call with { UnreadableCode = "native code" } : null;
        }

        var isVirtual =
            call.Instruction.OpCode == OpCodes.Callvirt || call.Instruction.OpCode == OpCodes.Ldvirtftn || target.IsAbstract;
        if (
            isVirtual
            && target is { IsVirtual: true, IsFinal: false }
            && !target.IsAsynchronous()
            && hierarchy.GetSubtypes(target.DeclaringType).Length > MaxSubtypes
        )
        {
            return call with
            {
                Targets = target.IsAbstract ? [] : [target],
                UnreadableCode = "a method with too many implementations",
            };
        }

        List<MethodDefinition> targets = isVirtual
            ? _implementations.GetOrAdd(target, _ => hierarchy.FindImplementations(target, target.DeclaringType))
            : [target];

        // Code creates a sequence in order to enumerate it, which can request its pages.
        if (call.Instruction.OpCode == OpCodes.Newobj)
        {
            targets.AddRange(
                hierarchy
                    .Packages.GetSelfAndBaseClasses(target.DeclaringType)
                    .SelectMany(type => type.Methods)
                    .Where(IsEnumeration)
            );
        }

        return call with
        {
            Targets = targets,
            IsIndirect = targets.Count == 0 || target is { IsRuntime: true, IsConstructor: false },
        };
    }

    /// <summary>Returns the methods from which the constructors of the caller's class create delegates of a type.</summary>
    private static List<MethodDefinition> FindStoredDelegates(MethodDefinition caller, TypeReference delegateType) =>
        [
            .. from constructor in caller.DeclaringType.Methods
            where constructor.IsConstructor
            from instruction in constructor.GetInstructions()
            where MethodFlow.CreatesDelegate(instruction) && instruction.Operand is MethodDefinition
            where (instruction.Next?.Operand as MethodReference)?.DeclaringType.FullName == delegateType.FullName
            select (MethodDefinition)instruction.Operand,
        ];

    private static bool IsEnumeration(MethodDefinition method) =>
        MemberGroup.RemoveQualifier(method.Name) is "GetEnumerator" or "GetAsyncEnumerator" or "MoveNext" or "MoveNextAsync";

    private static bool HasSocket(TypeDefinition type) => type.Fields.Any(field => NetworkApis.IsSocket(field.FieldType));
}
