namespace Spof.Manifests.Scanning;

/// <summary>What a file of a format that is not read does for the system.</summary>
internal enum UnreadRole
{
    /// <summary>It deploys the system, or a part of it.</summary>
    Deploys,

    /// <summary>It changes what other files deploy.</summary>
    Configures,

    /// <summary>It tells how something is built or handed over; what runs stands elsewhere, or nowhere.</summary>
    Mentions,
}

/// <summary>A format that this version does not read.</summary>
/// <param name="Name">Name of the format, as its own documentation spells it.</param>
internal sealed record UnreadFormat(string Name)
{
    /// <summary>What exactly is not read, where the name alone does not say it.</summary>
    public string? What { get; init; }

    public UnreadRole Role { get; init; } = UnreadRole.Deploys;

    /// <summary>True when the folders below belong to the unit as well: modules, stacks, the parts of a program.</summary>
    public bool IsTree { get; init; }

    /// <summary>True when a folder is named even for one file of it.</summary>
    public bool IsFolder { get; init; }

    /// <summary>True when a file of it that is no YAML is broken.</summary>
    public bool IsYaml { get; init; }

    /// <summary>True for what starts a system on the machine of a developer, wherever a cluster is declared too.</summary>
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

    /// <summary>What is not read at a place.</summary>
    /// <param name="at">The file, or the folder of several.</param>
    /// <param name="files">How many files are meant.</param>
    /// <param name="aside">Why they are no part of the system; null when they are.</param>
    public Gap ToGap(SourcePosition at, int files, string? aside = null)
    {
        var reason = $"not read by this version: {What ?? Name}" + (files > 1 ? $" ({files} files)" : "");
        return aside is not null ? new Gap(at, $"{reason}; {aside}", GapKind.Note)
            : Role == UnreadRole.Deploys ? new Gap(at, reason) { Deploys = Name, Files = files }
            : new Gap(at, reason, Role == UnreadRole.Mentions ? GapKind.Note : GapKind.Unread);
    }
}
