namespace Spof.Linking;

/// <summary>Recognizes a Compose project that runs only on the machines of developers.</summary>
internal static class LocalCompose
{
    /// <summary>Parts of the image names of emulators and mock servers. Production uses the real services instead.</summary>
    private static readonly string[] EmulatorImageFragments =
    [
        "azurite",
        "dynamodb-local",
        "elasticmq",
        "emulator",
        "fake-gcs-server",
        "localstack",
        "mock-oauth2-server",
        "mockserver",
        "motoserver",
        "oidc-server-mock",
        "wiremock",
    ];

    /// <summary>
    /// Returns true for a project with an emulator, or whose programs a job starts on another platform. If something else releases the system, also returns true for a project of
    /// another environment, or one that runs its programs in Development. So is a project without restart policies that builds
    /// its programs or is stored among the tools.
    /// </summary>
    /// <param name="deployment">The deployment to classify.</param>
    /// <param name="gaps">The gaps, which include the deployment files that were not read.</param>
    /// <param name="jobs">The jobs that deploy.</param>
    public static bool IsForDevelopersOnly(DeploymentCandidate deployment, IEnumerable<Gap> gaps, ProductionJobs jobs)
    {
        if (!deployment.Target.Kind.IsSingleHost || deployment.IsNamedAfterEnvironment || deployment.IsDeployed)
        {
            return false;
        }

        if (jobs.HasPlatform && deployment.HasProductionProjects)
        {
            return true;
        }

        var isReleasedElsewhere = jobs.HasRelease || gaps.Any(IsUnreadDeployment);
        if (isReleasedElsewhere && deployment.IsNamedAfterOtherEnvironment)
        {
            return true;
        }

        var workloads = deployment.Target.Workloads;
        var containers = workloads.SelectMany(w => w.Containers).ToList();
        if (!deployment.HasProductionProjects)
        {
            return containers.Exists(IsEmulator) && containers.TrueForAll(c => IsEmulator(c) || IsKnownProduct(c));
        }

        if (containers.Exists(IsEmulator))
        {
            return true;
        }

        var services = workloads.Where(w => w.Role == WorkloadRole.Service);
        var ownServices = services.Where(w => deployment.IsAmongTools || w.Containers.Any(c => c.Build is not null)).ToList();
        var isUnsupervised = ownServices.Count > 0 && ownServices.TrueForAll(w => w.Repair == SelfHealingPolicy.None);
        return isReleasedElsewhere && (deployment.IsDevelopmentCompose || isUnsupervised);
    }

    private static bool IsUnreadDeployment(Gap gap) =>
        gap.Deploys is not null && NonProductFolders.GetPurpose(gap.At.Path + "/") is FolderPurpose.Product or FolderPurpose.Tool;

    private static bool IsKnownProduct(ContainerDeclaration container) =>
        container is { Build: null, Image: { } image } && ProductImages.FindProductByImage(image) is not null;

    private static bool IsEmulator(ContainerDeclaration container) =>
        container is { Build: null, Image: { } image }
        && Array.Exists(EmulatorImageFragments, fragment => image.Contains(fragment, StringComparison.OrdinalIgnoreCase));
}
