namespace Spof.Manifests.Scanning;

/// <summary>Specifies the role that a file in an unsupported format has in the system.</summary>
internal enum UnsupportedFormatRole
{
    /// <summary>The file deploys all or part of the system.</summary>
    Deploys,

    /// <summary>The file configures components that other files deploy.</summary>
    Configures,

    /// <summary>The file describes how software is built or published, but does not declare anything that runs.</summary>
    Informational,
}

/// <summary>Represents a manifest format that this version recognizes but does not read.</summary>
/// <param name="Name">The name of the format, spelled as in its documentation.</param>
internal sealed record UnsupportedFormat(string Name)
{
    /// <summary>A more specific description for messages; null if the name of the format is enough.</summary>
    public string? Description { get; init; }

    public UnsupportedFormatRole Role { get; init; } = UnsupportedFormatRole.Deploys;

    /// <summary>True if files in subfolders, such as modules or stacks, belong to the same deployment unit.</summary>
    public bool IsRecursive { get; init; }

    /// <summary>True if the gap is reported on the folder even when the folder has only one file of this format.</summary>
    public bool IsReportedByFolder { get; init; }

    /// <summary>True if the format is assumed to be for local development when the repository also declares a cluster.</summary>
    public bool IsForLocalDevelopment { get; init; }

    public static readonly UnsupportedFormat Terragrunt = new("Terragrunt") { IsRecursive = true, IsReportedByFolder = true };
    public static readonly UnsupportedFormat HelmTemplate = new("Helm") { Description = "Helm template, not rendered" };
    public static readonly UnsupportedFormat Helmfile = new("Helmfile");
    public static readonly UnsupportedFormat KubernetesTemplate = new("Kubernetes")
    {
        Description = "template of Kubernetes objects, not rendered",
    };
    public static readonly UnsupportedFormat ComposeTemplate = new("Compose") { Description = "Compose template, not rendered" };
    public static readonly UnsupportedFormat AspireAppHost = new("Aspire")
    {
        Description = "Aspire app model in a language other than C#",
        IsForLocalDevelopment = true,
    };
    public static readonly UnsupportedFormat Tye = new("Project Tye") { IsForLocalDevelopment = true };
    public static readonly UnsupportedFormat DaprRun = new("Dapr")
    {
        Description = "Dapr multi-app run file",
        IsForLocalDevelopment = true,
    };
    public static readonly UnsupportedFormat AzureContainerApps = new("Azure Container Apps");
    public static readonly UnsupportedFormat AzureContainerGroup = new("Azure Container Instances");
    public static readonly UnsupportedFormat AppServiceProfile = new("Azure App Service")
    {
        Description = "Azure App Service publish profile",
        Role = UnsupportedFormatRole.Informational,
    };
    public static readonly UnsupportedFormat ServiceFabric = new("Service Fabric") { IsRecursive = true };
    public static readonly UnsupportedFormat Cdk = new("AWS CDK") { IsRecursive = true };
    public static readonly UnsupportedFormat EcsTask = new("Amazon ECS") { Description = "Amazon ECS task definition" };
    public static readonly UnsupportedFormat Copilot = new("AWS Copilot");
    public static readonly UnsupportedFormat AppRunner = new("AWS App Runner");
    public static readonly UnsupportedFormat Beanstalk = new("Elastic Beanstalk") { IsRecursive = true };
    public static readonly UnsupportedFormat Pulumi = new("Pulumi") { IsRecursive = true };
    public static readonly UnsupportedFormat Nomad = new("Nomad") { Description = "Nomad job" };
    public static readonly UnsupportedFormat AppEngine = new("Google App Engine");
    public static readonly UnsupportedFormat CloudFoundry = new("Cloud Foundry");
    public static readonly UnsupportedFormat Heroku = new("Heroku");
    public static readonly UnsupportedFormat Fly = new("Fly.io");
    public static readonly UnsupportedFormat Render = new("Render");
    public static readonly UnsupportedFormat Railway = new("Railway");
    public static readonly UnsupportedFormat DigitalOcean = new("DigitalOcean App Platform");
    public static readonly UnsupportedFormat Serverless = new("Serverless Framework");
    public static readonly UnsupportedFormat Ansible = new("Ansible") { IsRecursive = true };
    public static readonly UnsupportedFormat Quadlet = new("Podman") { Description = "Podman Quadlet" };
    public static readonly UnsupportedFormat Systemd = new("systemd") { Description = "systemd unit" };
    public static readonly UnsupportedFormat Envoy = new("Envoy")
    {
        Description = "Envoy configuration",
        Role = UnsupportedFormatRole.Configures,
    };
    public static readonly UnsupportedFormat Bake = new("Docker Bake")
    {
        Description = "Docker Bake, which builds images and runs none",
        Role = UnsupportedFormatRole.Informational,
    };

    /// <summary>Creates the gap that reports files of this format as not read.</summary>
    /// <param name="at">The location of the file, or of the folder if there are several files.</param>
    /// <param name="fileCount">The number of files that the gap covers.</param>
    /// <param name="exclusionReason">The reason why the files are not part of the system; null if they are part of it.</param>
    public Gap CreateGap(SourcePosition at, int fileCount, string? exclusionReason = null)
    {
        var countSuffix = fileCount > 1 ? $" ({fileCount} files)" : "";
        var reason = $"not read by this version: {Description ?? Name}{countSuffix}";
        if (exclusionReason is not null)
        {
            return new Gap(at, $"{reason}; {exclusionReason}", GapKind.Note);
        }

        return Role switch
        {
            UnsupportedFormatRole.Deploys => new Gap(at, reason) { Deploys = Name, Files = fileCount },
            UnsupportedFormatRole.Informational => new Gap(at, reason, GapKind.Note),
            _ => new Gap(at, reason, GapKind.Unread),
        };
    }
}
