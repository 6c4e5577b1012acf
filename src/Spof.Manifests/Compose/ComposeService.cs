using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Compose;

/// <summary>A service while the project is read. It holds raw values, secrets among them, and never leaves the reader.</summary>
internal sealed record ComposeService
{
    public required string Id { get; init; }

    public required string Name { get; init; }

    /// <summary>The merged definition.</summary>
    public required YamlNode Node { get; init; }

    /// <summary>Where the first file defines it.</summary>
    public required SourcePosition At { get; init; }

    public required Count Instances { get; init; }

    public required Evidence InstancesAt { get; init; }

    /// <summary>Image after interpolation; null when only a build is given.</summary>
    public InterpolatedText? Image { get; init; }

    public Evidence? ImageAt { get; init; }

    public required ComposeImageBuild Build { get; init; }

    /// <summary>Environment of the container by name: of the image, of env files, of the service.</summary>
    public required ComposeEnvironment Environment { get; init; }

    /// <summary>Entry point and command as they run; those of the image where the service sets none.</summary>
    public required IReadOnlyList<string> Words { get; init; }

    /// <summary>Where the command stands; the service when it is the image's.</summary>
    public required SourcePosition WordsAt { get; init; }

    /// <summary>Names that other containers can use for it, its own first; empty when it has no network of its own.</summary>
    public required IReadOnlyList<string> Names { get; init; }

    public required IReadOnlyList<PublishedPort> Ports { get; init; }

    public required IReadOnlyList<ComposeMount> Mounts { get; init; }

    public required IReadOnlyList<DependsOnDeclaration> DependsOn { get; init; }

    public required IReadOnlyList<Unknown> Unknowns { get; init; }

    /// <summary>Configuration files that the container sees and those that it lacks.</summary>
    public required ContainerFiles Files { get; init; }

    /// <summary>The container as clustering and proxies see it.</summary>
    public ContainerView ToView(ComposeContext context) =>
        new()
        {
            WorkloadId = Id,
            Scope = context.Project,
            Instances = Instances,
            Image = Image?.Text,
            Build = Build.Declaration is { } build ? (build.Context, build.Dockerfile) : null,
            Arguments = [.. Words.Select(w => new CommandArgument(w, WordsAt))],
            Variable = Environment.Find,
            Files = Files.All,
            HasHealthCheck =
                Node["healthcheck"] is { IsNull: false } check
                && check["disable"]?.Boolean != true
                && check["test"]?.Items is not [{ Text: "NONE" }],
            Labels = new[] { Node["labels"], Node.Find("deploy", "labels") }
                .OfType<YamlNode>()
                .SelectMany(l => ComposeMerge.KeyedList(l).Entries)
                .Select(label => (label.Key, context.Expand(label.Value).Text, label.KeyAt)),
        };
}

/// <summary>A file or folder that a container sees.</summary>
/// <param name="Target">Absolute path in the container.</param>
/// <param name="Source">File or folder relative to the scanned root; null when it is not in the repository.</param>
/// <param name="Content">Text given in place in the Compose file; null otherwise.</param>
/// <param name="ContentAt">Position of the first line of <paramref name="Content"/>.</param>
/// <param name="Volume">The declaration.</param>
internal sealed record ComposeMount(
    string Target,
    string? Source,
    string? Content,
    SourcePosition? ContentAt,
    VolumeDeclaration Volume
);

/// <summary>A port that the engine opens on the host.</summary>
/// <param name="HostPort">Port on the host; null when the engine chooses one or it is not known.</param>
/// <param name="ContainerPort">Port of the container.</param>
/// <param name="IsLoopback">True when only the host itself reaches it; null when a variable hides the address.</param>
/// <param name="IsRandom">True when the engine chooses the port.</param>
/// <param name="At">Where it stands.</param>
internal sealed record PublishedPort(int? HostPort, int? ContainerPort, bool? IsLoopback, bool IsRandom, Evidence At);

/// <summary>How the image of a service is built.</summary>
/// <param name="Declaration">Null when the service is not built, or not from this repository.</param>
/// <param name="Dockerfile">Null when it could not be read.</param>
/// <param name="Stage">The stage that is built.</param>
/// <param name="Entry">What the image starts.</param>
internal sealed record ComposeImageBuild(
    BuildDeclaration? Declaration,
    Dockerfile? Dockerfile,
    DockerfileStage? Stage,
    ImageEntry? Entry
)
{
    public static ComposeImageBuild None { get; } = new(null, null, null, null);

    public IEnumerable<DockerfileStage> Lineage => Dockerfile is not null && Stage is not null ? Dockerfile.Lineage(Stage) : [];
}
