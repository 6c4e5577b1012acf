using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Compose;

/// <summary>Represents a container's environment, merged from the image, env files and the service. Later values win.</summary>
internal sealed class ComposeEnvironment
{
    private readonly List<string> _namesInOrder = [];
    private readonly Dictionary<string, EnvironmentEntry> _entries = new(StringComparer.Ordinal);
    private readonly List<SharedWorkloadResource> _files = [];

    /// <summary>The env files that were read.</summary>
    public IReadOnlyList<SharedWorkloadResource> Files => _files;

    /// <summary>The unredacted variables whose values the files determine.</summary>
    public IEnumerable<(string Name, string Value)> KnownValues =>
        _namesInOrder.Where(name => _entries[name].Value.IsKnown).Select(name => (name, _entries[name].Value.Text));

    public EnvironmentEntry? this[string name] => _entries.GetValueOrDefault(name);

    public EnvVariable? Find(string name) =>
        this[name] is { } entry ? new EnvVariable(name, entry.Value.Text, entry.Value.UnknownReason, entry.Evidence[0]) : null;

    public ImmutableArray<Setting> ToSettings() =>
        [.. _namesInOrder.Select(n => ToSetting(n, _entries[n]) with { IsBulkImported = _entries[n].IsFromEnvFile })];

    public static ComposeEnvironment Read(YamlNode service, ComposeImageBuild build, ComposeContext context)
    {
        var environment = new ComposeEnvironment();
        foreach (var variable in build.StageAndAncestors.Reverse().SelectMany(s => s.Environment))
        {
            environment.Set(variable.Name, new InterpolatedText(variable.Text, variable.UnknownReason, []), [variable.At]);
        }

        foreach (var file in ComposeContext.GetItemsOrSelf(service["env_file"]))
        {
            environment.AddEnvFile(file, context);
        }

        if (service["environment"] is { } serviceEnvironment)
        {
            foreach (var (name, at, value) in ComposeMerger.NormalizeKeyValueList(serviceEnvironment).Entries)
            {
                environment.AddVariable(name, at, value, context);
            }
        }

        return environment;
    }

    private void AddVariable(string name, SourcePosition at, YamlNode value, ComposeContext context)
    {
        if (name.AsSpan().IndexOfAny(" \t\n") >= 0)
        {
            context.ReportGap(at, "an environment entry is neither a name nor NAME=value", GapKind.Error);
            return;
        }

        var evidence = ComposeContext.CreateEvidence(at, name);
        if (!value.IsNull)
        {
            var expanded = context.Expand(value);
            Set(name, expanded, [evidence, .. expanded.VariableDefinitions]);
        }
        else if (context.FindVariable(name, at) is { } projectVariable)
        {
            Set(
                name,
                new InterpolatedText(projectVariable.Text, projectVariable.UnknownReason, [projectVariable.At]),
                [evidence, projectVariable.At]
            );
        }
        else
        {
            var reason = $"'{name}' comes from the shell that starts the project";
            Set(name, new InterpolatedText("", reason, []), [evidence]);
        }
    }

    private void AddEnvFile(YamlNode node, ComposeContext context)
    {
        var pathNode = node["path"] ?? node;
        var expandedPath = context.Expand(pathNode);
        if (!expandedPath.IsKnown)
        {
            context.ReportGap(node.At, $"env file is unknown: {expandedPath.UnknownReason}");
            return;
        }

        if (context.ResolvePath(pathNode, expandedPath.Text) is not { } path)
        {
            context.ReportGap(node.At, "env file is outside the scanned folder");
            return;
        }

        if (context.ScanContext.Files.Open(path) is not { } file)
        {
            if (node["required"]?.BooleanValue != false)
            {
                context.ReportGapOnce(node.At, $"env file '{path}' is not in the scanned folder; its variables are unknown");
            }

            return;
        }

        context.ScanContext.AddInput(path, "env");
        var envFile = EnvFileReader.Read(
            path,
            file.Text,
            name => context.FindVariable(name, node.At),
            isRaw: node["format"]?.Text == "raw"
        );
        context.ScanContext.AddGaps(envFile.Gaps);
        var envFileEvidence = ComposeContext.CreateEvidence(node.At, $"env_file: {path}");
        _files.Add(new SharedWorkloadResource(SharedResourceKind.Configuration, "file:" + path, path, envFileEvidence));
        foreach (var variable in envFile.Variables)
        {
            Set(
                variable.Name,
                new InterpolatedText(variable.Text, variable.UnknownReason, []),
                [envFileEvidence, variable.At],
                isFromEnvFile: true
            );
        }
    }

    private void Set(string name, InterpolatedText value, ImmutableArray<Evidence> evidence, bool isFromEnvFile = false)
    {
        if (!_entries.ContainsKey(name))
        {
            _namesInOrder.Add(name);
        }

        _entries[name] = new EnvironmentEntry(value, evidence, isFromEnvFile);
    }

    private static Setting ToSetting(string name, EnvironmentEntry entry)
    {
        if (entry.Value.IsKnown)
        {
            return SettingFactory.Create(name, entry.Value.Text, entry.Evidence);
        }

        // The host in "Server=db;Password=${PW}" is known even though part of the value is not.
        var partial = SettingFactory.Create(name, entry.Value.Text, entry.Evidence);
        var areHostsKnown =
            !partial.Endpoints.IsEmpty && partial.Endpoints.All(e => e.Host.AsSpan().IndexOfAny('$', '{', '}') < 0);
        return areHostsKnown
            ? partial with
            {
                NonSecretValue = null,
            }
            : SettingFactory.CreateUnknown(name, entry.Value.UnknownReason!, entry.Evidence);
    }
}

/// <summary>Represents the value of one environment variable of a Compose service.</summary>
/// <param name="Value">The unredacted value.</param>
/// <param name="Evidence">The locations of the value, starting with the point of use. The evidence contains names only.</param>
/// <param name="IsFromEnvFile">Whether the variable comes from an env file.</param>
internal sealed record EnvironmentEntry(InterpolatedText Value, ImmutableArray<Evidence> Evidence, bool IsFromEnvFile);
