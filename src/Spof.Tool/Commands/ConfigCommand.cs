using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.Json.Nodes;
using Spof.Manifests.Yaml;
using Spof.Tool.Output;
using Spof.Tool.Settings;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof config</c>, which shows the effective settings of a scan and their origins.</summary>
internal static class ConfigCommand
{
    private static readonly (string Key, string Value)[] DefaultSettings =
    [
        ("inputs.environment", "Production"),
        ("gate.failOn", "error"),
        ("gate.coverage", $"{Assessment.DefaultMinimumCoverage}"),
        ("gate.budget", "false"),
    ];

    public static Command Create(TextWriter stdout)
    {
        var (options, failOn) = (new ScanOptions(), ScanCommand.CreateFailOnOption());
        var baselines = new BaselineOptions(options);
        var origin = new Option<bool>("--origin")
        {
            Description = "Also show the line, variable or option that each setting comes from.",
        };
        var show = new Command("show", "Validate spof.yml and list the effective settings") { origin, failOn };
        Array.ForEach(baselines.All, show.Options.Add);
        options.AddTo(show);
        show.SetAction(parsed =>
        {
            var request = options.CreateRequest(parsed);
            var file = parsed.GetValue(options.NoConfigOption)
                ? null
                : SettingsFile.Locate(parsed.GetValue(options.ConfigOption), request.Folder, request.Root);
            var fromOptions =
                from option in show.Options
                let result = parsed.GetResult(option)
                where option != origin && option.Name != PathOptions.OptionName && !options.Output.All.Contains(option)
                where result is { Implicit: false }
                let value = FormatOptionValue(result)
                select (Key: GetSettingKey(option), Value: value, Origin: GetOptionOrigin(option, value));
            var settingsDocument = file is null
                ? null
                : YamlValues.ParseSingleDocument(RepositoryFile.GetDisplayPath(file), SettingsFile.Read(file, request.Root));
            var fromFile = FlattenYaml(settingsDocument, key: "");
            var rows = fromOptions
                .Concat(fromFile)
                .Concat(DefaultSettings.Select(d => (d.Key, d.Value, Origin: "default")))
                .DistinctBy(row => row.Key);
            if (options.Output.IsJson(parsed))
            {
                var settings = rows.ToJsonArray(row => new JsonObject
                {
                    ["key"] = row.Key,
                    ["value"] = row.Value,
                    ["origin"] = row.Origin,
                });
                JsonReports.Write(stdout, new() { ["settings"] = settings });
                return;
            }

            foreach (var (key, value, from) in rows)
            {
                var line = SafeText.MakeSafe($"{key}: {value}");
                stdout.WriteLine(parsed.GetValue(origin) ? $"{line, -60}  {from}" : line);
            }
        });

        var schema = new Command("schema", "Print the JSON Schema of spof.yml");
        schema.SetAction(_ => stdout.Write(Templates.Read("spof.schema.json")));
        return new("config", "Show the effective settings or the schema of spof.yml") { show, schema };
    }

    private static string FormatOptionValue(OptionResult result) =>
        result.Tokens.Count == 0
            ? "true"
            : string.Join(", ", result.Tokens.Select(token => ScanOptions.MaskSecrets(token.Value)));

    /// <summary>Returns the name of the environment variable that supplied an option's value, or "command line".</summary>
    private static string GetOptionOrigin(Option option, string value)
    {
        var variable = EnvironmentOptions.GetVariableName(option);
        var isFromVariable =
            Environment.GetEnvironmentVariable(variable) is { } variableValue
            && (ScanOptions.MaskSecrets(variableValue) == value || option is Option<bool>);
        return isFromVariable ? variable : "command line";
    }

    /// <summary>Returns the <c>spof.yml</c> key that an option overrides, or the option's name if there is none.</summary>
    private static string GetSettingKey(Option option) =>
        option.Name switch
        {
            "--environment" => "inputs.environment",
            "--fail-on" => "gate.failOn",
            "--since" => "gate.baseline",
            var other => other,
        };

    private static IEnumerable<(string Key, string Value, string Origin)> FlattenYaml(YamlNode? node, string key) =>
        node switch
        {
            YamlMapping => node.Entries.SelectMany(entry =>
                FlattenYaml(entry.Value, key.Length == 0 ? entry.Key : $"{key}.{entry.Key}")
            ),
            YamlSequence => node.Items.SelectMany((item, i) => FlattenYaml(item, $"{key}[{i}]")),
            { IsNull: false, Text: { } text } => [(key, ScanOptions.MaskSecrets(text), $"{node.At}")],
            _ => [],
        };
}
