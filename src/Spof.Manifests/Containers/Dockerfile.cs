namespace Spof.Manifests.Containers;

/// <summary>Represents a parsed Dockerfile.</summary>
/// <param name="Stages">The build stages in order, one per FROM instruction.</param>
/// <param name="Gaps">The parts that could not be read.</param>
internal sealed record Dockerfile(ImmutableArray<DockerfileStage> Stages, ImmutableArray<Gap> Gaps)
{
    /// <summary>Returns the named stage, or the last stage if the name is null. Returns null if there is no such stage.</summary>
    public DockerfileStage? FindTargetStage(string? name) =>
        name is null ? Stages.LastOrDefault() : Stages.FirstOrDefault(s => s.IsNamed(name));

    /// <summary>Returns a stage followed by its base stages. A base is always an earlier stage, so there are no cycles.</summary>
    public IEnumerable<DockerfileStage> GetStageAndAncestors(DockerfileStage stage)
    {
        for (var current = stage; current is not null; current = FindBaseStage(current))
        {
            yield return current;
        }
    }

    /// <summary>Returns a stage and all stages that it transitively derives or copies from, nearest first.</summary>
    public IEnumerable<DockerfileStage> GetContributingStages(DockerfileStage stage)
    {
        var seen = new HashSet<int>();
        var queue = new Queue<DockerfileStage>([stage]);
        while (queue.TryDequeue(out var current))
        {
            if (!seen.Add(current.Index))
            {
                continue;
            }

            yield return current;
            if (FindBaseStage(current) is { } parent)
            {
                queue.Enqueue(parent);
            }

            foreach (var copy in current.CopyInstructions)
            {
                if (copy.FromStage is { } from && FindEarlierStage(current, from) is { } source)
                {
                    queue.Enqueue(source);
                }
            }
        }
    }

    private DockerfileStage? FindBaseStage(DockerfileStage stage) => FindEarlierStage(stage, stage.BaseImage);

    private DockerfileStage? FindEarlierStage(DockerfileStage stage, string name)
    {
        for (var i = stage.Index - 1; i >= 0; i--)
        {
            if (Stages[i].IsNamed(name))
            {
                return Stages[i];
            }
        }

        return null;
    }
}

/// <summary>Represents a build stage, which consists of the instructions from one FROM to the next.</summary>
internal sealed record DockerfileStage
{
    public required int Index { get; init; }

    public string? Name { get; init; }

    /// <summary>The base image or the name of an earlier stage, with known variables expanded.</summary>
    public required string BaseImage { get; init; }

    /// <summary>The variables set by ENV instructions, in order.</summary>
    public ImmutableArray<EnvFiles.EnvVariable> Environment { get; init; } = [];

    public ImmutableArray<DockerfileCopy> CopyInstructions { get; init; } = [];

    public ImmutableArray<DockerfileRun> RunInstructions { get; init; } = [];

    public ImmutableArray<int> ExposedPorts { get; init; } = [];

    /// <summary>The ENTRYPOINT of this stage, or null if it is inherited.</summary>
    public DockerfileCommand? EntryPoint { get; init; }

    /// <summary>The CMD of this stage, or null if it is inherited.</summary>
    public DockerfileCommand? Command { get; init; }

    /// <summary>The working directory at the end of the stage.</summary>
    public required string WorkingFolder { get; init; }

    public bool IsNamed(string name) =>
        string.Equals(Name, name, StringComparison.OrdinalIgnoreCase) || (int.TryParse(name, out var index) && index == Index);
}

/// <summary>Represents a COPY or ADD instruction.</summary>
/// <param name="Sources">The source paths, with variables expanded.</param>
/// <param name="Destination">The absolute path in the image.</param>
/// <param name="IsDestinationFolder">Whether the destination is written as a folder.</param>
/// <param name="FromStage">The stage or image to copy from, or null for the build context.</param>
/// <param name="At">The location of the instruction.</param>
internal sealed record DockerfileCopy(
    ImmutableArray<string> Sources,
    string Destination,
    bool IsDestinationFolder,
    string? FromStage,
    SourcePosition At
);

/// <summary>Represents a RUN instruction.</summary>
/// <param name="Words">The words of the command line, with quotes removed and known variables expanded.</param>
/// <param name="WorkingFolder">The absolute working directory in the image.</param>
internal sealed record DockerfileRun(ImmutableArray<string> Words, string WorkingFolder);

/// <summary>Represents an ENTRYPOINT or CMD instruction.</summary>
/// <param name="Words">The words of the command. The shell form is split as a shell would split it.</param>
/// <param name="IsShellForm">Whether the instruction uses the shell form.</param>
/// <param name="At">The location of the instruction.</param>
internal sealed record DockerfileCommand(ImmutableArray<string> Words, bool IsShellForm, SourcePosition At);
