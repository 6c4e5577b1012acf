using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Recognizes the cloud SDK clients that have no model of their own, by the conventions of their SDK.</summary>
internal sealed class SdkClientIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly SdkModel[] _sdks =
    [
        .. graph.Dependencies.Models.Libraries.Select(library => library.Sdk).OfType<SdkModel>(),
    ];
    private readonly Dictionary<SyntaxNode, string> _regionsBySyntax = [];
    private readonly Dictionary<ISymbol, bool> _isRemoteByMethod = new(SymbolEqualityComparer.Default);

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.ReceiverType is not { IsSource: false, IsSystem: false } type)
        {
            return null;
        }

        if (Array.Exists(_sdks, sdk => sdk.RegionType == type.Name))
        {
            if (AwsServiceEndpoints.NormalizeRegionName(call[0].AsString ?? call.Name) is not { } region)
            {
                return null;
            }

            _regionsBySyntax[call.Syntax] = region;
            return new RegionValue(region);
        }

        if (call is not { Kind: CallKind.Method, Receiver: not null } || !IsRemoteCall(call, type))
        {
            return null;
        }

        var connection = new ClientConnection([]) { TargetResolver = () => [new(CreateDependency(call, type), Condition.True)] };
        scope.AddRemoteCall(new(connection, call.Syntax));
        return Value.Unknown;
    }

    // The initializer of an unresolved options type assigns no members, so its syntax is searched too.
    private string? FindRegion(Value value) =>
        value switch
        {
            RegionValue region => region.Name,
            Instance options => options.Contents.OfType<RegionValue>().FirstOrDefault()?.Name
                ?? _regionsBySyntax.FirstOrDefault(use => options.Origin?.Syntax.Contains(use.Key) == true).Value,
            _ => null,
        };

    private bool IsRemoteCall(EvaluatedCall call, ClosedType type) =>
        call.Method is { } method
            ? _isRemoteByMethod.GetOrAdd(method.OriginalDefinition, _ => UsesPipeline(method.OriginalDefinition))
            : type.IsMissing
                && TaskIntrinsics.IsAwaited(call.Syntax)
                && _sdks
                    .SelectMany(sdk => sdk.ClientPrefixes)
                    .Any(prefix => type.Name.StartsWith(prefix, StringComparison.Ordinal));

    private bool UsesPipeline(IMethodSymbol method)
    {
        var result = method.ReturnType is INamedTypeSymbol { Name: nameof(Task) or nameof(ValueTask), TypeArguments: [var inner] }
            ? inner
            : method.ReturnType;

        // The members of a response only read it.
        return !method.IsStatic
            && !IsPipelineType(method.ContainingType)
            && method.Parameters.Select(parameter => parameter.Type).Append(result).Any(IsPipelineType);
    }

    private bool IsPipelineType(ITypeSymbol symbol) =>
        graph.Types.Close(symbol, bindings: null) is { IsSystem: false } type
        && _sdks.SelectMany(sdk => sdk.PipelineTypes).Any(name => type.Supertypes.Any(supertype => supertype.HasName(name)));

    private RemoteDependency CreateDependency(EvaluatedCall call, ClosedType type)
    {
        var name = RouteNames.RemoveSuffix(type.Name is ['I', >= 'A' and <= 'Z', ..] ? type.Name[1..] : type.Name, "Client");
        var creation = call.PreviousInChain
            ?? graph.Log.StartupCalls.LastOrDefault(registration => registration.TypeArguments.Contains(type));
        var region = creation?.ArgumentValues.Select(FindRegion).FirstOrDefault(found => found is not null);
        var location = (creation ?? call).NameSyntax.GetLocation();
        var endpoint = creation?.Arguments.FirstOrDefault(argument =>
            argument.Type?.Name == nameof(Uri) || argument.Name is "endpoint" or "connectionString"
        );
        var address = AddressValues.Find(endpoint?.Value) is [var only]
            ? AddressValues.ToFact(only.Value, location)
            : AddressFact.CreateUnknown("the SDK selects the address", location);
        var server = graph.Dependencies.Models.FindServerNamedIn(name) ?? new Server(name, name, ServerKind.Service);
        return graph.Dependencies.AddInferred(name, server, address, region);
    }

    private sealed record RegionValue(string Name) : Value;
}
