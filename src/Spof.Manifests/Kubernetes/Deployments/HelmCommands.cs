using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Commands of scripts and pipelines that install a chart of the tree with files of the tree, all named without variables; or without files, into an environment.</summary>
internal static class HelmCommands
{
    private static readonly string[] WithValue =
        ["-f", "--values", "-n", "--namespace", "--set", "--set-string", "--set-file", "--set-json", "--version", "--timeout", "--kube-context", "--kubeconfig", "--history-max"];

    public static IEnumerable<(Deployment Deployment, SourcePosition At)> DeploymentsOf(FileSet files) =>
        from path in files.Paths
        where (ScriptCommands.IsScript(RootedPath.FileName(path)) || ScriptCommands.IsPipeline(path)) && files.Open(path)?.Text.Contains("helm ", StringComparison.Ordinal) == true
        from command in ScriptCommands.CommandsInFile(files.Open(path)!)
        let deployment = CommandWords.Split(command.Text.Replace('\\', '/')) is ["helm", "install" or "upgrade", .. var words] ? OfArguments(words, command.At, files) : null
        where deployment is not null
        select (deployment, command.At);

    private static Deployment? OfArguments(IEnumerable<string> arguments, SourcePosition at, FileSet files)
    {
        string[] words = [.. arguments.SelectMany(word => word.Split('=', 2) is [var option, _] pair && WithValue.Contains(option) ? pair : [word])];
        var given = words.Prepend("").Zip(words, (before, word) => (Option: WithValue.Contains(before) ? before : "", Word: word)).Where(w => !w.Word.StartsWith('-')).ToList();
        var values = Given("-f", "--values").ConvertAll(path => Meant(path, files.Contains));
        if (Given("") is not [var name, var chart] || Meant(chart, path => Chart.IsAt(path, files)) is not { } folder || name.Contains('$')
            || (values.Count == 0 && EnvironmentNames.NameIn(string.Join('/', [at.Path, name, .. Given("-n", "--namespace")]), "Production") is null) || values.Contains(null) || words.Any(w => w is "--dry-run" or "--reuse-values"))
        {
            return null;
        }

        var ns = Given("-n", "--namespace").FindLast(word => !word.Contains('$'));
        return Deployment.OfChart(folder, new(chart, at), rendering => new(name, ns, HelmValues.Overlay(rendering.ValuesIn("", values.Select(v => (Value)v)), Assigned())))
            with { Hints = [.. Enumerable.Reverse(values), name, ns] };

        List<string> Given(params string[] options) => [.. given.Where(g => options.Contains(g.Option)).Select(g => g.Word)];

        string? Meant(string path, Func<string, bool> exists) => new[] { RootedPath.Folder(at.Path), "" }.Select(start => RootedPath.Resolve(start, path)).OfType<string>().FirstOrDefault(exists);

        Value Assigned()
        {
            Value set = new ValueMap();
            given.FindAll(g => g.Option is "--set" or "--set-string").ForEach(g => HelmValues.SetAll(set, g.Word, g.Option != "--set"));
            return set.Copy(value => value.Text?.Contains('$') == true ? new(Doubt.StandIn, at) { Unknown = new("a variable of a script sets it") } : value with { At = at });
        }
    }
}
