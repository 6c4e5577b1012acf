using System.Collections.Immutable;
using System.Net;
using System.Text.RegularExpressions;
using Spof.Manifests.Yaml;
using Spof.Proving.Network;
using Spof.Proving.Planning;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Proving;

/// <summary>Parses <c>.spof/prove.yml</c>.</summary>
internal static partial class ProofSettingsReader
{
    [GeneratedRegex(@"\$\{(?<name>\w+)\}")]
    private static partial Regex EnvironmentVariable { get; }

    [GeneratedRegex(@"^\w[\w.-]*$")]
    private static partial Regex EnvironmentName { get; }

    /// <exception cref="SettingsException">The text is invalid, or refers to an environment variable that is not set.</exception>
    public static ProofSettings Read(string text)
    {
        var root = ParseSingleDocument(ProofSettings.FileName, text);
        ValidateKeys(
            root,
            "the file",
            "environment",
            "servers",
            "stubs",
            "settings",
            "programs",
            "exclude",
            "signIn",
            "headers",
            "parameters",
            "allowWrites"
        );
        var environment = GetOptionalString(root, "environment");
        if (environment is not null && !EnvironmentName.IsMatch(environment))
        {
            throw CreateInvalidValueError(root!["environment"]!, "environment", "a name such as Development");
        }

        var (servers, stubs, programs) = (
            GetMappingEntries(root, "servers"),
            GetMappingEntries(root, "stubs"),
            GetMappingEntries(root, "programs")
        );
        var excluded = GetStrings(root, "exclude");
        var placeholders = (
            from entry in GetMappingEntries(root, "settings").Concat(programs.SelectMany(program => program.Value.Entries))
            from name in RelayPlaceholder.FindNames(entry.Value.Text ?? "")
            select (Name: name, entry.Value.At)
        ).ToLookup(placeholder => placeholder.Name == RelayPlaceholder.Issuer);
        var defaultUser = placeholders.Contains(true) ? TestUser.Default : null;
        return new()
        {
            Environment = environment,
            Servers = servers.ToImmutableDictionary(entry => entry.Key, ParseServer),
            Stubs = stubs.ToImmutableDictionary(entry => entry.Key, ParseStub),
            Settings = ParseValues(root, "settings"),
            Programs = programs.ToImmutableDictionary(entry => entry.Key, entry => ParseValues(root!["programs"], entry.Key)),
            SignIn = root?["signIn"] is { } signIn ? ParseUser(signIn) : defaultUser,
            Headers = ParseValues(root, "headers"),
            Parameters = ParseValues(root, "parameters"),
            AllowsWrites = GetBoolean(root, "allowWrites") ?? false,
            Excluded = excluded,
            UsedNames =
            [
                .. servers.Concat(stubs).Concat(programs).Select(entry => (entry.Key, entry.KeyPosition)),
                .. placeholders[false],
                .. excluded.Select(name => (name, root!["exclude"]!.At)),
            ],
        };
    }

    /// <summary>Parses a host with its port. Returns null for any other text.</summary>
    public static DnsEndPoint? ParseAddress(string text) =>
        Uri.TryCreate("tcp://" + text, UriKind.Absolute, out var url) && url is { Port: > 0, UserInfo: "", PathAndQuery: "/" }
            ? new(url.IdnHost, url.Port)
            : null;

    private static TestUser ParseUser(YamlNode node)
    {
        ValidateKeys(node, "'signIn'", "audience", "roles", "scopes", "claims");
        return new(
            GetStrings(node, "audience"),
            GetStrings(node, "roles"),
            GetStrings(node, "scopes"),
            ParseValues(node, "claims")
        );
    }

    private static DnsEndPoint? ParseServer(YamlEntry entry) =>
        ReadText(entry) is not "none" and var text
            ? ParseAddress(text)
                ?? throw CreateInvalidValueError(entry.Value, entry.Key, "an address such as localhost:5432, or none")
            : null;

    private static ImmutableArray<StubResponse> ParseStub(YamlEntry entry) =>
        [.. RequireList(entry.Value, $"'{entry.Key}'").Select(ParseResponse)];

    private static StubResponse ParseResponse(YamlNode node)
    {
        ValidateKeys(node, "a response", "request", "status", "contentType", "body");
        return new(
            GetOptionalString(node, "request") ?? "*",
            GetInteger(node, "status", 200, 599) ?? 200,
            GetOptionalString(node, "contentType") ?? "application/json",
            GetOptionalString(node, "body") ?? ""
        );
    }

    private static ImmutableDictionary<string, string> ParseValues(YamlNode? parent, string key) =>
        GetMappingEntries(parent, key).ToImmutableDictionary(entry => entry.Key, ReadText);

    /// <summary>Returns a string with each <c>${NAME}</c> replaced by that environment variable.</summary>
    private static string ReadText(YamlEntry entry) =>
        EnvironmentVariable.Replace(
            entry.Value.Text ?? throw CreateInvalidValueError(entry.Value, entry.Key, "a string"),
            match =>
                Environment.GetEnvironmentVariable(match.Groups["name"].Value)
                ?? throw new SettingsException(
                    entry.Value.At,
                    $"the environment variable {match.Groups["name"].Value} is not set"
                )
        );
}
