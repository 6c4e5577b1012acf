using System.Text.RegularExpressions;
using Spof.Manifests.Containers;

namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Finds the servers that the init containers of a workload wait for.</summary>
internal sealed partial class InitContainerReader(KubernetesObjectSet objects)
{
    private const int MaxScriptLength = 20_000;

    public IEnumerable<PlatformDependency> FindDependencies(ParsedWorkload workload) =>
        from container in workload.Containers
        where container.Declaration.IsInitContainer && container.View.Arguments.Count > 0
        from wait in WaitScript.FindWaits(GetScript(container.View))
        where !wait.Server.IsNameLookup || IsHeadlessService(wait.Server.Address.Host, container.View.Scope)
        select CreateDependency(wait, container);

    private PlatformDependency CreateDependency(ScriptWait wait, ParsedContainer container)
    {
        var (server, scope) = (wait.Server, container.View.Scope);
        var text = $"init container {container.Declaration.Name} waits for {server.Address.Host}";
        var evidence = new Evidence(EvidenceLayer.Manifest, container.View.Arguments[^1].At, text);
        var dependency = new PlatformDependency(PlatformMechanism.InitContainer, evidence) { FailsOpen = wait.GivesUp };
        return server.WorkloadKind is { } kind
            ? dependency with
            {
                ServerId = FindWorkload(kind, server, scope)?.Id,
            }
            : dependency with
            {
                Address = server.Address,
                Scope = scope,
            };
    }

    /// <summary>Manifests without a namespace may be applied to the one that the command names.</summary>
    private KubernetesObject? FindWorkload(string kind, AwaitedServer server, string scope) =>
        objects.Find(kind, server.Namespace ?? scope, server.Address.Host) ?? objects.Find(kind, "default", server.Address.Host);

    /// <summary>Only the name of a headless Service stops resolving while its pods are down.</summary>
    private bool IsHeadlessService(string host, string scope)
    {
        var labels = host.Split('.');
        var service = objects.Find("Service", labels.ElementAtOrDefault(1) ?? scope, labels[0]);
        return service?.Spec?["clusterIP"]?.Text == "None" && service.Spec["publishNotReadyAddresses"]?.BooleanValue != true;
    }

    /// <summary>Returns the command line as a shell script in which the known variables are replaced.</summary>
    private static string GetScript(ContainerView container)
    {
        var words = container.Arguments.Select(argument => argument.Text).ToList();
        var scriptOption = words.FindIndex(word => ShellScriptOptionRegex().IsMatch(word));
        string script;
        if (scriptOption > 0 && words[scriptOption - 1].EndsWith("sh", StringComparison.Ordinal) || scriptOption == 0)
        {
            script = words.ElementAtOrDefault(scriptOption + 1) ?? "";
            script = words[scriptOption].Contains('e') ? "set -e\n" + script : script;
        }
        else
        {
            // The entry point of a tool's own image is that tool.
            var startsWithTool = WaitCommands.IsKnownProgram(words[0]);
            script = string.Join(' ', startsWithTool ? words : words.Prepend(container.ImageName));
        }

        return script.Length > MaxScriptLength ? "" : VariableRegex().Replace(script, ExpandVariable);

        string ExpandVariable(Match match) =>
            container.GetVariableValue(match.Groups["name"].Value) is { } value && AddressRegex().IsMatch(value)
                ? value
                : "$unknown";
    }

    [GeneratedRegex("^-[eux]*c[eux]*$")]
    private static partial Regex ShellScriptOptionRegex();

    [GeneratedRegex(@"\$(?:\((?<name>\w+)\)|\{(?<name>\w+)(?::-[\w.-]*)?\}|(?<name>\w+))")]
    private static partial Regex VariableRegex();

    /// <summary>Matches a value that cannot change how a script is split into words.</summary>
    [GeneratedRegex(@"^[\w.:/@-]{1,200}$")]
    private static partial Regex AddressRegex();
}
