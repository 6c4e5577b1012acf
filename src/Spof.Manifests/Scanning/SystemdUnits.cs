namespace Spof.Manifests.Scanning;

/// <summary>Distinguishes systemd units that run a .NET program or a container from those that maintain the machine.</summary>
internal static class SystemdUnits
{
    private const string ExecStartPrefix = "ExecStart=";

    public static bool IsApplicationUnit(ManifestFile unit)
    {
        foreach (var line in unit.Text.AsSpan().EnumerateLines())
        {
            if (
                line.StartsWith(ExecStartPrefix, StringComparison.Ordinal)
                && IsApplicationCommand(line[ExecStartPrefix.Length..].TrimStart("@-:+!"))
            )
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsApplicationCommand(ReadOnlySpan<char> command)
    {
        var end = command.IndexOf(' ');
        var program = end < 0 ? command : command[..end];
        var arguments = end < 0 ? default : command[end..];
        return program[(program.LastIndexOf('/') + 1)..] switch
        {
            "dotnet" => true,
            "docker" or "podman" => arguments.Contains(" run ", StringComparison.Ordinal)
                || arguments.Contains(" start ", StringComparison.Ordinal),
            _ => arguments.Contains(".dll", StringComparison.OrdinalIgnoreCase),
        };
    }
}
