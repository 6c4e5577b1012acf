namespace Spof.Manifests.Scanning;

/// <summary>Specifies the role that a file in an unsupported format has in the system.</summary>
internal enum UnreadRole
{
    /// <summary>The file deploys all or part of the system.</summary>
    Deploys,

    /// <summary>The file configures components that other files deploy.</summary>
    Configures,

    /// <summary>The file describes how software is built or published, but does not declare anything that runs.</summary>
    Mentions,
}

/// <summary>Represents a manifest format that this version recognizes but does not read.</summary>
/// <param name="Name">The name of the format, spelled as in its documentation.</param>
internal sealed record UnreadFormat(string Name)
{
    /// <summary>A more specific description for messages; null if the name of the format is enough.</summary>
    public string? What { get; init; }

    public UnreadRole Role { get; init; } = UnreadRole.Deploys;

    /// <summary>True if files in subfolders, such as modules or stacks, belong to the same deployment unit.</summary>
    public bool IsTree { get; init; }

    /// <summary>True if the gap is reported on the folder even when the folder has only one file of this format.</summary>
    public bool IsFolder { get; init; }

    /// <summary>True if files of this format must be valid YAML, so that syntax errors are reported.</summary>
    public bool IsYaml { get; init; }

    /// <summary>True if the format is assumed to be for local development when the repository also declares a cluster.</summary>
    public bool IsLocal { get; init; }

    public static readonly UnreadFormat Terragrunt = new("Terragrunt") { IsTree = true, IsFolder = true };
    public static readonly UnreadFormat HelmTemplate = new("Helm") { What = "Helm template, not rendered" };
    public static readonly UnreadFormat Helmfile = new("Helmfile");
    public static readonly UnreadFormat KubernetesTemplate = new("Kubernetes")
    {
        What = "template of Kubernetes objects, not rendered",
    };
    public static readonly UnreadFormat ComposeTemplate = new("Compose") { What = "Compose template, not rendered" };
    public static readonly UnreadFormat AspireHost = new("Aspire")
    {
        What = "Aspire app model in a language other than C#",
        IsLocal = true,
    };
    public static readonly UnreadFormat Tye = new("Project Tye") { IsLocal = true };
    public static readonly UnreadFormat DaprRun = new("Dapr") { What = "Dapr multi-app run file", IsLocal = true };
    public static readonly UnreadFormat AzureContainers = new("Azure Container Apps");
    public static readonly UnreadFormat AzureContainerGroup = new("Azure Container Instances");
    public static readonly UnreadFormat AppServiceProfile = new("Azure App Service")
    {
        What = "Azure App Service publish profile",
        Role = UnreadRole.Mentions,
    };
    public static readonly UnreadFormat ServiceFabric = new("Service Fabric") { IsTree = true };
    public static readonly UnreadFormat Cdk = new("AWS CDK") { IsTree = true };
    public static readonly UnreadFormat EcsTask = new("Amazon ECS") { What = "Amazon ECS task definition" };
    public static readonly UnreadFormat Copilot = new("AWS Copilot");
    public static readonly UnreadFormat AppRunner = new("AWS App Runner");
    public static readonly UnreadFormat Beanstalk = new("Elastic Beanstalk") { IsTree = true };
    public static readonly UnreadFormat Pulumi = new("Pulumi") { IsTree = true };
    public static readonly UnreadFormat Nomad = new("Nomad") { What = "Nomad job" };
    public static readonly UnreadFormat AppEngine = new("Google App Engine");
    public static readonly UnreadFormat CloudFoundry = new("Cloud Foundry");
    public static readonly UnreadFormat Heroku = new("Heroku");
    public static readonly UnreadFormat Fly = new("Fly.io");
    public static readonly UnreadFormat Render = new("Render");
    public static readonly UnreadFormat Railway = new("Railway");
    public static readonly UnreadFormat DigitalOcean = new("DigitalOcean App Platform");
    public static readonly UnreadFormat Serverless = new("Serverless Framework");
    public static readonly UnreadFormat Ansible = new("Ansible") { IsTree = true };
    public static readonly UnreadFormat Quadlet = new("Podman") { What = "Podman Quadlet" };
    public static readonly UnreadFormat Systemd = new("systemd") { What = "systemd unit" };
    public static readonly UnreadFormat Envoy = new("Envoy") { What = "Envoy configuration", Role = UnreadRole.Configures };
    public static readonly UnreadFormat Bake = new("Docker Bake")
    {
        What = "Docker Bake, which builds images and runs none",
        Role = UnreadRole.Mentions,
    };

    /// <summary>Creates the gap that reports files of this format as not read.</summary>
    /// <param name="at">The location of the file, or of the folder if there are several files.</param>
    /// <param name="files">The number of files that the gap covers.</param>
    /// <param name="aside">The reason why the files are not part of the system; null if they are part of it.</param>
    public Gap ToGap(SourcePosition at, int files, string? aside = null)
    {
        var reason = $"not read by this version: {What ?? Name}" + (files > 1 ? $" ({files} files)" : "");
        if (aside is not null)
        {
            return new Gap(at, $"{reason}; {aside}", GapKind.Note);
        }

        return Role switch
        {
            UnreadRole.Deploys => new Gap(at, reason) { Deploys = Name, Files = files },
            UnreadRole.Mentions => new Gap(at, reason, GapKind.Note),
            _ => new Gap(at, reason, GapKind.Unread),
        };
    }
}
