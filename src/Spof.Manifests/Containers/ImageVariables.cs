using System.Globalization;
using System.Text.RegularExpressions;

namespace Spof.Manifests.Containers;

/// <summary>Reads the environment variables of an image.</summary>
internal static partial class ImageVariables
{
    /// <summary>Since .NET 8, the official images listen on port 8080 instead of 80.</summary>
    private const int FirstVersionWithPort8080 = 8;

    /// <summary>Returns the variables in the order in which they are set, so that a later one overrides an earlier one.</summary>
    public static ImmutableArray<Setting> Read(Dockerfile dockerfile, DockerfileStage stage, ImageEntryPoint entry)
    {
        var stages = dockerfile.GetStageAndAncestors(stage).Reverse().ToList();
        var declared =
            from variable in stages.SelectMany(s => s.Environment)
            select variable.UnknownReason is { } reason
                ? SettingFactory.CreateUnknown(variable.Name, reason, [variable.At])
                : SettingFactory.Create(variable.Name, variable.Text, [variable.At]);
        return [.. ReadDefaultPort(stages[0].BaseImage, entry), .. declared];
    }

    private static IEnumerable<Setting> ReadDefaultPort(string baseImage, ImageEntryPoint entry)
    {
        // A script or an argument can choose another address.
        if (
            entry is not { Command: ["dotnet", _], At: { } position }
            || GetOfficialImageRegex().Match(baseImage) is not { Success: true } image
        )
        {
            return [];
        }

        var version = int.Parse(image.Groups["version"].Value, CultureInfo.InvariantCulture);
        var (key, value) =
            version >= FirstVersionWithPort8080 ? ("ASPNETCORE_HTTP_PORTS", "8080") : ("ASPNETCORE_URLS", "http://+:80");
        var evidence = new Evidence(EvidenceLayer.Manifest, position, $"the .NET {version} image sets {key}={value}");
        return [SettingFactory.Create(key, value, [evidence])];
    }

    [GeneratedRegex(@"^mcr\.microsoft\.com/dotnet/aspnet:(?<version>[0-9]{1,2})\.")]
    private static partial Regex GetOfficialImageRegex();
}
