namespace Spof.Model;

/// <summary>Turns a raw configuration or environment value into a <see cref="Setting"/> and drops whatever may be secret.</summary>
public static class SettingFactory
{
    private const int MaxPlainLength = 128;

    /// <param name="key">Configuration key with ':' separators, or the environment variable's name.</param>
    /// <param name="raw">The value as written; it reaches no output.</param>
    /// <param name="evidence">Where it stands; the text of each hop must already be free of the value.</param>
    /// <param name="isSecret">True for values of a Kubernetes Secret and the like: only host, port and database are taken.</param>
    /// <param name="isPartial">True if placeholders stand for parts of the value: only its addresses are taken, with their paths.</param>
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
        return new Setting
        {
            Key = key,
            Endpoints = endpoints,
            Options = options,
            CommandSeconds = endpoints.IsEmpty ? null : parsed.CommandSeconds,
            Plain = plain,
            ConnectionText = endpoints.IsEmpty && !raw.Contains('=', StringComparison.Ordinal) ? plain : raw,
            Display = Show(name, raw, endpoints, options, plain),
            Evidence = evidence,
        };
    }

    /// <summary>A setting whose value is not in the scanned files.</summary>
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

    /// <summary>"zipkin.tracing.svc.cluster.local" is a host under any key.</summary>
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
