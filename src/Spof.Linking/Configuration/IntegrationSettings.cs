using System.Globalization;

namespace Spof.Linking;

/// <summary>Applies a program's configuration to its Aspire client integrations.</summary>
internal sealed class IntegrationSettings(EffectiveConfiguration configuration)
{
    /// <summary>Returns the dependency with its configured retries and timeout. A timeout set in code takes precedence.</summary>
    public CodeDependency Apply(CodeDependency dependency)
    {
        var resilience = ApplyRetrySettings(dependency, dependency.Resilience);
        resilience = ApplyTimeoutSetting(dependency, resilience);
        return dependency with { Resilience = resilience };
    }

    private Resilience ApplyRetrySettings(CodeDependency dependency, Resilience resilience)
    {
        if (IsFlagSet(dependency, "DisableRetry"))
        {
            return resilience with { HasRetry = null, Retries = null };
        }

        if (resilience.HasRetry != true)
        {
            return resilience;
        }

        var retries = FindIntegrationSetting(dependency, "ClientOptions:Retry:MaxRetries")
            ?? FindIntegrationSetting(dependency, "ClientOptions:RetryOptions:MaximumRetries");
        if (retries is null)
        {
            return resilience;
        }

        return resilience with
        {
            Retries = ushort.TryParse(retries.NonSecretValue, CultureInfo.InvariantCulture, out var count) ? count : null,
        };
    }

    private Resilience ApplyTimeoutSetting(CodeDependency dependency, Resilience resilience)
    {
        if (resilience.HasTimeout is not null || FindIntegrationSetting(dependency, "CommandTimeout") is not { } timeoutSetting)
        {
            return resilience;
        }

        if (!uint.TryParse(timeoutSetting.NonSecretValue, CultureInfo.InvariantCulture, out var seconds))
        {
            return resilience;
        }

        return resilience with
        {
            HasTimeout = true,
            TimeoutSeconds = seconds,
            Evidence = resilience.Evidence.AddRange(timeoutSetting.Evidence),
        };
    }

    /// <summary>Returns a copy of the program without the entry dependencies that come from disabled health checks.</summary>
    public CodeProject WithoutDisabledHealthChecks(CodeProject program, IEnumerable<CodeDependency> dependencies)
    {
        var disabledDependencyIds = dependencies.Where(d => IsFlagSet(d, "DisableHealthChecks")).Select(d => d.Id).ToHashSet();
        if (disabledDependencyIds.Count == 0)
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
                Needs = entry.Needs.RemoveAll(n => n.IsOfIntegration && disabledDependencyIds.Contains(n.Dependency)),
            };
    }

    private bool IsFlagSet(CodeDependency dependency, string name) =>
        bool.TryParse(FindIntegrationSetting(dependency, name)?.NonSecretValue, out var isOn) && isOn;

    private Setting? FindIntegrationSetting(CodeDependency dependency, string name) =>
        dependency
            .Sections?.Select(section => configuration.Find($"{section}:{name}"))
            .FirstOrDefault(found => found is not null);
}
