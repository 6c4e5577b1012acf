namespace Spof.Model;

/// <summary>Specifies where a <see cref="DeployJob"/> deploys.</summary>
public enum DeployJobRole
{
    /// <summary>The job names the analyzed environment.</summary>
    Production,

    /// <summary>The job names no environment, so it deploys the only one, or whichever its caller selects.</summary>
    Unnamed,

    OtherEnvironment,

    /// <summary>The job runs only for pull requests or tests.</summary>
    Test,
}

/// <summary>A job of a pipeline, or an object of Flux or Argo CD, that deploys or publishes a new version.</summary>
/// <param name="At">The first step that does so.</param>
/// <param name="Role">Where it deploys.</param>
public sealed record DeployJob(SourcePosition At, DeployJobRole Role)
{
    /// <summary>The manifests, charts, overlays, templates and values files that it applies, relative to the scanned root.</summary>
    public ImmutableArray<string> Files { get; init; } = [];

    /// <summary>The formats whose tools it runs, as <see cref="Gap.Deploys"/> names them.</summary>
    public ImmutableArray<string> Formats { get; init; } = [];

    /// <summary>The packages and images that it puts into an app, function or service.</summary>
    public ImmutableArray<PublishedProgram> Programs { get; init; } = [];

    /// <summary>True if it is known to deploy or publish a version, even if it names none of the scanned files.</summary>
    public bool IsRelease { get; init; }

    /// <summary>True if it starts the new version on a cluster or a cloud service, and does not only publish it.</summary>
    public bool HasPlatform { get; init; }

    /// <summary>True if it applies Kubernetes manifests that could not be traced to the scanned files.</summary>
    public bool HasUntracedManifests { get; init; }

    public bool MayDeployProduction => Role is DeployJobRole.Production or DeployJobRole.Unnamed;
}

/// <summary>A program that a job puts into an app, function or service.</summary>
/// <param name="Build">The program; null if the steps do not show it.</param>
/// <param name="SharesDataProtectionKeys">See <see cref="CloudService.SharesDataProtectionKeys"/>.</param>
public sealed record PublishedProgram(BuildDeclaration? Build, bool SharesDataProtectionKeys);
