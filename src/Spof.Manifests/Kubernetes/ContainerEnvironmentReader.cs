using System.Text;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads a container's environment variables from <c>envFrom</c> and then <c>env</c>. Later entries override earlier ones, and
/// <c>$(NAME)</c> is expanded as the kubelet expands it.
/// </summary>
internal sealed class ContainerEnvironmentReader(ConfigurationValueLookup configuration, KubernetesObjectSet objects, string ns)
{
    private readonly OrderedDictionary<string, ContainerVariable> _variables = new(StringComparer.Ordinal);
    private readonly List<UnknownFact> _unknowns = [];

    /// <summary>Returns the container's variables as settings, and an unknown for each missing <c>envFrom</c> source.</summary>
    public (ImmutableArray<Setting> Settings, IReadOnlyList<UnknownFact> Unknowns) Read(YamlNode container)
    {
        foreach (var source in container["envFrom"]?.Items ?? [])
        {
            ReadEnvFromSource(source);
        }

        foreach (var entry in container["env"]?.Items ?? [])
        {
            if (entry["name"]?.Text is { } name)
            {
                _variables[name] = ReadEnvEntry(name, entry);
            }
        }

        return ([.. _variables.Select(v => ToSetting(v.Key, v.Value))], _unknowns);
    }

    /// <summary>Returns the value of a variable, or null if it is unset, unknown or secret.</summary>
    public string? GetNonSecretValue(string name) =>
        _variables.TryGetValue(name, out var found) && !found.IsSecret ? found.Text : null;

    /// <summary>Returns a variable for proxy and cluster detection, or null if it is not set. Secrets appear as unknown.</summary>
    public EnvFiles.EnvVariable? FindVariable(string name)
    {
        if (!_variables.TryGetValue(name, out var found))
        {
            return null;
        }

        if (found is { IsSecret: false, Text: { } text })
        {
            return new EnvFiles.EnvVariable(name, text, UnknownReason: null, found.Evidence[0]);
        }

        var unknownReason = $"the value of {name} is not in the scanned files";
        return new EnvFiles.EnvVariable(name, $"${{{name}}}", unknownReason, found.Evidence[0]);
    }

    private Setting ToSetting(string name, ContainerVariable variable) =>
        CreateSetting(name, variable) with
        {
            IsBulkImported = variable.IsFromEnvFrom,
        };

    private Setting CreateSetting(string name, ContainerVariable variable)
    {
        if (variable.Text is not { } text)
        {
            return SettingFactory.CreateUnknown(name, variable.UnknownReason ?? "the value is unknown", variable.Evidence);
        }

        if (ReplacementTokens.FindName(text) is { } token && !IsVariable(token))
        {
            // A password can look like a token, so the name is shown only where no secret is expected.
            var mayBeSecret = variable.IsSecret || SettingKeyTraits.FromKey(name).IsPassword;
            var reason = mayBeSecret ? "the pipeline sets it" : ReplacementTokens.DescribeUnknown(text)!;
            return SettingFactory.CreateUnknown(name, reason, variable.Evidence);
        }

        return SettingFactory.Create(
            name,
            ReplacementTokens.ToPlaceholders(text, IsVariable),
            variable.Evidence,
            variable.IsSecret
        );

        bool IsVariable(string reference) => reference != name && _variables.ContainsKey(reference);
    }

    private void ReadEnvFromSource(YamlNode source)
    {
        if (source is EvaluatedScalar { Unknown: { } unknown })
        {
            _unknowns.Add(new UnknownFact(UnknownFact.EnvironmentSubject, unknown.Reason, source.At));
        }

        var prefix = source["prefix"]?.Text ?? "";
        foreach (var (field, kind) in ((string, string)[])[("configMapRef", "ConfigMap"), ("secretRef", "Secret")])
        {
            if (source[field]?["name"] is not { Text: { } name } nameNode)
            {
                continue;
            }

            if (configuration.GetValues(kind, ns, name) is not { } values)
            {
                if (source[field]!["optional"]?.BooleanValue != true)
                {
                    _unknowns.Add(
                        new UnknownFact(
                            UnknownFact.EnvironmentSubject,
                            $"{kind} '{name}' is not in the scanned files",
                            nameNode.At
                        )
                    );
                }

                continue;
            }

            var evidence = new Evidence(EvidenceLayer.Manifest, nameNode.At, $"envFrom {kind} {name}");
            foreach (var value in values)
            {
                _variables[prefix + value.Key] = ToVariable(value, evidence) with { IsFromEnvFrom = true };
            }
        }
    }

