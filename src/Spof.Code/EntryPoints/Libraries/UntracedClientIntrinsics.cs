using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>
/// Records the use of a service client as unresolved if it has a model, but the analysis has not found where it is created.
/// </summary>
internal sealed class UntracedClientIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly Library[] _libraries =
    [
        .. graph.Dependencies.Models.Libraries.Where(library =>
            library
                is { IsAsyncOnly: true }
                    or { Server: { Kind: ServerKind.Service, IsWeb: false }, RefreshesInBackground: false }
        ),
    ];
    private readonly Library[] _vendorLibraries =
    [
        .. graph.Dependencies.Models.Libraries.Where(library => library.Vendor is { ClientTypeSuffixes.Length: > 0 }),
    ];
    private readonly Dictionary<ClosedType, bool> _isClientByType = [];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (
            call.ReceiverType is { IsSource: false, IsSystem: false, IsMissing: false } type
            && (IsClientCall(call, type) || IsVendorCall(call))
        )
        {
            scope.AddPackageCall($"the analyzed code does not show which server '{type.Name}' calls");
        }

        return null;
    }

    private bool IsClientCall(EvaluatedCall call, ClosedType type) =>
        _isClientByType.GetOrAdd(type, IsClient) && MayLeadToRequest(call);

    /// <summary>Fact extraction misses the calls in a file that does not import the namespace of the SDK.</summary>
    private bool IsVendorCall(EvaluatedCall call) =>
        call is { Kind: CallKind.Method, Receiver: not null, Method: { } method }
        && Array.Exists(_vendorLibraries, library => library.Vendor!.IsRemoteCall(method, library));

    /// <summary>Returns true for an asynchronous call, and for a property that returns a group of operations.</summary>
    private static bool MayLeadToRequest(EvaluatedCall call) =>
        call is { Kind: CallKind.Get, ResultType: { IsInterface: true, IsSystem: false } }
        || ClientIntrinsics.IsAsynchronous(call);

    private bool IsClient(ClosedType type) =>
        type.Supertypes.Any(supertype =>
            Array.Exists(_libraries, library =>
                library.Services.Contains(supertype.Name) && library.Namespaces.Any(supertype.Symbol.IsInNamespace)
            )
        );
}
