using Spof.Manifests.Containers;
using Spof.Manifests.Pipelines;

namespace Spof.Manifests.Releases;

/// <summary>Represents a request to build a Dockerfile, with its paths as written.</summary>
/// <param name="At">The position of the request.</param>
/// <param name="Folder">The folder that the paths are relative to.</param>
/// <param name="Images">The names that the image gets.</param>
internal sealed record ImageBuildRequest(SourcePosition At, string Folder, string[] Images)
{
    private static readonly string[] ImageInputs =
    [
        "imagename",
        "image",
        "images",
        "imagerepository",
        "repository",
        "repositoryname",
        "repo",
        "ecrrepository",
        "dockerimage",
        "dockerrepository",
        "containername",
        "imagetobuild",
        "package",
        "appname",
        "servicename",
        "tags",
    ];
    private static readonly string[] DockerfileInputs =
    [
        "dockerfile",
        "dockerfiles",
        "dockerfilepath",
        "dockerfilename",
        "containerfile",
        "containerfiles",
        "buildfile",
        "file",
    ];
    private static readonly string[] ContextInputs =
    [
        "context",
        "buildcontext",
        "dockercontext",
        "contextpath",
        "dockerbuildcontext",
        "appsourcepath",
        "workingdirectory",
    ];
    private static readonly string[] BuilderNames =
    [
        "docker",
        "buildah",
        "kaniko",
        "acr-build",
        "ghcr",
        "ecr/build",
        "build-push",
        "build-and-push",
        "build-image",
        "container-apps-deploy",
        "AzureContainerApps",
    ];
    private static readonly string[] Switches =
    [
        "--push",
        "--load",
        "--no-cache",
        "--pull",
        "--rm",
        "--force-rm",
        "--quiet",
        "-q",
        "--no-logs",
        "--no-wait",
        "--layers",
        "--squash",
    ];

    public string? Dockerfile { get; init; }

    public string? Context { get; init; }

    public string? Target { get; init; }

    /// <summary>Gets the build arguments, as <c>name=value</c>.</summary>
    public string[] Arguments { get; init; } = [];

    /// <summary>Returns the request of a step, or null if the step builds no image.</summary>
    public static ImageBuildRequest? FromStep(PipelineStep step) =>
        step.Words switch
        {
            ["docker" or "podman" or "buildah" or "nerdctl", "build" or "bud", ..] => FromCommand(step, start: 2),
            ["docker", "buildx" or "image", "build", ..] or ["az", "acr", "build", ..] => FromCommand(step, start: 3),
            ["executor", ..] => FromCommand(step, start: 1),
            [] => FromTask(step),
            _ => null,
        };

    private static ImageBuildRequest FromCommand(PipelineStep step, int start)
    {
        var operands = step
            .Words.Index()
            .Skip(start)
            .Where(word => !word.Item.StartsWith('-') && !TakesValue(step.Words[word.Index - 1]));
        return new(step.At, step.WorkingFolder, [.. step.GetOptionValues("-t", "--tag", "--image", "--destination")])
        {
            Dockerfile = step.FindOption("-f", "--file", "--dockerfile"),
            Context = step.FindOption("--context") ?? operands.Select(word => word.Item).LastOrDefault(),
            Target = step.FindOption("--target"),
            Arguments = [.. step.GetOptionValues("--build-arg")],
        };

        static bool TakesValue(string word) => word.StartsWith('-') && !word.Contains('=') && !Switches.Contains(word);
    }

    private static ImageBuildRequest? FromTask(PipelineStep step)
    {
        var dockerfile = step.FindInput(DockerfileInputs);
        var context = step.FindInput(ContextInputs);
        var isBuilder = BuilderNames.Any(name => step.Task!.Contains(name, StringComparison.OrdinalIgnoreCase));
        var isBuild = isBuilder
            ? (dockerfile ?? context) is not null || step.Task!.Contains("build", StringComparison.OrdinalIgnoreCase)
            : dockerfile?.Contains("dockerfile", StringComparison.OrdinalIgnoreCase) == true;
        if (!isBuild || step.FindInput(ImageInputs) is not { } images)
        {
            return null;
        }

        // In a Git context, the Dockerfile is relative to the subfolder instead of the workspace.
        var folder = "";
        if (context?.Replace(" ", "", StringComparison.Ordinal).Split(':', 2) is ["{{defaultContext}}", .. var subfolder])
        {
            (folder, context) = (RepositoryPath.Resolve("", subfolder.FirstOrDefault(".")) ?? context, ".");
        }

        var options = step with
        {
            Words = ["", .. CommandLineTokenizer.Split(step.FindInput("arguments", "extrabuildargs", "extraargs") ?? "")],
        };
        return new(step.At, folder, SplitList(images))
        {
            Dockerfile = dockerfile,
            // The Docker task of Azure Pipelines builds in the folder of the Dockerfile by default.
            Context = context is null or "**" && step.IsTask("Docker") ? RepositoryPath.GetFolder(dockerfile ?? "") : context,
            Target = step.FindInput("target") ?? options.FindOption("--target"),
            Arguments =
            [
                .. SplitList(step.FindInput("buildargs", "buildarguments") ?? ""),
                .. options.GetOptionValues("--build-arg"),
            ],
        };
    }

    private static string[] SplitList(string text) =>
        text.Split(['\n', ','], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
