using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2008: <c>ConnectionMultiplexer.Connect</c> throws when no server answers, unless it is told to connect later. At the start of a service
/// that turns the outage of a cache into the outage of everything.
/// </summary>
internal sealed class Spof2008() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2008",
        DiagnosticSeverity.Warning,
        "Redis outage prevents startup",
        "Connecting throws if Redis at '{0}' is unavailable. As a result, {1}. Set 'abortConnect=false'.",
        "By default, connecting throws if Redis is unavailable, which makes Redis a startup dependency of the service."
    );

    public override IReadOnlyList<string> Assemblies => ["StackExchange.Redis"];

    public override IReadOnlyList<string> Calls => ["Connect", "ConnectAsync"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || !context.Is(call.TargetMethod.ContainingType, "StackExchange.Redis.ConnectionMultiplexer")
            || ConnectionFacts.From(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } fact
            || fact.Options.Contains(ClientOptions.ConnectsLater)
            || fact.Options.Contains(ClientOptions.MayConnectLater)
            || ConnectionValues.IsIgnored(fact.Address.Key, context)
            || Spof2008Start.Consequence(call, context, cancellationToken) is not { } consequence
            || CallProtection.MayBeHandled(operation, context, cancellationToken)
        )
        {
            return null;
        }

        var use = new ConnectionUse(ConnectionDriver.Other, consequence, fact.Address.Key, [], [.. context.Options.AllowedHosts]);
        var finding = ConnectionTexts
            .Judge(Rule, fact.Location, use, fact.Address, context)
            ?.With("dependencyKind", "cache")
            .With("clientName", fact.Name);
        if (
            finding is { IsOpen: true }
            && context.Configuration.GetLocalValues(fact.Address.Key!).ToList() is [var local, ..] values
        )
        {
            // A deployment replaces the host of a developer's setting, and usually keeps its options.
            var verdict = values.TrueForAll(value => use.Judge(Rule.Id, value, null) is not null)
                ? use.Judge(Rule.Id, local, null)
                : null;
            return verdict is null
                ? finding
                : finding with
                {
                    IsOpen = false,
                    Severity = DiagnosticSeverity.Warning,
                    Fix = verdict.Fix,
                    Arguments = ImmutableArray.Create(fact.Address.Key!, consequence),
                };
        }

        return finding is null || fact.Address.Key is not null
            ? finding
            : finding with
            {
                AdditionalLocations = Editable(call, fact) is { } place
                    ? ImmutableArray.Create(place)
                    : ImmutableArray<Location>.Empty,
            };
    }

    /// <summary>The text or the options object that the setting can be added to.</summary>
    private static Location? Editable(IInvocationOperation call, ConnectionFact fact)
    {
        if (call.Arguments.FirstOrDefault(a => a.Value.Type?.Name == "ConfigurationOptions") is not { } options)
        {
            return fact.Address.Location;
        }

        var settings = ObjectSettings.SettingsOfObject(options.Value);
        return settings["AbortOnConnectFail"] is not null
            ? null
            : settings.Origin switch
            {
                IObjectCreationOperation creation => creation.Syntax.GetLocation(),
                IInvocationOperation => fact.Address.Location,
                _ => null,
            };
    }
}
