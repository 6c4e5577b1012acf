using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Compose;

/// <summary>Represents a container's environment, merged from the image, env files and the service. Later values win.</summary>
internal sealed class ComposeEnvironment
{
    private readonly List<string> _order = [];
    private readonly Dictionary<string, EnvironmentEntry> _entries = new(StringComparer.Ordinal);
    private readonly List<SharedPart> _files = [];

    /// <summary>The env files that were read.</summary>
    public IReadOnlyList<SharedPart> Files => _files;

    public EnvironmentEntry? this[string name] => _entries.GetValueOrDefault(name);

    public Variable? Find(string name) =>
        this[name] is { } entry ? new Variable(name, entry.Value.Text, entry.Value.UnknownReason, entry.At[0]) : null;

    public ImmutableArray<Setting> ToSettings() =>
        [.. _order.Select(n => ToSetting(n, _entries[n]) with { IsFromList = _entries[n].IsFromList })];

    public static ComposeEnvironment Read(YamlNode service, ComposeImageBuild build, ComposeContext context)
    {
        var environment = new ComposeEnvironment();
        foreach (var variable in build.Lineage.Reverse().SelectMany(s => s.Environment))
        {
            environment.Set(variable.Name, new InterpolatedText(variable.Text, variable.UnknownReason, []), [variable.At]);
        }

        foreach (var file in ComposeContext.Many(service["env_file"]))
        {
            environment.AddFile(file, context);
        }

        if (service["environment"] is { } own)
        {
            foreach (var (name, at, value) in ComposeMerge.KeyedList(own).Entries)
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
            context.Gap(at, "an environment entry is neither a name nor NAME=value", GapKind.Error);
            return;
        }

        var evidence = ComposeContext.At(at, name);
        if (!value.IsNull)
        {
            var expanded = context.Expand(value);
            Set(name, expanded, [evidence, .. expanded.Hops]);
        }
        else if (context.Variable(name, at) is { } outer)
        {
            Set(name, new InterpolatedText(outer.Text, outer.UnknownReason, [outer.At]), [evidence, outer.At]);
        }
        else
        {
            var reason = $"'{name}' comes from the shell that starts the project";
            Set(name, new InterpolatedText("", reason, []), [evidence]);
        }
    }

    private void AddFile(YamlNode node, ComposeContext context)
    {
        var pathNode = node["path"] ?? node;
        var written = context.Expand(pathNode);
        if (!written.IsKnown)
        {
            context.Gap(node.At, $"env file is unknown: {written.UnknownReason}");
            return;
        }

        if (ComposeContext.Path(pathNode, written.Text) is not { } path)
        {
            context.Gap(node.At, "env file is outside the scanned folder");
            return;
        }

        if (context.Reading.Files.Open(path) is not { } file)
        {
            if (node["required"]?.Boolean != false)
            {
                context.GapOnce(node.At, $"env file '{path}' is not in the scanned folder; its variables are unknown");
            }

            return;
        }

        context.Reading.AddInput(path, "env");
        var read = EnvFileReader.Read(
            path,
            file.Text,
            name => context.Variable(name, node.At),
            isRaw: node["format"]?.Text == "raw"
        );
        context.Reading.AddGaps(read.Gaps);
        var use = ComposeContext.At(node.At, $"env_file: {path}");
        _files.Add(new SharedPart(SharedPartKind.Configuration, "file:" + path, path, use));
        foreach (var variable in read.Variables)
        {
            Set(
                variable.Name,
                new InterpolatedText(variable.Text, variable.UnknownReason, []),
                [use, variable.At],
                isFromList: true
            );
        }
    }

    private void Set(string name, InterpolatedText value, ImmutableArray<Evidence> at, bool isFromList = false)
    {
        if (!_entries.ContainsKey(name))
        {
            _order.Add(name);
        }

        _entries[name] = new EnvironmentEntry(value, at, isFromList);
    }

    private static Setting ToSetting(string name, EnvironmentEntry entry)
    {
        if (entry.Value.IsKnown)
        {
            return SettingFactory.Create(name, entry.Value.Text, entry.At);
        }

        // The host in "Server=db;Password=${PW}" is known even though part of the value is not.
        var partial = SettingFactory.Create(name, entry.Value.Text, entry.At);
        var areHostsKnown =
            !partial.Endpoints.IsEmpty && partial.Endpoints.All(e => e.Host.AsSpan().IndexOfAny('$', '{', '}') < 0);
        return areHostsKnown ? partial with { Plain = null } : SettingFactory.Missing(name, entry.Value.UnknownReason!, entry.At);
    }
}

/// <summary>Represents the value of one environment variable of a Compose service.</summary>
/// <param name="Value">The unredacted value.</param>
/// <param name="At">The locations of the value, starting with the point of use. The evidence contains names only.</param>
/// <param name="IsFromList">Whether the variable comes from an env file.</param>
internal sealed record EnvironmentEntry(InterpolatedText Value, ImmutableArray<Evidence> At, bool IsFromList);
