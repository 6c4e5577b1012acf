using System.Text;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads a container's environment variables from <c>envFrom</c> and then <c>env</c>. Later entries override earlier ones, and
/// <c>$(NAME)</c> is expanded as the kubelet expands it.
/// </summary>
internal sealed class EnvironmentReader(ConfigurationValues configuration, ObjectSet objects, string ns)
{
    private readonly OrderedDictionary<string, Variable> _variables = new(StringComparer.Ordinal);
    private readonly List<Unknown> _unknowns = [];

    /// <summary>Returns the container's variables as settings, and an unknown for each missing <c>envFrom</c> source.</summary>
    public (ImmutableArray<Setting> Settings, IReadOnlyList<Unknown> Unknowns) Read(YamlNode container)
    {
        foreach (var source in container["envFrom"]?.Items ?? [])
        {
            ReadSource(source);
        }

        foreach (var entry in container["env"]?.Items ?? [])
        {
            if (entry["name"]?.Text is { } name)
            {
                _variables[name] = VariableOf(name, entry);
            }
        }

        return ([.. _variables.Select(v => ToSetting(v.Key, v.Value))], _unknowns);
    }

    /// <summary>Returns the value of a variable, or null if it is unset, unknown or secret.</summary>
    public string? PlainValue(string name) => _variables.TryGetValue(name, out var found) && !found.IsSecret ? found.Text : null;

    /// <summary>Returns a variable for proxy and cluster detection, or null if it is not set. Secrets appear as unknown.</summary>
    public EnvFiles.Variable? Find(string name)
    {
        if (!_variables.TryGetValue(name, out var found))
        {
            return null;
        }

        return found is { IsSecret: false, Text: { } text }
            ? new EnvFiles.Variable(name, text, null, found.Evidence[0])
            : new EnvFiles.Variable(name, $"${{{name}}}", $"the value of {name} is not in the scanned files", found.Evidence[0]);
    }

    private static Setting ToSetting(string name, Variable variable)
    {
        var setting = variable.Text is { } text
            ? SettingFactory.Create(name, text, variable.Evidence, variable.IsSecret)
            : SettingFactory.Missing(name, variable.Reason ?? "the value is unknown", variable.Evidence);
        return setting with { IsFromList = variable.IsFromList };
    }

    private void ReadSource(YamlNode source)
    {
        var prefix = source["prefix"]?.Text ?? "";
        foreach (var (field, kind) in ((string, string)[])[("configMapRef", "ConfigMap"), ("secretRef", "Secret")])
        {
            if (source[field]?["name"] is not { Text: { } name } at)
            {
                continue;
            }

            if (configuration.ValuesOfObject(kind, ns, name) is not { } values)
            {
                if (source[field]!["optional"]?.Boolean != true)
                {
                    _unknowns.Add(new Unknown(Unknown.Environment, $"{kind} '{name}' is not in the scanned files", at.At));
                }

                continue;
            }

            var here = new Evidence(EvidenceLayer.Manifest, at.At, $"envFrom {kind} {name}");
            foreach (var value in values)
            {
                _variables[prefix + value.Key] = ToVariable(value, here) with { IsFromList = true };
            }
        }
    }

    private Variable VariableOf(string name, YamlNode entry)
    {
        var here = new Evidence(
            EvidenceLayer.Manifest,
            entry["name"]!.At with
            {
                ValueAt = entry["value"]?.At.ValueAt,
            },
            $"env {name}"
        );
        if (entry["valueFrom"] is not { } from)
        {
            if (entry["value"] is Values.EvaluatedScalar { Unknown: { } doubt, Value: "" })
            {
                return new Variable(null, false, [here], doubt.Reason);
            }

            var (text, isSecret) = Expand((entry["value"] as YamlScalar)?.Text ?? "");
            return new Variable(text, isSecret, [here], text is null ? ComposedValue.TooLong : null);
        }

        if (from["configMapKeyRef"] is { } configMap)
        {
            return FromObject("ConfigMap", configMap, here);
        }

        if (from["secretKeyRef"] is { } secret)
        {
            return FromObject("Secret", secret, here);
        }

        return from.Find("fieldRef", "fieldPath")?.Text switch
        {
            "metadata.namespace" => new Variable(ns, false, [here], null),
            { } field => new Variable(null, false, [here], $"the value is the pod's {field}, which is known only at run time"),
            null => new Variable(null, false, [here], "the value is known only at run time"),
        };
    }

    private Variable FromObject(string kind, YamlNode reference, Evidence here)
    {
        var name = reference["name"]?.Text ?? "";
        var key = reference["key"]?.Text ?? "";
        if (configuration.ValuesOfObject(kind, ns, name) is not { } values)
        {
            return new Variable(null, kind == "Secret", [here], $"{kind} '{name}' is not in the scanned files");
        }

        var value = values.FirstOrDefault(v => v.Key == key);
        if (value is null)
        {
            return new Variable(null, kind == "Secret", [here], $"{kind} '{name}' has no key '{key}'");
        }

        return ToVariable(value, here);
    }

    private static Variable ToVariable(ConfigurationValue value, Evidence here) =>
        new(value.Text, value.IsSecret, [here, value.Evidence], value.Text is null ? "the value is not a string" : null);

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
        for (var i = 0; i < text.Length && result.Length <= ComposedValue.MaxLength; i++)
        {
            var close = text[i] == '$' && i + 1 < lastClose && text[i + 1] == '(' ? text.IndexOf(')', i) : -1;
            if (text.AsSpan(i).StartsWith("$$", StringComparison.Ordinal))
            {
                result.Append('$');
                i++;
            }
            else if (close > 0)
            {
                var name = text[(i + 2)..close];
                var known = _variables.GetValueOrDefault(name);
                isSecret |= known?.IsSecret ?? false;
                result.Append(known?.Text ?? ServiceVariable(name) ?? text[i..(close + 1)]);
                i = close;
            }
            else
            {
                result.Append(text[i]);
            }
        }

        return (result.Length <= ComposedValue.MaxLength ? result.ToString() : null, isSecret);
    }

    // Kubernetes sets <SERVICE>_SERVICE_HOST and <SERVICE>_SERVICE_PORT for every Service in the namespace.
    private string? ServiceVariable(string name)
    {
        const string Host = "_SERVICE_HOST";
        const string Port = "_SERVICE_PORT";
        var isHost = name.EndsWith(Host, StringComparison.Ordinal);
        if (!isHost && !name.EndsWith(Port, StringComparison.Ordinal))
        {
            return null;
        }

        var service = objects.Find("Service", ns, name[..^Host.Length].ToLowerInvariant().Replace('_', '-'));
        return isHost ? service?.Name : service?.Spec?["ports"]?.Items.FirstOrDefault()?["port"]?.Text;
    }

    private sealed record Variable(
        string? Text,
        bool IsSecret,
        ImmutableArray<Evidence> Evidence,
        string? Reason,
        bool IsFromList = false
    );
}
