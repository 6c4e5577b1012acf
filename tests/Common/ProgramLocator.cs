namespace Spof.Testing;

/// <summary>Finds the external programs that tests use.</summary>
internal static class ProgramLocator
{
    /// <summary>Returns the path of a program in <c>SPOF_RENDERERS</c> or on the <c>PATH</c>; null if it is missing.</summary>
    public static string? Find(string program) =>
        program switch
        {
            "chromium" => Environment.GetEnvironmentVariable("SPOF_BROWSER")
                ?? FindOnPath(program)
                ?? FindOnPath("chromium-browser")
                ?? FindOnPath("google-chrome"),
            "sarif" => Environment.GetEnvironmentVariable("SPOF_SARIF_MULTITOOL") ?? FindOnPath(program),
            _ => FindOnPath(program),
        };

    /// <summary>Returns the path of a program. Skips the test if it is missing.</summary>
    public static string Require(string program)
    {
        var path = Find(program);
        Assert.SkipWhen(path is null, DescribeInstallation(program));
        return path;
    }

    public static string DescribeInstallation(string program) => $"Install {program}; see CONTRIBUTING.md.";

    private static string? FindOnPath(string name) =>
        $"{Environment.GetEnvironmentVariable("SPOF_RENDERERS")}{Path.PathSeparator}{Environment.GetEnvironmentVariable("PATH")}"
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.Join(folder, name + (OperatingSystem.IsWindows() ? ".exe" : "")))
            .FirstOrDefault(File.Exists);
}
