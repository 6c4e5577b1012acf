using Spof.Shared;

namespace Spof.Linking;

/// <summary>Tells from a declaration alone what a workload may run.</summary>
internal static class WorkloadTraits
{
    private static readonly string[] BaseImages =
    [
        "alpine",
        "busybox",
        "ubuntu",
        "debian",
        "node",
        "python",
        "golang",
        "ruby",
        "php",
        "openjdk",
        "curl",
        "kubectl",
        "azure-cli",
        "aws-cli",
    ];
    private static readonly string[] Shells = ["sh", "bash", "ash"];
    private static readonly string[] CommonSections =
    [
        "Logging",
        "Serilog",
        "Kestrel",
        "ApplicationInsights",
        "AllowedHosts",
        "Urls",
    ];

    public static bool IsTestDouble(string name) =>
        ProgramNames.SplitIntoWords(name).Any(NonProductNames.TestDoubleWords.Contains);

    /// <summary>Returns false for an init container, and for the image of a known product or of an operating system.</summary>
    public static bool MayRunOwnProgram(ContainerDeclaration container) =>
        !container.IsInitContainer
        && (
            container.Image is not { } image
            || (ProductImages.FindProductByImage(image) is null && !BaseImages.Contains(ImageName.GetShortName(image)))
        );

    /// <summary>Returns the first container that may run one of the repository's programs, or null.</summary>
    public static ContainerDeclaration? FindMainContainer(WorkloadDeclaration workload) =>
        workload.Containers.FirstOrDefault(MayRunOwnProgram);

    public static bool IsService(WorkloadDeclaration workload) =>
        workload is { Role: WorkloadRole.Service, Cloud: not { IsWorker: true } };

    /// <summary>Returns whether the command or the variables of a container are those of a .NET program.</summary>
    public static bool LooksLikeDotnet(ContainerDeclaration container) =>
        container.Build?.EntryAssembly is not null
        || FindStartedAssembly(container) is not null
        || container.Environment.Any(variable =>
            variable.Key.StartsWith("ASPNETCORE_", StringComparison.Ordinal)
            || variable.Key.StartsWith("ConnectionStrings__", StringComparison.Ordinal)
            || variable.Key == "DOTNET_ENVIRONMENT"
        );

    /// <summary>Returns the configuration keys that a container sets one by one, without those that any .NET program reads.</summary>
    public static IEnumerable<string> GetApplicationKeys(ContainerDeclaration container) =>
        container
            .Environment.Where(variable => !variable.IsBulkImported)
            .Select(variable => ConfigurationKey.Normalize(variable.Key))
            .Where(key => !CommonSections.Contains(key.Split(':')[0], StringComparer.OrdinalIgnoreCase))
            .Distinct(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the last assembly that the command of a container passes to <c>dotnet</c>, or null.</summary>
    public static string? FindStartedAssembly(ContainerDeclaration container) =>
        GetCommandWords(container).LastOrDefault(word => word.EndsWith(".dll", StringComparison.OrdinalIgnoreCase)) is { } path
            ? GetFileName(path)[..^4]
            : null;

    /// <summary>Returns the names of the files that the command of a container starts by their path, the last one first.</summary>
    public static IEnumerable<string> GetStartedExecutables(ContainerDeclaration container)
    {
        string[] words = ["exec", .. GetCommandWords(container)];
        return words
            .Zip(words.Skip(1))
            .Where(pair => pair.First is "exec" or "-c" or ";" or "&" or "&&" or "--" && IsFilePath(pair.Second))
            .Select(pair => GetFileName(pair.Second).Replace(".exe", "", StringComparison.Ordinal))
            .Where(name => !Shells.Contains(name))
            .Reverse();
    }

    private static bool IsFilePath(string word) =>
        word.Contains('/') && !word.StartsWith('-') && !word.AsSpan().ContainsAny('=', ':');

    private static IEnumerable<string> GetCommandWords(ContainerDeclaration container) =>
        container.Arguments.SelectMany(argument => argument.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private static string GetFileName(string path) => path[(path.LastIndexOfAny(['/', '\\']) + 1)..];
}
