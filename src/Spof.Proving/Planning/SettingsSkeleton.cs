using Spof.Libraries;

namespace Spof.Proving.Planning;

/// <summary>Writes a <c>prove.yml</c> for the user to complete.</summary>
internal static class SettingsSkeleton
{
    private const string EmptyResponse = "[{ request: '*', status: 200, body: '{}' }]";

    /// <summary>Returns the text of the file. Lines that need a decision are comments.</summary>
    public static string Format(ProofPlan plan)
    {
        var byIsIdentityProvider = plan.Dependencies.Where(d => d.Program is null).ToLookup(d => d.Technology == Server.OpenId);
        var dependencies = byIsIdentityProvider[false].ToList();
        List<string> lines =
        [
            "# Settings for 'spof prove'. Programs also get their appsettings files, user secrets, AppHost and Compose file.",
            "",
            "servers:",
        ];
        foreach (var dependency in dependencies.Where(dependency => dependency.NeedsServer))
        {
            var address = plan.GetServers(dependency).FirstOrDefault() is { } server
                ? $"{server.Host}:{server.Port}"
                : $"localhost:{dependency.Technology.DefaultPort ?? 8080}";
            lines.Add($"  # {SettingEntry.Quote(dependency.Name)}: {address}");
        }

        lines.AddRange(["", "stubs:"]);
        foreach (var dependency in dependencies.Where(dependency => dependency.Technology.IsWeb))
        {
            lines.Add($"  {(dependency.Stub is null ? "# " : "")}{SettingEntry.Quote(dependency.Name)}: {EmptyResponse}");
        }

        lines.AddRange(["", "programs:"]);
        foreach (var program in plan.Programs)
        {
            lines.Add($"  {SettingEntry.Quote(program.Name)}:");
            lines.AddRange(
                program.MissingKeys.Select(key =>
                    $"    # {SettingEntry.Quote(key)}: '{UnsetKeyFinder.SuggestValue(key)}' # It has no local value."
                )
            );
        }

        lines.AddRange([
            "",
            "# A test issuer replaces the identity provider, and signs in a user with these roles and scopes.",
            $"{(byIsIdentityProvider.Contains(true) ? "" : "# ")}signIn: {{ roles: [], scopes: [] }}",
            "",
            "# Also call the GET routes that may change data. Set it only if you can restore the data of your servers.",
            "# allowWrites: true",
        ]);

        // Names come from scanned files. A line break in one must not end a comment.
        return string.Join('\n', lines.Select(line => line.ReplaceLineEndings(" "))) + "\n";
    }
}