    private ContainerVariable ReadEnvEntry(string name, YamlNode entry)
    {
        var position = entry["name"]!.At with { ValuePosition = entry["value"]?.At.ValuePosition };
        var evidence = new Evidence(EvidenceLayer.Manifest, position, $"env {name}");
        if (entry["valueFrom"] is not { } from)
        {
            if (entry["value"] is EvaluatedScalar { Unknown: { } unknown, Value: "" })
            {
                return CreateUnknownVariable(evidence, unknown.Reason);
            }

            var (text, isSecret) = Expand((entry["value"] as YamlScalar)?.Text ?? "");
            return new ContainerVariable(text, isSecret, [evidence], text is null ? ComposedValueLimits.TooLongReason : null);
        }

        if (from["configMapKeyRef"] is { } configMap)
        {
            return ResolveKeyReference("ConfigMap", configMap, evidence);
        }

        if (from["secretKeyRef"] is { } secret)
        {
            return ResolveKeyReference("Secret", secret, evidence);
        }

        return from.Find("fieldRef", "fieldPath")?.Text switch
        {
            "metadata.namespace" => new ContainerVariable(ns, IsSecret: false, [evidence], UnknownReason: null),
            { } field => CreateUnknownVariable(evidence, $"the value is the pod's {field}, which is known only at run time"),
            null => CreateUnknownVariable(evidence, "the value is known only at run time"),
        };
    }

    private ContainerVariable ResolveKeyReference(string kind, YamlNode reference, Evidence evidence)
    {
        var name = reference["name"]?.Text ?? "";
        var key = reference["key"]?.Text ?? "";
        if (configuration.GetValues(kind, ns, name) is not { } values)
        {
            return CreateUnknownVariable(evidence, $"{kind} '{name}' is not in the scanned files", isSecret: kind == "Secret");
        }

        var value = values.FirstOrDefault(v => v.Key == key);
        if (value is null)
        {
            return CreateUnknownVariable(evidence, $"{kind} '{name}' has no key '{key}'", isSecret: kind == "Secret");
        }

        return ToVariable(value, evidence);
    }

    private static ContainerVariable CreateUnknownVariable(Evidence evidence, string reason, bool isSecret = false) =>
        new(Text: null, isSecret, [evidence], reason);

    private static ContainerVariable ToVariable(ConfigurationValue value, Evidence evidence) =>
        new(value.Text, value.IsSecret, [evidence, value.Evidence], value.Text is null ? "the value is not a string" : null);

    /// <summary>
    /// Expands <c>$(NAME)</c> references. Unknown references are kept, and <c>$$(NAME)</c> is a literal <c>$(NAME)</c>.
    /// </summary>
    /// <returns>The expanded text, or null if it exceeds the length limit, and whether it contains a secret.</returns>
    public (string? Text, bool IsSecret) Expand(string text)
    {
        if (!text.Contains("$(", StringComparison.Ordinal))
        {
            return (text, false);
        }

        var result = new StringBuilder();
        var isSecret = false;
        var lastClose = text.LastIndexOf(')');
        for (var i = 0; i < text.Length && result.Length <= ComposedValueLimits.MaxLength; i++)
        {
            var startsReference = text[i] == '$' && i + 1 < lastClose && text[i + 1] == '(';
            if (text.AsSpan(i).StartsWith("$$", StringComparison.Ordinal))
            {
                result.Append('$');
                i++;
            }
            else if (startsReference)
            {
                var close = text.IndexOf(')', i);
                var name = text[(i + 2)..close];
                var variable = _variables.GetValueOrDefault(name);
                isSecret |= variable?.IsSecret ?? false;
                result.Append(variable?.Text ?? GetServiceVariable(name) ?? text[i..(close + 1)]);
                i = close;
            }
            else
            {
                result.Append(text[i]);
            }
        }

        return (result.Length <= ComposedValueLimits.MaxLength ? result.ToString() : null, isSecret);
    }

    // Kubernetes sets <SERVICE>_SERVICE_HOST and <SERVICE>_SERVICE_PORT for every Service in the namespace.
    private string? GetServiceVariable(string name)
    {
        const string HostSuffix = "_SERVICE_HOST";
        const string PortSuffix = "_SERVICE_PORT";
        var isHost = name.EndsWith(HostSuffix, StringComparison.Ordinal);
        if (!isHost && !name.EndsWith(PortSuffix, StringComparison.Ordinal))
        {
            return null;
        }

        var service = objects.Find("Service", ns, name[..^HostSuffix.Length].ToLowerInvariant().Replace('_', '-'));
        return isHost ? service?.Name : service?.Spec?["ports"]?.Items.FirstOrDefault()?["port"]?.Text;
    }

    private sealed record ContainerVariable(
        string? Text,
        bool IsSecret,
        ImmutableArray<Evidence> Evidence,
        string? UnknownReason,
        bool IsFromEnvFrom = false
    );
}
