using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.UserSecrets;
using Spof.Files;

namespace Spof.Proving.Planning;

/// <summary>Reads the JSON files that configure a project on this machine.</summary>
/// <remarks>Each method throws <see cref="ProofException"/> if its file is not valid JSON or is outside the repository.</remarks>
internal static partial class ConfigurationFiles
{
    [GeneratedRegex(@"<UserSecretsId>\s*(\w[\w.-]*)\s*</UserSecretsId>")]
    private static partial Regex UserSecretsId { get; }

    /// <summary>Returns the user secrets of a project file; null if it has no ID for them.</summary>
    public static IConfiguration? ReadUserSecrets(string projectFile) =>
        UserSecretsId.Match(RegularFile.ReadText(projectFile)) is { Success: true } id
            ? ReadJson(PathHelper.GetSecretsPathFromSecretsId(id.Groups[1].Value), "the user secrets")
            : null;

    /// <summary>Returns the profiles that <c>dotnet run</c> can use, in the order of the file. It uses the first.</summary>
    public static List<IConfigurationSection> ReadLaunchProfiles(ScanRoot root, string path)
    {
        var profiles = ReadRepositoryFile(root, path).GetSection("profiles");
        if (!profiles.Exists())
        {
            return [];
        }

        // A configuration sorts its keys.
        using var file = JsonDocument.Parse(
            RegularFile.ReadText(path),
            new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true }
        );
        var isObject = file.RootElement.TryGetProperty("profiles", out var ordered) && ordered.ValueKind == JsonValueKind.Object;
        var sections = isObject ? ordered.EnumerateObject().Select(profile => profiles.GetSection(profile.Name)) : [];
        return [.. sections.Where(profile => profile["commandName"] == "Project")];
    }

    public static IConfiguration ReadRepositoryFile(ScanRoot root, string path) =>
        root.Contains(path)
            ? ReadJson(path, root.GetRelativePath(path))
            : throw new ProofException($"{root.GetRelativePath(path)} leads outside the repository.");

    private static IConfiguration ReadJson(string path, string displayName)
    {
        var text = File.Exists(path) ? RegularFile.ReadText(path) : "{}";
        try
        {
            return new ConfigurationBuilder().AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes(text))).Build();
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            var line = (error as JsonException)?.LineNumber ?? 0;
            throw new ProofException($"{displayName}:{line + 1}: The file is not a valid JSON configuration.");
        }
    }
}
