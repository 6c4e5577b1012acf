using Spof.Code.Packages;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Search;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.EntryPoints;

/// <summary>Finds the address that code gives to the client of an SDK, from the names of the SDK's parameters and properties.</summary>
internal sealed class PackageClientAddresses(PackageSet packages)
{
    private static readonly HashSet<string> AddressWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "url",
        "uri",
        "endpoint",
        "host",
        "hostname",
        "address",
        "server",
        "domain",
        "authority",
        "connection",
        "base",
    };

    /// <summary>The words that can stand beside those. Any other word, as in <c>CallbackUrl</c>, indicates data.</summary>
    private static readonly HashSet<string> NeutralWords = new(StringComparer.OrdinalIgnoreCase)
    {
        "api",
        "service",
        "default",
        "instance",
        "root",
        "name",
        "with",
        "port",
        "string",
        "path",
        "rest",
        "http",
        "grpc",
        "or",
        "ip",
    };

    private readonly List<EvaluatedCall> _setupCalls = [];
    private readonly Dictionary<PackageAssembly, List<EvaluatedCall>> _remoteCalls = [];

    /// <summary>Remembers a call that may configure a client, for the remote calls on objects of unknown origin.</summary>
    public void Record(EvaluatedCall call)
    {
        if (GetAddressArguments(call).Any())
        {
            _setupCalls.Add(call);
        }
    }

    /// <summary>Returns true if the object of a call was created with an address.</summary>
    public bool IsInChain(EvaluatedCall call) => FindSetupCalls(call).Any();

    public void RecordRemoteCall(EvaluatedCall call, PackageAssembly package) => _remoteCalls.GetOrAddNew(package).Add(call);

    /// <summary>Returns the address of a remote call. Call it after all code has been evaluated.</summary>
    /// <param name="call">The call.</param>
    /// <param name="package">The package that implements it.</param>
    /// <param name="defaultAddress">The address that applies if the code passes none; null if there is none.</param>
    public AddressFact Find(EvaluatedCall call, PackageAssembly package, string? defaultAddress)
    {
        var setup = FindSetupCalls(call).ToList();
        if (setup.Count == 0)
        {
            // The object has an unknown origin, so any client of the package may be meant.
            setup =
            [
                .. _remoteCalls[package]
                    .SelectMany(FindSetupCalls)
                    .Union(_setupCalls.Where(other => ConfiguresPackage(other, package))),
            ];
        }

        var location = (setup.FirstOrDefault() ?? call.GetChain().Last()).NameSyntax.GetLocation();
        var values = setup.SelectMany(GetAddressArguments).Distinct().ToList();
        return values switch
        {
            [] when defaultAddress is not null => AddressValues.ToFact(new Constant(defaultAddress), location),
            [var value and not Setting { IsSection: true }] when AddressValues.Find(value) is [var only] => AddressValues.ToFact(
                only.Value,
                location
            ),
            _ => AddressFact.CreateUnknown("the code does not show the address of this client", location),
        };
    }

    /// <summary>A configuration section counts, because it can contain an address.</summary>
    private static IEnumerable<Value> GetAddressArguments(EvaluatedCall call) =>
        from argument in call.Arguments
        where argument.Value != Value.Null
        where argument.Value is Setting { IsSection: true } || IsAddress(argument, call)
        select argument.Value;

    private static bool IsAddress(EvaluatedArgument argument, EvaluatedCall call)
    {
        var type = argument.Type?.Name ?? (call.Member as IPropertySymbol)?.Type.Name;
        if (type is not (nameof(String) or nameof(Uri)) || argument.Value.AsString is ['/', ..])
        {
            return false;
        }

        var words = NameTokenizer.SplitIntoWords(call.Kind == CallKind.Set ? call.Name : argument.Name ?? "");
        var assembly = call.DeclaringType?.AssemblyName ?? "";
        return words.Any(AddressWords.Contains)
            && words.All(word =>
                AddressWords.Contains(word)
                || NeutralWords.Contains(word)
                || assembly.Contains(word, StringComparison.OrdinalIgnoreCase)
            );
    }

    /// <summary>Returns true for a type that holds settings or is a client, as opposed to the data of a request.</summary>
    private static bool IsClientOrSettings(ClosedType? type) =>
        type is not null
        && NameTokenizer.SplitIntoWords(type.Name).LastOrDefault()?.ToLowerInvariant()
            is "client"
                or "api"
                or "service"
                or "connection"
                or "builder"
                or "factory"
                or "options"
                or "settings"
                or "config"
                or "configuration";

    /// <summary>Returns true for a call that creates or configures a client. The arguments of any other call are data.</summary>
    private static bool ConfiguresClient(EvaluatedCall call) =>
        call.Kind == CallKind.Method
            ? IsConnectCall(call)
                || IsClientOrSettings(call.ResultType?.Arguments.FirstOrDefault() ?? call.ResultType)
                || CodePhase.IsSetupType(call.ReceiverType?.Name ?? "")
            : IsClientOrSettings(call.DeclaringType);

    private static bool IsConnectCall(EvaluatedCall call) => call.Name.StartsWith("Connect", StringComparison.Ordinal);

    private bool ConfiguresPackage(EvaluatedCall call, PackageAssembly package) =>
        ConfiguresClient(call)
        && packages.Find(call.DeclaringType?.AssemblyName ?? "") is { } owner
        && packages.GetSelfAndReferences(owner).Contains(package);

    /// <summary>Returns the calls that give an address to the object of a call, or to the objects from which it is created.</summary>
    private IEnumerable<EvaluatedCall> FindSetupCalls(EvaluatedCall call) =>
        GraphSearch
            .Traverse(ConfiguresClient(call) ? [call] : FindWrites(call.Receiver), link =>
                link.ArgumentValues.Append(link.Receiver).SelectMany(FindWrites)
            )
            .Where(_setupCalls.Contains);

    private IEnumerable<EvaluatedCall> FindWrites(Value? value) =>
        value is Instance { Origin: { } origin } instance
            ? _setupCalls.Where(other => IsWriteTo(other, instance)).Prepend(origin)
            : [];

    private static bool IsWriteTo(EvaluatedCall call, Instance instance) =>
        instance.Equals(call.Receiver) && (call.Kind == CallKind.Set || IsConnectCall(call));
}
