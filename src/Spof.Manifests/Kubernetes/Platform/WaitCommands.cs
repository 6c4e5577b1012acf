using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>A server that a command contacts.</summary>
internal sealed record AwaitedServer(EndpointAddress Address)
{
    /// <summary>True if the command only resolves the host name.</summary>
    public bool IsNameLookup { get; init; }

    /// <summary>The Kubernetes kind if the host is the name of a workload; otherwise null.</summary>
    public string? WorkloadKind { get; init; }

    /// <summary>The namespace of that workload; null if the command names none, or uses a variable.</summary>
    public string? Namespace { get; init; }
}

/// <summary>Recognizes the commands with which scripts commonly test whether a server is up.</summary>
internal static partial class WaitCommands
{
    private static readonly string[] Prefixes = ["!", "exec", "time", "timeout", "sh", "bash"];

    private static readonly Dictionary<string, Func<string[], IEnumerable<AwaitedServer?>>> ReadersByProgram = new(
        StringComparer.Ordinal
    )
    {
        ["nc"] = ReadHostAndPort,
        ["ncat"] = ReadHostAndPort,
        ["netcat"] = ReadHostAndPort,
        ["curl"] = ReadAddresses,
        ["wget"] = ReadAddresses,
        ["dockerize"] = ReadAddresses,
        ["wait4x"] = ReadAddresses,
        ["grpc_health_probe"] = ReadAddresses,
        ["wait-for"] = ReadWaitForArguments,
        ["wait-for-it"] = ReadWaitForItArguments,
        ["pg_isready"] = ReadHostOption,
        ["psql"] = ReadHostOption,
        ["mysql"] = ReadHostOption,
        ["mysqladmin"] = ReadHostOption,
        ["mariadb-admin"] = ReadHostOption,
        ["redis-cli"] = ReadHostOption,
        ["valkey-cli"] = ReadHostOption,
        ["mongo"] = ReadHostOption,
        ["mongosh"] = ReadHostOption,
        ["sqlcmd"] = arguments => [Parse(FindOption(arguments, "-S")?.Replace("tcp:", "").Replace(',', ':'))],
        ["nslookup"] = ReadNameLookup,
        ["getent"] = arguments => ReadNameLookup([.. arguments.Skip(1)]),
        ["kubectl"] = ReadKubectlWait,
        ["k8s-wait-for"] = arguments => arguments is ["service", var name, ..] ? [Parse(name)] : [],
    };

    public static bool IsKnownProgram(string word) =>
        Prefixes.Contains(word) || ReadersByProgram.ContainsKey(GetProgramName(word));

    /// <summary>Returns the servers that a command contacts. The words have no quotes.</summary>
    public static IEnumerable<AwaitedServer> FindServers(string[] words)
    {
        var socketFiles = words.Select(word => SocketFileRegex().Match(word)).Where(match => match.Success);
        var servers = socketFiles.Select(match => Parse($"{match.Groups["host"].Value}:{match.Groups["port"].Value}"));
        if (
            words.SkipWhile(IsPrefix).ToArray() is [var program, .. var arguments]
            && ReadersByProgram.TryGetValue(GetProgramName(program), out var read)
        )
        {
            servers = servers.Concat(read(arguments));
        }

        return servers.OfType<AwaitedServer>();
    }

    /// <summary>Returns true for a word before the program: a wrapper, its option or duration, or a variable assignment.</summary>
    private static bool IsPrefix(string word) =>
        Prefixes.Contains(word) || word is ['-' or (>= '0' and <= '9'), ..] || word.Contains('=');

    private static string GetProgramName(string word) => RepositoryPath.GetFileName(word).Replace(".sh", "");

    private static IEnumerable<AwaitedServer?> ReadHostAndPort(string[] arguments) =>
        arguments
            .Zip(arguments.Skip(1))
            .Where(pair => pair.First is [not '-', ..] && !pair.First.All(char.IsAsciiDigit) && IsPort(pair.Second))
            .Take(1)
            .Select(pair => Parse($"{pair.First}:{pair.Second}"));

    private static bool IsPort(string word) => word is ['$', ..] || ushort.TryParse(word, out _);

