using System.Globalization;

namespace Spof.Linking;

/// <summary>What the configuration of a program changes of its client integrations of Aspire.</summary>
internal sealed class IntegrationSettings(EffectiveConfiguration configuration)
{
    /// <summary>The client with the retries and the time limit that its settings give it. A limit in the code stands before them.</summary>
    public CodeDependency Apply(CodeDependency dependency)
    {
        var client = IsOn(dependency, "DisableRetry")
            ? dependency.Resilience with
            {
                HasRetry = null,
                Retries = null,
            }
            : dependency.Resilience;
        if (
            client.HasRetry == true
            && (
                Find(dependency, "ClientOptions:Retry:MaxRetries")
                ?? Find(dependency, "ClientOptions:RetryOptions:MaximumRetries")
            )
                is { } retries
        )
        {
            client = client with
            {
                Retries = ushort.TryParse(retries.Plain, CultureInfo.InvariantCulture, out var count) ? count : null,
            };
        }

        return dependency with
        {
            Resilience =
                client.HasTimeout is null
                && Find(dependency, "CommandTimeout") is { } limit
                && uint.TryParse(limit.Plain, CultureInfo.InvariantCulture, out var seconds)
                    ? client with
                    {
                        HasTimeout = true,
                        TimeoutSeconds = seconds,
                        Evidence = client.Evidence.AddRange(limit.Evidence),
                    }
                    : client,
        };
    }

    /// <summary>The program whose health pages no longer ask what only a check that is switched off has asked.</summary>
    public CodeProject WithoutDisabledChecks(CodeProject program, IEnumerable<CodeDependency> dependencies)
    {
        var disabled = dependencies.Where(d => IsOn(d, "DisableHealthChecks")).Select(d => d.Id).ToHashSet();
        return disabled.Count == 0
            ? program
            : program with
            {
                Entries =
                [
                    .. program.Entries.Select(e =>
                        e with
                        {
                            Needs = e.Needs.RemoveAll(n => n.IsOfIntegration && disabled.Contains(n.Dependency)),
                        }
                    ),
                ],
            };
    }

    private bool IsOn(CodeDependency dependency, string name) =>
        bool.TryParse(Find(dependency, name)?.Plain, out var isOn) && isOn;

    private Setting? Find(CodeDependency dependency, string name) =>
        dependency
            .Sections?.Select(section => configuration.Find($"{section}:{name}"))
            .FirstOrDefault(found => found is not null);
}
