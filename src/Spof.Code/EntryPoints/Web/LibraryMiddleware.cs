using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Determines the calls that the middleware of a package makes, according to its model.</summary>
internal sealed class LibraryMiddleware(WebApplicationModel web)
{
    private readonly CallGraph _graph = web.Graph;
    private readonly Dictionary<MiddlewareModel, List<RateLimiter>> _limiters = [];

    /// <summary>Adds the call of the middleware to its service, under the settings with which the program enables it.</summary>
    public void CallService(MiddlewareModel model, EvaluatedCall middleware, CallScope scope)
    {
        scope = scope.WithCondition(model.EnabledBy.Length == 0 ? Condition.True : GetSetupCondition(model.EnabledBy));
        if (scope.Condition.IsFalse)
        {
            return;
        }

        var type = _graph.Types.GetByName(model.Service);
        var mayBeLocal = GetSetupCondition(model.LocalRegistrations);
        scope.EvaluateForEachAlternative(_graph.Services.Resolve(type, scope with { IsFilter = false }), Call);

        Value Call(Value service, CallScope inner)
        {
            var remoteScope = inner.WithCondition(mayBeLocal.Not());
            if (service is Instance { Connection: { } connection })
            {
                var call = new RemoteCall(connection, middleware.Syntax);
                remoteScope.AddRemoteCall(call);
                inner
                    .WithCondition(mayBeLocal)
                    .WithMaxStrength(CallDependencyStrength.Unknown, $"an in-process '{type.Name}' is also registered")
                    .AddRemoteCall(call);
            }
            else
            {
                remoteScope.AddPackageCall($"'{middleware.Name}' calls '{type.Name}', whose server is unknown");
            }

            return Value.Unknown;
        }
    }

    /// <summary>Returns the condition under which the middleware calls its service for a route.</summary>
    public Condition GetRouteCondition(MiddlewareModel model, EvaluatedCall middleware, ProgramEntryPoint route)
    {
        if (model.RateLimiters.Length == 0)
        {
            return Condition.True;
        }

        var limiters = _limiters.GetOrAdd(model, _ => [.. FindLimiters(model, middleware)]);
        if (limiters.Count == 0 || FindMetadata(route, "DisableRateLimiting", "DisableRateLimiting").Any())
        {
            return Condition.False;
        }

        var policies = FindMetadata(route, "RequireRateLimiting", "EnableRateLimiting")
            .Select(call => call[0].AsString)
            .Distinct()
            .ToList();
        return limiters.Aggregate(Condition.False, (any, limiter) => any.Or(limiter.Condition.And(GetSelection(limiter))));

        Condition GetSelection(RateLimiter limiter)
        {
            if (limiter.IsGlobal || (policies is [{ } only] && only == limiter.Policy))
            {
                return Condition.True;
            }

            var mayMatch = policies.Exists(policy => policy is null || limiter.Policy is null || policy == limiter.Policy);
            return mayMatch ? RequestPipeline.CreateUnknownCondition(middleware) : Condition.False;
        }
    }

    /// <summary>Returns the condition under which startup code calls one of the methods or registers one of the classes.</summary>
    private Condition GetSetupCondition(string[] names) =>
        _graph
            .Log.StartupCalls.Where(call =>
                names.Contains(call.Name) || call.GetNamedTypes().Any(type => names.Contains(type.Name))
            )
            .Aggregate(Condition.False, (any, call) => any.Or(call.Condition));

    private IEnumerable<EvaluatedCall> FindMetadata(ProgramEntryPoint route, string method, string attributeName)
    {
        var attributes = route.Attributes.Where(attribute => attribute.IsOrDerivesFrom(attributeName));
        return web.GetConventions(route.MappingCall)
            .Where(call => call.Name == method)
            .Concat(attributes.Select(attribute => attribute.ToCall(_graph)));
    }

    private IEnumerable<RateLimiter> FindLimiters(MiddlewareModel model, EvaluatedCall middleware)
    {
        var mentions =
            from tree in _graph.Program.Trees
            from name in model.RateLimiters
            from mention in IdentifierSearch.FindIdentifiers(name, tree, _graph.Program.CancellationToken)
            select mention;
        foreach (var mention in mentions)
        {
            var limiters = _graph.Log.StartupCalls.Select(call => MatchLimiter(call, mention)).OfType<RateLimiter>();

            // A policy class or a helper method can create the limiter of any route.
            var untraced = new RateLimiter(IsGlobal: true, Policy: null, RequestPipeline.CreateUnknownCondition(middleware));
            foreach (var limiter in limiters.DefaultIfEmpty(untraced))
            {
                yield return limiter;
            }
        }
    }

    /// <summary>Returns the limiter that a call adds, if the mention is its name or is in its callback; otherwise null.</summary>
    private static RateLimiter? MatchLimiter(EvaluatedCall call, SyntaxNode mention)
    {
        if (call.NameSyntax == mention)
        {
            return new(IsGlobal: false, call[0].AsString, call.Condition);
        }

        var isGlobal = call is { Name: "Create", ReceiverType.Name: "PartitionedRateLimiter" };
        if (!(isGlobal || call.Name == "AddPolicy"))
        {
            return null;
        }

        if (call.Arguments.LastOrDefault()?.Operation?.Syntax is not { } callback || !callback.Contains(mention))
        {
            return null;
        }

        var hasLocalPartition = callback.DescendantTokens().Any(token => token.ValueText == "RateLimitPartition");
        var isSelected = hasLocalPartition ? RequestPipeline.CreateUnknownCondition(call) : Condition.True;
        return new(isGlobal, call[0].AsString, call.Condition.And(isSelected));
    }

    /// <summary>A limiter that calls the service. Its policy is null if it is global or its name is unknown.</summary>
    private sealed record RateLimiter(bool IsGlobal, string? Policy, Condition Condition);
}
