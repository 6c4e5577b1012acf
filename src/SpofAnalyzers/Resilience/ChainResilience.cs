namespace SpofAnalyzers.Resilience;

/// <summary>Represents the effect of one call in a builder chain on the resilience of an HTTP client.</summary>
/// <param name="AddedResilience">The resilience that the call adds, or null if it adds none.</param>
/// <param name="RemovesAllHandlers">
/// True for <c>RemoveAllResilienceHandlers</c>, which also removes the handlers that <c>ConfigureHttpClientDefaults</c> added.
/// </param>
internal readonly record struct ChainResilience(ResilienceFact? AddedResilience, bool RemovesAllHandlers)
{
    private const string ResilienceExtensions = "Microsoft.Extensions.DependencyInjection.ResilienceHttpClientBuilderExtensions";
    private const string PollyExtensions = "Microsoft.Extensions.DependencyInjection.PollyHttpClientBuilderExtensions";
    private const string BuilderExtensions = "Microsoft.Extensions.DependencyInjection.HttpClientBuilderExtensions";

    /// <summary>Returns the effect of a call in a builder chain.</summary>
    /// <param name="call">A call that receives the builder.</param>
    /// <param name="isBodyAnalyzed">True if the caller analyzes the body of the called method separately.</param>
    /// <param name="context">The compilation.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static ChainResilience Read(
        IInvocationOperation call,
        bool isBodyAnalyzed,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var method = call.TargetMethod;
        var type = method.ContainingType;
        if (context.IsType(type, ResilienceExtensions))
        {
            return ReadResilienceExtensionCall(call, context, cancellationToken);
        }

        if (context.IsType(type, PollyExtensions))
        {
            return new(ReadPollyExtensionCall(call, context, cancellationToken), RemovesAllHandlers: false);
        }

        if (context.IsType(type, BuilderExtensions))
        {
            return new(ReadMessageHandlerCall(call, context, cancellationToken), RemovesAllHandlers: false);
        }

        // Calls that are chained to a standard handler only configure that handler.
        var configuresExistingHandler =
            type.IsInNamespace("Microsoft")
            && call.GetReceiver()?.Type is { Name: var builder }
            && builder != "IHttpClientBuilder";
        var mayAddResilience =
            context.Options.ResilienceMethods.Contains(method.Name)
            || (
                !context.Options.Models.HttpHandlers.ContainsKey(method.Name)
                && PackageResilience.MayAddHandlers(method.ContainingAssembly)
            )
            || (!isBodyAnalyzed && !configuresExistingHandler && ResilienceNames.SuggestsResilience(method.Name));
        return mayAddResilience
            ? new(ResilienceCombination.CreateUnknown(call.Syntax.GetLocation()), RemovesAllHandlers: false)
            : default;
    }

    /// <summary>Returns the effect of a call in a builder chain. The effect is unknown if the chain was cut short.</summary>
    public static ChainResilience Read(BuilderCall call, FactContext context, CancellationToken cancellationToken) =>
        call.IsCutShort
            ? new(ResilienceCombination.CreateUnknown(call.Call.Syntax.GetLocation()), RemovesAllHandlers: false)
            : Read(call.Call, call.HasSourceBody, context, cancellationToken);

    private static ChainResilience ReadResilienceExtensionCall(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var location = call.Syntax.GetLocation();
        return call.TargetMethod.Name switch
        {
            "AddStandardResilienceHandler" => AddStandardHandler(ResilienceCombination.StandardHandler),
            "AddStandardHedgingHandler" => AddStandardHandler(ResilienceCombination.StandardHedgingHandler),
            "AddResilienceHandler" when call.Arguments.FindArgument("configure") is { } configure => new(
                PipelineReader.ReadDelegate(configure, context, cancellationToken),
                RemovesAllHandlers: false
            ),
            "RemoveAllResilienceHandlers" => new(AddedResilience: null, RemovesAllHandlers: true),
            _ => default,
        };

        ChainResilience AddStandardHandler(ResilienceFact defaults)
        {
            var configured = ApplyHandlerOptions(defaults, call, context, cancellationToken);
            return new(configured.WithLocation(location), RemovesAllHandlers: false);
        }
    }

    /// <summary>
    /// Returns the defaults of a standard handler, overridden by its configuration section and options delegates.
    /// </summary>
    private static ResilienceFact ApplyHandlerOptions(
        ResilienceFact standard,
        IInvocationOperation addHandlerCall,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var result = standard;
        IOperation? chainedCall = addHandlerCall;
        while (
            chainedCall is IInvocationOperation invocation
            && (chainedCall == addHandlerCall || invocation.TargetMethod.Name is "Configure" or RetryBudgets.EnablingMethodName)
        )
        {
            if (invocation.TargetMethod.Name == RetryBudgets.EnablingMethodName)
            {
                result = result with { RetryRatio = result.RetryRatio ?? RetryBudgets.DefaultRatio };
            }

            if (invocation.Arguments.FindArgument("section") is { } section)
            {
                result = result with
                {
                    Retries = (int?)
                        RetryBudgets.GetConfiguredNumber(section, "Retry:MaxRetryAttempts", context, cancellationToken),
                    RetryRatio = RetryBudgets.GetRatioFromSection(section, context, cancellationToken) ?? result.RetryRatio,
                    TimeoutSeconds = null,
                    TotalTimeoutSeconds = null,
                };
            }

            var options = invocation.Arguments.FindArgument("configure");
            if (options is not null && SourceOperations.Get(context).GetDelegateBody(options, cancellationToken) is { } body)
            {
                result = ApplyOptionsDelegate(result, body);
            }

            chainedCall = chainedCall.GetParentSkippingConversions() is IArgumentOperation { Parent: IInvocationOperation next }
                ? next
                : chainedCall.GetParentSkippingConversions();
        }

        return result.RetryRatio == 0
            ? result with
            {
                HasRetry = false,
                Retries = null,
                TotalTimeoutSeconds = result.TimeoutSeconds,
            }
            : result;
    }

    private static ResilienceFact ApplyOptionsDelegate(ResilienceFact standard, IOperation options)
    {
        var result = standard with
        {
            RetryRatio = RetryBudgets.GetRatioFromSetupCode(options) ?? standard.RetryRatio,
            SkipsUnsafeMethods = standard.SkipsUnsafeMethods || DisablesRetryForUnsafeMethods(options),
        };
        foreach (var retries in options.FindPropertyAssignments("MaxRetryAttempts"))
        {
            result = result with { Retries = retries.Value.GetConstantInt32() };
        }

        var totalTimeoutSeconds = standard.TotalTimeoutSeconds;
        foreach (var timeout in options.FindPropertyAssignments("Timeout"))
        {
            if (timeout.Target is not IPropertyReferenceOperation { Instance: IPropertyReferenceOperation strategy })
            {
                continue;
            }

            switch (strategy.Property.Name)
            {
                case "AttemptTimeout" or "Timeout":
                    result = result with { TimeoutSeconds = timeout.Value.GetConstantSeconds() };
                    break;
                case "TotalRequestTimeout":
                    totalTimeoutSeconds = timeout.Value.GetConstantSeconds();
                    break;
            }
        }

        // The total time of a hedging handler is unknown, because the options can also change the hedging delay.
        var timeOfAllAttempts = (result.Retries + 1) * result.TimeoutSeconds;
        if (result.HasHedging == true || totalTimeoutSeconds is null || timeOfAllAttempts is null)
        {
            return result with { TotalTimeoutSeconds = null };
        }

        return result with
        {
            TotalTimeoutSeconds = Math.Min(totalTimeoutSeconds.Value, timeOfAllAttempts.Value),
        };
    }

    private static bool DisablesRetryForUnsafeMethods(IOperation options) =>
        options.Descendants().OfType<IInvocationOperation>().Any(i => i.TargetMethod.Name == "DisableForUnsafeHttpMethods");

    private static ResilienceFact? ReadPollyExtensionCall(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        switch (call.TargetMethod.Name)
        {
            case "AddPolicyHandler":
            case "AddTransientHttpErrorPolicy":
                var policy = call.Arguments.FirstOrDefault(a => a.Parameter is { Ordinal: > 0 })?.Value;
                return policy is null ? null : PolicyReader.ReadReturned(policy, context, cancellationToken);
            case "AddPolicyHandlerFromRegistry":
                return ResilienceCombination.CreateUnknown(call.Syntax.GetLocation());
            default:
                return null;
        }
    }

    private static ResilienceFact? ReadMessageHandlerCall(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var method = call.TargetMethod;
        if (
            method.Name
            is not ("AddHttpMessageHandler" or "ConfigurePrimaryHttpMessageHandler" or "ConfigureAdditionalHttpMessageHandlers")
        )
        {
            return null;
        }

        if (method.TypeArguments.Length == 1)
        {
            return HandlerReader.Read(method.TypeArguments[0], call.Syntax.GetLocation(), context, cancellationToken);
        }

        var function = call.Arguments.FirstOrDefault(a => a.Parameter is { Ordinal: > 0 })?.Value;
        if (function is null)
        {
            return null;
        }

        if (SourceOperations.Get(context).GetDelegateBody(function, cancellationToken) is not { } body)
        {
            return ResilienceCombination.CreateUnknown(function.Syntax.GetLocation());
        }

        if (SourceOperations.GetReturnedValues(body).Any())
        {
            return HandlerReader.ReadReturned(function, context, cancellationToken);
        }

        var createdHandlers = body.Descendants()
            .OfType<IObjectCreationOperation>()
            .Where(creation => context.IsOrInherits(creation.Type, "System.Net.Http.DelegatingHandler"));
        return createdHandlers.Aggregate(ResilienceFact.None, (combined, handler) =>
            combined.CombineNested(HandlerReader.Read(handler, context, cancellationToken))
        );
    }
}
