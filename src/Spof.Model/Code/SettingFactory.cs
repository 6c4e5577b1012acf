namespace Spof.Model;

/// <summary>
/// Turns a raw configuration or environment value into a <see cref="Setting"/> and drops whatever may be secret.
/// </summary>
public static class SettingFactory
{
    private const int MaxPlainLength = 128;

    /// <summary>Parses a raw value and creates a setting from the parts that are safe to keep.</summary>
    /// <param name="key">The configuration key with ':' separators, or the name of the environment variable.</param>
    /// <param name="raw">The value as written. It never appears in any output.</param>
    /// <param name="evidence">The locations of the value. Their text must not contain the value.</param>
    /// <param name="isSecret">
    /// True for a value from a Kubernetes Secret or similar. Only host, port and database are kept.
    /// </param>
    /// <param name="isPartial">True if the value contains placeholders. Only its addresses and their paths are kept.</param>
    public static Setting Create(
        string key,
        string raw,
        ImmutableArray<Evidence> evidence,
        bool isSecret = false,
        bool isPartial = false
    )
    {
        var name = SettingName.Read(key);
        var parsed = EndpointParser.Parse(raw);
        var endpoints = TakesEndpoints(name, raw, parsed.Form) ? Convert(parsed.Endpoints, isSecret) : [];
        var options = endpoints.IsEmpty ? ImmutableArray<string>.Empty : [.. parsed.Options];
        var plain = isSecret || isPartial || !IsPlain(name, raw) ? null : raw.Trim();
        var mayBeConnectionString = !endpoints.IsEmpty || raw.Contains('=', StringComparison.Ordinal);
        var connectionString = mayBeConnectionString ? raw : plain;
        return new Setting
        {
            Key = key,
            Endpoints = endpoints,
            Options = options,
            CommandSeconds = endpoints.IsEmpty ? null : parsed.CommandSeconds,
            Plain = plain,
            ConnectionText = connectionString,
            Display = Show(name, raw, endpoints, options, plain),
            Evidence = evidence,
        };
    }

    /// <summary>Creates a setting whose value is not in the scanned files.</summary>
    public static Setting Missing(string key, string reason, ImmutableArray<Evidence> evidence) =>
        new()
        {
            Key = key,
            Display = "(unknown)",
            UnknownReason = reason,
            Evidence = evidence,
        };

    private static bool TakesEndpoints(SettingName name, string raw, AddressForm form)
    {
        if (name.IsNeverEndpoint || name.IsPassword)
        {
            return false;
        }

        return form switch
        {
            AddressForm.Uri or AddressForm.ConnectionString or AddressForm.RedisConfiguration => true,
            AddressForm.HostAndPort => !name.IsSecret && !name.SpeaksOfVersion,
            AddressForm.Word => (name.SaysHost || IsClusterName(raw))
                && !name.IsSecret
                && !bool.TryParse(raw, out _)
                && !Redaction.LooksSecret(raw.Trim()),
            _ => false,
        };
    }

    /// <summary>
    /// Detects a Kubernetes Service name, such as "zipkin.tracing.svc.cluster.local", which is a host under any key.
    /// </summary>
    private static bool IsClusterName(string raw) =>
        HostClassifier.Classify(raw.Trim(), HostContext.Empty).Class == HostClass.KubernetesService;

    private static ImmutableArray<EndpointAddress> Convert(IReadOnlyList<ParsedEndpoint> endpoints, bool isSecret) =>
        [
            .. endpoints
                .Select(e => new EndpointAddress(e.Host, e.Port, e.Scheme, isSecret ? null : e.Path, e.Database))
                .Distinct(),
        ];

    private static bool IsPlain(SettingName name, string raw)
    {
        var text = raw.Trim();
        if (text.Length > MaxPlainLength || name.IsSecret || name.IsUser || Redaction.LooksSecret(text))
        {
            return false;
        }

        if (!text.All(c => char.IsLetterOrDigit(c) || c is '.' or '_' or '-' or '/' or '\\' or ':' or ',' or '+' or '*'))
        {
            return false;
        }

        return !text.Split('/', ':', ',', '\\').Any(Redaction.LooksSecret);
    }

    private static string Show(
        SettingName name,
        string raw,
        ImmutableArray<EndpointAddress> endpoints,
        ImmutableArray<string> options,
        string? plain
    )
    {
        if (!endpoints.IsEmpty)
        {
            var hosts = string.Join(", ", endpoints);
            return options.IsEmpty ? hosts : $"{hosts} [{string.Join(", ", options)}]";
        }

        if (string.IsNullOrWhiteSpace(raw))
        {
            return "(empty)";
        }

        var isShown =
            plain is not null
            && (plain is { Length: <= 6 } && (bool.TryParse(plain, out _) || plain.All(char.IsDigit)) || name.SaysHost);
        return isShown ? plain! : "(not shown)";
    }
}
