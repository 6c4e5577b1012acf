using Spof.Libraries;

namespace Spof.Linking;

/// <summary>
/// How long a command of a database or cache may take: what the code says, else the connection string, else what the client library documents as
/// its default.
/// </summary>
internal static class StoreLimits
{
    /// <param name="dependency">What the code shows.</param>
    /// <param name="setting">The connection string that it reads; null where the address stands in the code.</param>
    public static Resilience LimitsFromSettings(CodeDependency dependency, Setting? setting)
    {
        var client = dependency.Resilience;
        if (
            Server.Named(dependency.Technology)?.Driver?.Command is not { } standard
            || (client.HasTimeout == true && client.TimeoutSeconds is null)
        )
        {
            return client;
        }

        var stated = client.TimeoutSeconds ?? setting?.CommandSeconds;
        var seconds = stated ?? standard.Seconds;
        if (seconds == 0 || double.IsPositiveInfinity(seconds))
        {
            return client with { HasTimeout = false, TimeoutSeconds = null, IsUnlimited = true, Evidence = WithSetting() };
        }

        // Npgsql reports a timeout as transient, so that EF Core repeats it. The strategies of SQL Server leave timeouts out, and those of MySQL may.
        var repeats = dependency.Technology == Technology.PostgreSql && client.HasRetry == true;
        return client with
        {
            HasTimeout = true,
            TimeoutSeconds = seconds,
            TotalSeconds = repeats ? (client.Retries + 1) * seconds : seconds,
            DefaultLimit = stated is null ? standard.Name : null,
            Evidence = WithSetting(),
        };

        System.Collections.Immutable.ImmutableArray<Evidence> WithSetting() =>
            client.TimeoutSeconds is null && setting?.CommandSeconds is { } written && !setting.Evidence.IsEmpty
                ? client.Evidence.Add(
                    setting.Evidence[^1] with
                    {
                        Layer = EvidenceLayer.Config,
                        Text = written == 0 ? "no command timeout" : FormattableString.Invariant($"command timeout {written} s"),
                    }
                )
                : client.Evidence;
    }
}
