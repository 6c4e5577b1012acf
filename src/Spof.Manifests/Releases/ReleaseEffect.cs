using Spof.Manifests.Pipelines;

namespace Spof.Manifests.Releases;

/// <summary>Describes how a step deploys or publishes a new version.</summary>
/// <param name="Description">The end of a sentence that starts with "this pipeline".</param>
/// <param name="Format">The format whose tool the step runs, as <see cref="Gap.Deploys"/> names it; null for any other step.</param>
internal sealed record ReleaseEffect(string Description, string? Format = null)
{
    public static readonly ReleaseEffect AppService = new("deploys to Azure App Service");
    public static readonly ReleaseEffect Image = new("publishes an image") { HasPlatform = false };

    private static readonly ReleaseEffect Kubernetes = new("deploys to Kubernetes");
    private static readonly ReleaseEffect OpenShift = new("deploys to OpenShift");
    private static readonly ReleaseEffect ContainerApps = new("deploys to Azure Container Apps");
    private static readonly ReleaseEffect Functions = new("deploys to Azure Functions");
    private static readonly ReleaseEffect Ecs = new("deploys to Amazon ECS");
    private static readonly ReleaseEffect Azd = new("deploys with the Azure Developer CLI");
    private static readonly ReleaseEffect Helm = CreateForTool("Helm");
    private static readonly ReleaseEffect Pulumi = CreateForTool("Pulumi");
    private static readonly ReleaseEffect SharedDeployment = new("calls a shared deployment")
    {
        HasPlatform = false,
        IsShared = true,
    };

    private static readonly (string Command, ReleaseEffect Effect)[] Commands =
    [
        ("kubectl apply", Kubernetes),
        ("kubectl set image", Kubernetes),
        ("oc apply", OpenShift),
        ("oc process", OpenShift),
        ("oc rollout", OpenShift),
        ("helm upgrade", Helm),
        ("helm install", Helm),
        ("docker stack deploy", CreateForTool("Docker Swarm") with { HasPlatform = false }),
        ("az webapp deploy", AppService),
        ("az webapp deployment", AppService),
        ("Publish-AzWebApp", AppService),
        ("az containerapp update", ContainerApps),
        ("aws ecs update-service", Ecs),
        ("aws elasticbeanstalk update-environment", new("deploys to AWS Elastic Beanstalk")),
        ("terraform apply", CreateForTool("Terraform") with { HasPlatform = false }),
        ("cdk deploy", CreateForTool("AWS CDK")),
        ("sam deploy", CreateForTool("AWS SAM")),
        ("azd up", Azd),
        ("azd deploy", Azd),
        ("flyctl deploy", new("deploys to Fly.io", "Fly.io")),
        ("pulumi up", Pulumi),
        ("docker push", Image),
        ("docker image push", Image),
        ("podman push", Image),
        ("az acr build", Image),
    ];

    private static readonly (string TaskPrefix, ReleaseEffect Effect)[] Tasks =
    [
        ("azure/webapps-deploy", AppService),
        ("AzureWebApp", AppService),
        ("AzureRmWebAppDeployment", AppService),
        ("azure/container-apps-deploy-action", ContainerApps),
        ("AzureContainerApps", ContainerApps),
        ("azure/functions-action", Functions),
        ("AzureFunctionApp", Functions),
        ("azure/k8s-deploy", Kubernetes),
        ("KubernetesManifest", Kubernetes),
        ("HelmDeploy", Helm),
        ("aws-actions/amazon-ecs-deploy-task-definition", Ecs),
        ("google-github-actions/deploy-cloudrun", new("deploys to Cloud Run")),
        ("pulumi/actions", Pulumi),
        ("redhat-actions/push-to-registry", Image),
    ];

    /// <inheritdoc cref="DeployJob.HasPlatform"/>
    /// <remarks>It is false for tools that may only prepare a machine for Compose.</remarks>
    public bool HasPlatform { get; init; } = true;

    /// <summary>Gets whether the step calls an action or template of another repository, so that only its inputs are known.</summary>
    public bool IsShared { get; init; }

    /// <summary>Returns the effect of a step, or null if it releases nothing.</summary>
    public static ReleaseEffect? Find(PipelineStep step)
    {
        if (IsPushedBuild(step))
        {
            return Image;
        }

        return step.Task is { } task
            ? Array.Find(Tasks, known => task.StartsWith(known.TaskPrefix, StringComparison.OrdinalIgnoreCase)).Effect
                ?? FindSharedEffect(task)
            : Array.Find(Commands, known => step.IsCommand(known.Command.Split(' '))).Effect;
    }

    private static ReleaseEffect CreateForTool(string format) => new($"deploys with {format}", format);

    /// <summary>Infers what an action, workflow or template of another repository does from its name.</summary>
    private static ReleaseEffect? FindSharedEffect(string task)
    {
        var words = task.Split('/', '\\')[^1].ToLowerInvariant().Split('-', '_', '.');
        if (words.Contains("deploy") && !words.Any(word => word is "pages" or "static" or "docs"))
        {
            return SharedDeployment;
        }

        var publishesImage =
            words.Any(word => word is "push" or "publish" or "release")
            && words.Any(word => word is "docker" or "container" or "image");
        return publishesImage ? Image : null;
    }

    private static bool IsPushedBuild(PipelineStep step)
    {
        if (step.IsTask("docker/build-push-action"))
        {
            return step.FindInput("push") is not (null or "false");
        }

        if (step.IsTask("Docker"))
        {
            return step.FindInput("command")?.Contains("push", StringComparison.OrdinalIgnoreCase) ?? true;
        }

        return step.IsCommand("docker") && step.Words.Contains("--push");
    }
}