    /// <summary>Reads the arguments that are URLs or have the form <c>host:port</c>, except for credentials and headers.</summary>
    private static IEnumerable<AwaitedServer?> ReadAddresses(string[] arguments) =>
        arguments
            .Where((_, i) => i == 0 || arguments[i - 1] is not ("-u" or "--user" or "-H" or "--header" or "-d" or "--data"))
            .Select(argument => argument.Replace("-addr=", ""))
            .Where(argument => AddressRegex().IsMatch(argument))
            .Select(Parse);

    /// <summary>Without the strict option, wait-for-it runs the command after <c>--</c> even if the server never answers.</summary>
    private static IEnumerable<AwaitedServer?> ReadWaitForItArguments(string[] arguments) =>
        arguments.Contains("--") && !arguments.Any(argument => argument is "-s" or "--strict")
            ? []
            : ReadWaitForArguments(arguments);

    /// <summary>The script of eficode/wait-for exits with an error after its timeout, also if a command follows.</summary>
    private static IEnumerable<AwaitedServer?> ReadWaitForArguments(string[] arguments)
    {
        string[] ownArguments = [.. arguments.TakeWhile(argument => argument != "--")];
        return ReadHostOption(ownArguments).Concat(ReadAddresses(ownArguments));
    }

    private static IEnumerable<AwaitedServer?> ReadHostOption(string[] arguments)
    {
        var host = FindOption(arguments, "-h") ?? FindOption(arguments, "--host");
        return [Parse(host ?? Array.Find(arguments, argument => argument.Contains("://", StringComparison.Ordinal)))];
    }

    private static IEnumerable<AwaitedServer?> ReadNameLookup(string[] arguments) =>
        Parse(Array.Find(arguments, argument => !argument.StartsWith('-'))) is { } server
            ? [server with { IsNameLookup = true }]
            : [];

    private static IEnumerable<AwaitedServer?> ReadKubectlWait(string[] arguments)
    {
        if (!arguments.Any(argument => argument is "wait" or "status") || FindOption(arguments, "--for") == "delete")
        {
            return [];
        }

        var ns = FindOption(arguments, "-n") ?? FindOption(arguments, "--namespace");
        var knownNamespace = ns?.Contains('$') == false ? ns : null;
        return arguments.Select(argument =>
            argument.Split('/') switch
            {
                ["deploy" or "deployment" or "deployments", var name] => new AwaitedServer(new(name))
                {
                    WorkloadKind = "Deployment",
                    Namespace = knownNamespace,
                },
                ["sts" or "statefulset" or "statefulsets", var name] => new AwaitedServer(new(name))
                {
                    WorkloadKind = "StatefulSet",
                    Namespace = knownNamespace,
                },
                _ => null,
            }
        );
    }

    /// <summary>Returns the value of <c>-h value</c>, <c>-hvalue</c> or <c>--host=value</c>, or null.</summary>
    private static string? FindOption(string[] arguments, string option)
    {
        var index = Array.FindIndex(arguments, argument => argument.StartsWith(option, StringComparison.Ordinal));
        if (index < 0)
        {
            return null;
        }

        return arguments[index] == option
            ? arguments.ElementAtOrDefault(index + 1)
            : arguments[index][option.Length..].Trim('=', '"', '\'');
    }

    /// <summary>Parses an address. An unknown namespace or domain after the first label is dropped.</summary>
    private static AwaitedServer? Parse(string? text)
    {
        var knownPart = text?.Split(".$")[0] ?? "";
        return ProxyAddressParser.Parse(knownPart) is { } address && Uri.CheckHostName(address.Host) != UriHostNameType.Unknown
            ? new AwaitedServer(new EndpointAddress(address.Host, address.Port))
            : null;
    }

    [GeneratedRegex(@"^(?:\w+://\S+|[A-Za-z][\w.-]*:\d+(?:/\S*)?)$")]
    private static partial Regex AddressRegex();

    [GeneratedRegex(@"/dev/tcp/(?<host>[\w.-]+)/(?<port>\d*)")]
    private static partial Regex SocketFileRegex();
}
