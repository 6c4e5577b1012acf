using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Proving.Network;
using Spof.Proving.Observations;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Finds the configuration keys that a program may require, so that the user can set all of them at once.</summary>
internal static partial class UnsetKeyFinder
{
    /// <summary>Matches a string such as "Oidc:ClientId" that is an argument or an index, but no annotation of an EF Core migration.</summary>
    [GeneratedRegex("""(?<!Annotation\(")(?<=[(\[,]\s*")[A-Z]\w*(:[A-Z]\w*)+(?="\s*[)\],])""")]
    private static partial Regex KeyLiteral { get; }

    /// <summary>Returns the keys in the code of a program that have no local value, and that no relay sets.</summary>
    public static List<string> Find(SystemModel system, PlannedProgram program, ScanRoot root)
    {
        var redirected = program.Connections.SelectMany(connection => connection.CreateSettings(Loopback.AnyPort));
        var keys = InstanceRunFile
            .ListSources(system, program.Project.Id, root)
            .Where(path => path.EndsWith(".cs", StringComparison.Ordinal))
            .SelectMany(path => KeyLiteral.Matches(RegularFile.ReadText(path)), (_, literal) => literal.Value);
        return
        [
            .. keys.Except(
                    redirected.Select(setting => ConfigurationKey.Normalize(setting.Key)),
                    StringComparer.OrdinalIgnoreCase
                )
                .Where(key => program.Configuration.Find(key) is null && !IsSection(key)),
        ];

        bool IsSection(string key) =>
            program.Configuration.Values.Keys.Any(other => other.StartsWith($"{key}:", StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Returns the value that replaces an identity provider, if a key names one; otherwise null.</summary>
    public static string? SuggestValue(string key) =>
        key.EndsWith(":Authority", StringComparison.OrdinalIgnoreCase) ? $"{{{{{RelayPlaceholder.Issuer}}}}}" : null;
}
