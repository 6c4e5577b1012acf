using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Containers;

/// <summary>Accumulates the instructions of a Dockerfile stage during parsing.</summary>
internal sealed class DockerfileStageBuilder(string? name, string baseImage, string workingFolder)
{
    public string WorkingFolder { get; set; } = workingFolder;

    public List<EnvVariable> Environment { get; } = [];

    public List<DockerfileCopy> CopyInstructions { get; } = [];

    public List<DockerfileRun> RunInstructions { get; } = [];

    public List<int> ExposedPorts { get; } = [];

    public DockerfileCommand? EntryPoint { get; set; }

    public DockerfileCommand? Command { get; set; }

    public DockerfileStage ToStage(int index) =>
        new()
        {
            Index = index,
            Name = name,
            BaseImage = baseImage,
            Environment = [.. Environment],
            CopyInstructions = [.. CopyInstructions],
            RunInstructions = [.. RunInstructions],
            ExposedPorts = [.. ExposedPorts],
            EntryPoint = EntryPoint,
            Command = Command,
            WorkingFolder = WorkingFolder,
        };
}
