using System.Globalization;

namespace Spof.Linking;

/// <summary>Applies a program's configuration to its Aspire client integrations.</summary>
internal sealed class IntegrationSettings(EffectiveConfiguration configuration)
{
    /// <summary>Returns the dependency with its configured retries and timeout. A timeout set in code takes precedence.</summary>
    public CodeDependency Apply(CodeDependency dependency)
    {
        var client = ApplyRetrySettings(dependency, dependency.Resilience);
        client = ApplyTimeoutSetting(dependency, client);
        return dependency with { Resilience = client };
    }

    private Resilience ApplyRetrySettings(CodeDependency dependency, Resilience client)
    {
        if (IsFlagSet(dependency, "DisableRetry"))
        {
            return client with { HasRetry = null, Retries = null };
        }

        if (client.HasRetry != true)
        {
            return client;
        }

        var retries = FindIntegrationSetting(dependency, "ClientOptions:Retry:MaxRetries")
            ?? FindIntegrationSetting(dependency, "ClientOptions:RetryOptions:MaximumRetries");
        if (retries is null)
        {
            return client;
        }

        return client with
        {
            Retries = ushort.TryParse(retries.NonSecretValue, CultureInfo.InvariantCulture, out var count) ? count : null,
        };
    }

    private Resilience ApplyTimeoutSetting(CodeDependency dependency, Resilience client)
    {
        if (client.HasTimeout is not null || FindIntegrationSetting(dependency, "CommandTimeout") is not { } limit)
        {
            return client;
        }

        if (!uint.TryParse(limit.NonSecretValue, CultureInfo.InvariantCulture, out var seconds))
        {
            return client;
        }

        return client with
        {
            HasTimeout = true,
            TimeoutSeconds = seconds,
            Evidence = client.Evidence.AddRange(limit.Evidence),
        };
    }

    /// <summary>Returns a copy of the program without the entry dependencies that come from disabled health checks.</summary>
    public CodeProject WithoutDisabledChecks(CodeProject program, IEnumerable<CodeDependency> dependencies)
    {
        var disabled = dependencies.Where(d => IsFlagSet(d, "DisableHealthChecks")).Select(d => d.Id).ToHashSet();
        if (disabled.Count == 0)
        {
            return program;
        }

        return program with
        {
            Entries = [.. program.Entries.Select(RemoveDisabledDependencies)],
        };

        ProgramEntry RemoveDisabledDependencies(ProgramEntry entry) =>
            entry with
            {
                Needs = entry.Needs.RemoveAll(n => n.IsOfIntegration && disabled.Contains(n.Dependency)),
            };
    }

    private bool IsFlagSet(CodeDependency dependency, string name) =>
        bool.TryParse(FindIntegrationSetting(dependency, name)?.NonSecretValue, out var isOn) && isOn;

    private Setting? FindIntegrationSetting(CodeDependency dependency, string name) =>
        dependency
            .Sections?.Select(section => configuration.Find($"{section}:{name}"))
            .FirstOrDefault(found => found is not null);
}
