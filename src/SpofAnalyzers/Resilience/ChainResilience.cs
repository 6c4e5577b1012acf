namespace SpofAnalyzers.Resilience;

/// <summary>Represents the effect of one call in a builder chain on the resilience of an HTTP client.</summary>
/// <param name="Adds">The resilience that the call adds, or null if it adds none.</param>
/// <param name="RemovesAll">True for <c>RemoveAllResilienceHandlers</c>, which also removes the handlers of the defaults.</param>
internal readonly record struct ChainResilience(ResilienceFact? Adds, bool RemovesAll)
{
    private const string ResilienceExtensions = "Microsoft.Extensions.DependencyInjection.ResilienceHttpClientBuilderExtensions";
    private const string PollyExtensions = "Microsoft.Extensions.DependencyInjection.PollyHttpClientBuilderExtensions";
    private const string BuilderExtensions = "Microsoft.Extensions.DependencyInjection.HttpClientBuilderExtensions";

    /// <summary>Returns the effect of a call in a builder chain.</summary>
    /// <param name="member">A call that receives the builder.</param>
    /// <param name="isReadable">True if the caller analyzes the body of the called method separately.</param>
    /// <param name="context">The compilation.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public static ChainResilience Read(
        IInvocationOperation member,
        bool isReadable,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var method = member.TargetMethod;
        var type = method.ContainingType;
        if (context.Is(type, ResilienceExtensions))
        {
            return FromResilienceExtensions(member, context, cancellationToken);
        }

        if (context.Is(type, PollyExtensions))
        {
            return new(FromPollyExtensions(member, context, cancellationToken), false);
        }

        if (context.Is(type, BuilderExtensions))
        {
            return new(FromBuilderExtensions(member, context, cancellationToken), false);
        }

        // Calls that are chained to a standard handler only configure that handler.
        var configures =
            type.IsInNamespace("Microsoft")
            && member.Receiver()?.Type is { Name: var builder }
            && builder != "IHttpClientBuilder";
        var isNamed =
            context.Options.ResilienceMethods.Contains(method.Name)
            || (!isReadable && !configures && ResilienceNames.Speaks(method.Name));
        return isNamed ? new(ResilienceCombination.Unreadable(member.Syntax.GetLocation()), false) : default;
    }

    /// <summary>Returns the effect of a call in a builder chain. The effect is unknown if the chain was cut short.</summary>
    public static ChainResilience Read(BuilderMember member, FactContext context, CancellationToken cancellationToken) =>
        member.IsCutShort
            ? new(ResilienceCombination.Unreadable(member.Call.Syntax.GetLocation()), false)
            : Read(member.Call, member.IsReadable, context, cancellationToken);

    private static ChainResilience FromResilienceExtensions(
        IInvocationOperation member,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var here = member.Syntax.GetLocation();
        return member.TargetMethod.Name switch
        {
            "AddStandardResilienceHandler" => new(
                Configured(ResilienceCombination.StandardHandler, member, context, cancellationToken).At(here),
                false
            ),
            "AddStandardHedgingHandler" => new(
                Configured(ResilienceCombination.StandardHedgingHandler, member, context, cancellationToken).At(here),
                false
            ),
            "AddResilienceHandler" when member.Arguments.Argument("configure") is { } configure => new(
                PipelineReader.ReadDelegate(configure, context, cancellationToken),
                false
            ),
            "RemoveAllResilienceHandlers" => new(null, true),
            _ => default,
        };
    }

    /// <summary>Returns the defaults of a standard handler, overridden by its configuration section and options delegates.</summary>
    private static ResilienceFact Configured(
        ResilienceFact standard,
        IInvocationOperation member,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var result = standard;
        IOperation? link = member;
        while (
            link is IInvocationOperation invocation
            && (link == member || invocation.TargetMethod.Name is "Configure" or RetryBudgets.Switch)
        )
        {
            if (invocation.TargetMethod.Name == RetryBudgets.Switch)
            {
                result = result with { RetryRatio = result.RetryRatio ?? RetryBudgets.DefaultRatio };
            }

            if (invocation.Arguments.Argument("section") is { } section)
            {
                result = result with
                {
                    Retries = (int?)RetryBudgets.Number(section, "Retry:MaxRetryAttempts", context, cancellationToken),
                    RetryRatio = RetryBudgets.InSection(section, context, cancellationToken) ?? result.RetryRatio,
                    TimeoutSeconds = null,
                    LimitSeconds = null,
                };
            }

            var options = invocation.Arguments.Argument("configure");
            if (
                options is not null
                && SourceBodies.BodiesInCompilation(context).OfDelegate(options, cancellationToken) is { } body
            )
            {
                result = Corrected(result, body);
            }

            link = link.User() is IArgumentOperation { Parent: IInvocationOperation next } ? next : link.User();
        }

        return result.RetryRatio == 0
            ? result with
            {
                HasRetry = false,
                Retries = null,
                LimitSeconds = result.TimeoutSeconds,
            }
            : result;
    }

    private static ResilienceFact Corrected(ResilienceFact standard, IOperation options)
    {
        var result = standard with
        {
            RetryRatio = RetryBudgets.InCode(options) ?? standard.RetryRatio,
            SparesUnsafe =
                standard.SparesUnsafe
                || options
                    .Descendants()
                    .OfType<IInvocationOperation>()
                    .Any(i => i.TargetMethod.Name == "DisableForUnsafeHttpMethods"),
        };
        foreach (var retries in options.AssignmentsTo("MaxRetryAttempts"))
        {
            result = result with { Retries = retries.Value.ConstantNumber() };
        }

        var total = standard.LimitSeconds;
        foreach (var timeout in options.AssignmentsTo("Timeout"))
        {
            switch (timeout.Target)
            {
                case IPropertyReferenceOperation
                {
                    Instance: IPropertyReferenceOperation { Property.Name: "AttemptTimeout" or "Timeout" }
                }:
                    result = result with { TimeoutSeconds = timeout.Value.Seconds() };
                    break;
                case IPropertyReferenceOperation
                {
                    Instance: IPropertyReferenceOperation { Property.Name: "TotalRequestTimeout" }
                }:
                    total = timeout.Value.Seconds();
                    break;
            }
        }

        // The total time of a hedging handler is unknown, because the options can also change the hedging delay.
        return result with
        {
            LimitSeconds =
                result.HasHedging != true && total is { } limit && (result.Retries + 1) * result.TimeoutSeconds is { } repeated
                    ? Math.Min(limit, repeated)
                    : null,
        };
    }

    private static ResilienceFact? FromPollyExtensions(
        IInvocationOperation member,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        switch (member.TargetMethod.Name)
        {
            case "AddPolicyHandler":
            case "AddTransientHttpErrorPolicy":
                var policy = member.Arguments.FirstOrDefault(a => a.Parameter is { Ordinal: > 0 })?.Value;
                return policy is null ? null : PolicyReader.ReadReturned(policy, context, cancellationToken);
            case "AddPolicyHandlerFromRegistry":
                return ResilienceCombination.Unreadable(member.Syntax.GetLocation());
            default:
                return null;
        }
    }

    private static ResilienceFact? FromBuilderExtensions(
        IInvocationOperation member,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var method = member.TargetMethod;
        if (
            method.Name
            is not ("AddHttpMessageHandler" or "ConfigurePrimaryHttpMessageHandler" or "ConfigureAdditionalHttpMessageHandlers")
        )
        {
            return null;
        }

        if (method.TypeArguments.Length == 1)
        {
            return HandlerReader.Read(method.TypeArguments[0], member.Syntax.GetLocation(), context, cancellationToken);
        }

        var function = member.Arguments.FirstOrDefault(a => a.Parameter is { Ordinal: > 0 })?.Value;
        if (function is null)
        {
            return null;
        }

        if (SourceBodies.BodiesInCompilation(context).OfDelegate(function, cancellationToken) is not { } body)
        {
            return ResilienceCombination.Unreadable(function.Syntax.GetLocation());
        }

        return SourceBodies.Returned(body).Any()
            ? HandlerReader.ReadReturned(function, context, cancellationToken)
            : body.Descendants()
                .OfType<IObjectCreationOperation>()
                .Where(c => context.IsOrInherits(c.Type, "System.Net.Http.DelegatingHandler"))
                .Aggregate(ResilienceFact.Nothing, (sum, handler) =>
                    sum.And(HandlerReader.Read(handler, context, cancellationToken))
                );
    }
}
