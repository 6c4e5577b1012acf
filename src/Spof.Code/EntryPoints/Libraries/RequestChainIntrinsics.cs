using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Recognizes the fluent chains that start at a URL and end with a request, such as those of Flurl.</summary>
internal sealed class RequestChainIntrinsics(CallGraph graph) : IIntrinsic
{
    /// <summary>The member in which <see cref="AddressValues"/> finds the URL of a builder.</summary>
    private const string AddressMember = "Address";

    private readonly Library[] _libraries =
    [
        .. graph.Dependencies.Models.Libraries.Where(library => library.RequestBuilders.Length > 0),
    ];

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (
            call.Kind is not (CallKind.Method or CallKind.Construction)
            || call.Receiver is Instance { Connection: not null }
            || FindLibrary(call) is not { } library
        )
        {
            return null;
        }

        var hasUrlReceiver = call.Receiver is not null && IsUrl(call.ReceiverType, library);
        if (hasUrlReceiver && ClientIntrinsics.IsAsynchronous(call))
        {
            var url = FindUrl(call.Receiver!);
            var connection = new ClientConnection([])
            {
                TargetResolver = () => graph.Dependencies.AddRequest(library, url, call.NameSyntax),
            };
            scope.AddRemoteCall(new(connection, call.Syntax));
            LibraryCalls.InvokeCallbacks(call, scope.WithCallbackMode());
            return Value.Unknown;
        }

        if (library.RequestBuilders.Contains(call.ResultType?.Name) && (hasUrlReceiver || call.Receiver is null))
        {
            var builder = scope.Allocate(call, call.ResultType, isExact: false);
            var url = FindUrl(call.Receiver ?? call[0]);
            builder.Members[AddressMember] = builder.FindMember(AddressMember) is { } other ? Union.Create(other, url) : url;
            return builder;
        }

        return null;
    }

    private static Value FindUrl(Value value) => (value as Instance)?.FindMember(AddressMember) ?? value;

    private static bool IsUrl(ClosedType? type, Library library) =>
        type?.Name is nameof(String) or nameof(Uri) || library.RequestBuilders.Contains(type?.Name);

    private Library? FindLibrary(EvaluatedCall call) =>
        call.DeclaringType is { IsSystem: false, Symbol: var owner }
            ? Array.Find(_libraries, library => library.Namespaces.Any(owner.IsInNamespace))
            : null;
}
