using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Commands of scripts and pipelines that install a chart of the tree with files of the tree, all named without variables; or without files, into an environment or in a script that is called after deploying.</summary>
internal static partial class HelmCommands
{
    /// <summary>In the order in which Helm applies them, whatever that of the command.</summary>
    private static readonly string[] Assignments = ["--set-json", "--set", "--set-string", "--set-file", "--set-literal"];

    private static readonly string[] WithValue =
    [
        .. Assignments, "-f", "--values", "-n", "--namespace", "--version", "--timeout", "--history-max", "--description", "-l", "--labels", "-o", "--output", "--repo", "--username", "--password",
        "--ca-file", "--cert-file", "--key-file", "--keyring", "--kubeconfig", "--kube-context", "--kube-apiserver", "--kube-token", "--kube-ca-file", "--kube-as-user", "--kube-as-group",
    ];

    public static IEnumerable<(Deployment Deployment, SourcePosition At)> DeploymentsOf(FileSet files) =>
        from path in files.Paths
        let file = ScriptCommands.IsScript(RootedPath.FileName(path)) || ScriptCommands.IsPipeline(path) ? files.Open(path) : null
        where file?.Text.Contains("helm", StringComparison.OrdinalIgnoreCase) == true
        from command in CommandsIn(file).Concat(TasksIn(file))
        let deployment = OfArguments(command.Words, command.At, files)
        where deployment is not null
        select (deployment, command.At);

    /// <summary>A line that begins with an option goes on with the one before it, as in the folded texts of a pipeline.</summary>
    private static IEnumerable<(IEnumerable<string> Words, SourcePosition At)> CommandsIn(ManifestFile file)
    {
        var text = BreakBeforeOption().Replace(WithPlainVariables(file.Text), " \\\n");
        return from command in ScriptCommands.CommandsInFile(new(file.Path, text, () => text))
               where command.Text.StartsWith("helm ", StringComparison.Ordinal)
               select (CommandWords.Split(command.Text).Skip(1).TakeWhile(word => word is not (['#' or '>' or '&', ..] or ['2', '>', ..])), command.At);
    }

    /// <summary>The task <c>HelmDeploy</c> of Azure Pipelines, as the command that it runs.</summary>
    private static List<(IEnumerable<string> Words, SourcePosition At)> TasksIn(ManifestFile file)
    {
        var tasks = new List<(IEnumerable<string>, SourcePosition)>();
        foreach (var document in ScriptCommands.IsPipeline(file.Path) && file.Text.Contains("HelmDeploy@", StringComparison.Ordinal) ? file.Yaml.Documents : [])
        {
            Fields.VisitMaps(YamlConversion.Plain.ToValue(document), (_, step) =>
            {
                if (step["task"].Text?.StartsWith("HelmDeploy@", StringComparison.Ordinal) == true && step["enabled"].Data is not false)
                {
                    tasks.Add((ArgumentsOf(step["inputs"].Copy(input => WithPlainVariables(input.Text ?? ""))), step.At!));
                }
            });
        }

        return tasks;
    }

