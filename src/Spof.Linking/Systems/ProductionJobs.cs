namespace Spof.Linking;

/// <summary>Specifies what the jobs show about a deployment, from the strongest evidence for production to the weakest.</summary>
internal enum JobEvidence
{
    /// <summary>A job for the analyzed environment applies it.</summary>
    Production,

    /// <summary>A job without an environment applies it, or <c>azure.yaml</c> deploys it.</summary>
    Released,

    None,

    /// <summary>Only jobs for other environments apply it.</summary>
    OtherEnvironments,

    /// <summary>Only jobs for pull requests or tests apply it.</summary>
    Tests,
}

/// <summary>Tells what the deploying jobs of a repository apply, and where.</summary>
internal sealed class ProductionJobs(ImmutableArray<DeployJob> jobs)
{
    private readonly ILookup<string, DeployJobRole> _rolesByPath = jobs.SelectMany(
            job => job.Files,
            (job, path) => (path, job.Role)
        )
        .ToLookup(applied => applied.path, applied => applied.Role, StringComparer.Ordinal);

    /// <summary>True if a job deploys or publishes a version for any environment, so that the system runs somewhere.</summary>
    public bool HasRelease { get; } = jobs.Any(job => job is { IsRelease: true, Role: not DeployJobRole.Test });

    /// <summary>True if a job starts production on a cluster or a cloud service.</summary>
    public bool HasPlatform { get; } = jobs.Any(job => job is { HasPlatform: true, Role: DeployJobRole.Production });

    /// <summary>True if a production job may apply any of the manifests, because its paths could not be traced.</summary>
    public bool HasUntracedManifests { get; } =
        jobs.Any(job => job is { HasUntracedManifests: true, Role: DeployJobRole.Production });

    /// <summary>The programs that jobs put into the apps, functions and services of production.</summary>
    public IEnumerable<PublishedProgram> Programs => jobs.Where(job => job.MayDeployProduction).SelectMany(job => job.Programs);

    /// <param name="target">The deployment.</param>
    /// <param name="isNamedAfterOtherEnvironment">True if its folder or its values are named after another environment.</param>
    public JobEvidence Classify(TargetDeclaration target, bool isNamedAfterOtherEnvironment)
    {
        var roles = target.Sources.SelectMany(path => _rolesByPath[path]).ToHashSet();

        // The variants of a deployment share most of their files, and their reader has selected the one that the job deploys.
        var mayBeProduction = target is { IsVariant: false, OtherEnvironment: null };
        if (mayBeProduction && roles.Contains(DeployJobRole.Production))
        {
            return JobEvidence.Production;
        }

        var isReleased = roles.Contains(DeployJobRole.Unnamed) && (target.Kind.IsSingleHost || !isNamedAfterOtherEnvironment);
        if (mayBeProduction && (isReleased || target.Workloads.Any(w => w.Cloud?.AzdServiceName is not null)))
        {
            return JobEvidence.Released;
        }

        // A job that deploys a template with its own values shows nothing about the template with other values.
        var isRenderedByJob = target.RenderedFrom.IsEmpty || isNamedAfterOtherEnvironment;
        var areAllApplied = isRenderedByJob && target.Sources.All(_rolesByPath.Contains);
        return roles.Min(role => (DeployJobRole?)role) switch
        {
            DeployJobRole.OtherEnvironment when areAllApplied => JobEvidence.OtherEnvironments,
            DeployJobRole.Test when areAllApplied => JobEvidence.Tests,
            _ => JobEvidence.None,
        };
    }

    /// <summary>Returns true if a job may deploy production from the file of a gap, or with the tool of its format.</summary>
    public bool MayDeploy(Gap gap) =>
        jobs.Any(job =>
            job.MayDeployProduction
            && (
                job.Files.Contains(gap.At.Path)
                || (gap is { Deploys: { } format, Subject: not GapSubject.Rendering } && job.Formats.Contains(format))
            )
        );

    /// <summary>Returns true if a job may deploy production from a file, or from a folder that contains it.</summary>
    public bool MayUse(string path) =>
        jobs.Any(job =>
            job.MayDeployProduction
            && job.Files.Any(file => file.Length == 0 || $"{path}/".StartsWith(file + "/", StringComparison.Ordinal))
        );
}