    private static string[] ArgumentsOf(Value inputs)
    {
        return
        [
            inputs["command"].Text ?? "", inputs["releaseName"].Text ?? "$", inputs["chartPath"].Or(inputs["chartName"]).Text ?? "$",
            .. Option("-n", "namespace"), .. Option("-f", "valueFile"), .. Option("--set", "overrideValues"), .. CommandWords.Split((inputs["arguments"].Text ?? "").ReplaceLineEndings(" ")),
        ];

        IEnumerable<string> Option(string option, string input) =>
            (inputs[input].Text ?? "").Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).SelectMany(line => new[] { option, line });
    }

    /// <summary>What a pipeline or a shell fills in holds spaces and brackets, which would end the word or the command.</summary>
    private static string WithPlainVariables(string text) => Expression().Replace(text, "$$VARIABLE");

    private static Deployment? OfArguments(IEnumerable<string> arguments, SourcePosition at, FileSet files)
    {
        string[] words = [.. arguments.SelectMany(word => word.Split('=', 2) is [var option, _] pair && WithValue.Contains(option) ? pair : [word])];
        var given = words.Prepend("").Zip(words, (before, word) => (Option: WithValue.Contains(before) ? before : "", Word: word)).Where(w => !w.Word.StartsWith('-')).ToList();
        var named = Given("-f", "--values").SelectMany(list => list.Split(',')).Select(word => (Word: word, Path: Meant(word, files.Contains))).ToList();

        // A pipeline often writes the file of its secrets itself.
        var lacksSecrets = named.RemoveAll(file => file.Path is null && file.Word.Contains("secret", StringComparison.OrdinalIgnoreCase)) > 0;
        var values = named.ConvertAll(file => file.Path);
        if (Given("") is not ["install" or "upgrade", var name, var chart] || Meant(chart, path => Chart.IsAt(path, files)) is not { } folder
            || (values.Count == 0 && !IsForAnEnvironment(name)) || values.Contains(null)
            || words.Any(w => w.Split('=')[0] is "--dry-run" or "--reuse-values") || Given(Assignments).Exists(word => word.StartsWith('$')))
        {
            return null;
        }

        var ns = Given("-n", "--namespace").FindLast(word => !word.Contains('$'));
        return Deployment.OfChart(folder, new(chart, at), rendering =>
        {
            rendering.Gaps.AddRange(lacksSecrets ? [new Gap(at, "Helm: the file of secrets that is named here is not in the scanned files.")] : []);
            return new(name.Contains('$') ? new Chart(folder, rendering).Name.ToLowerInvariant() : name, ns, WithAssigned(rendering.ValuesIn("", values.Select(v => (Value)v))));
        }) with { Hints = [.. Enumerable.Reverse(values), name, ns] };

        List<string> Given(params string[] options) => [.. given.Where(g => options.Contains(g.Option)).Select(g => g.Word)];

        bool IsForAnEnvironment(string release) => EnvironmentNames.NameIn(string.Join('/', [at.Path, release, .. Given("-n", "--namespace")]), "Production") is not null
            || (Given(Assignments).Count > 0 && RootedPath.FileName(at.Path).Contains("deploy", StringComparison.OrdinalIgnoreCase));

        string? Meant(string path, Func<string, bool> exists) =>
            new[] { RootedPath.Folder(at.Path), "" }.Select(start => RootedPath.Resolve(start, path.Replace('\\', '/'))).OfType<string>().FirstOrDefault(exists);

        // What has no position yet comes from the command.
        Value WithAssigned(Value all)
        {
            all = Assignments.SelectMany(option => Given(option), (option, word) => (option, word)).Aggregate(all, (sum, next) => Assign(sum, next.option, next.word));
            return all.Copy(value => value.At is not null ? value
                : value.Text?.Contains('$') == true ? new(Doubt.StandIn, at) { Unknown = new("a script fills it in") } : value with { At = at });
        }
    }

    private static Value Assign(Value values, string option, string word)
    {
        switch (option, word.Split('=', 2))
        {
            case ("--set-json", _) when word.StartsWith('{'):
                return HelmValues.Overlay(values, Json(word));
            case ("--set-json", _):
                Array.ForEach(BetweenAssignments().Split(word), one => HelmValues.Set(values, one.Split('=')[0], Json(one.Split('=', 2)[^1])));
                break;
            case ("--set-file", _):
                Array.ForEach(word.Split(','), one => HelmValues.Set(values, one.Split('=')[0], Doubt.StandIn));
                break;
            case ("--set-literal", [var path, var text]):
                HelmValues.Set(values, path, text, asText: true);
                break;
            default:
                HelmValues.SetAll(values, word, asText: option != "--set");
                break;
        }

        return values;

        static Value Json(string text) => YamlConversion.Parse(text.Replace("\\\"", "\"", StringComparison.Ordinal), isHelm: true).FirstOrDefault(Value.Null);
    }

    [GeneratedRegex(@"\$\{\{[^{}\n]*\}\}|\$\((?!helm )[^()\n]*\)")]
    private static partial Regex Expression();

    [GeneratedRegex(@"(?<=[^\\`^\s])[ \t\r]*\n(?=[ \t]+(--\w|-[fn] ))")]
    private static partial Regex BreakBeforeOption();

    [GeneratedRegex(@",(?=[\w.\[\]-]+=)")]
    private static partial Regex BetweenAssignments();
}
