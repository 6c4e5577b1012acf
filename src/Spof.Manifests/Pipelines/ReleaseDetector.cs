namespace Spof.Manifests.Pipelines;

/// <summary>
/// Finds the pipelines that deploy or publish a new version. They show that the system runs somewhere, even if the repository
/// does not declare where.
/// </summary>
internal static class ReleaseDetector
{
    private const string PublishesImage = "publishes an image";

    private static readonly (string Command, string Effect)[] Commands =
    [
        ("kubectl apply", "deploys with kubectl"),
        ("kubectl set image", "deploys with kubectl"),
        ("oc apply", "deploys to OpenShift"),
        ("oc process", "deploys to OpenShift"),
        ("oc rollout", "deploys to OpenShift"),
        ("helm upgrade", "deploys with Helm"),
        ("helm install", "deploys with Helm"),
        ("docker stack deploy", "deploys with Docker Swarm"),
        ("az webapp deploy", "deploys to Azure App Service"),
        ("az webapp deployment", "deploys to Azure App Service"),
        ("az containerapp update", "deploys to Azure Container Apps"),
        ("aws ecs update-service", "deploys to Amazon ECS"),
        ("terraform apply", "deploys with Terraform"),
        ("cdk deploy", "deploys with AWS CDK"),
        ("sam deploy", "deploys with AWS SAM"),
        ("azd up", "deploys with the Azure Developer CLI"),
        ("azd deploy", "deploys with the Azure Developer CLI"),
        ("flyctl deploy", "deploys to Fly.io"),
        ("pulumi up", "deploys with Pulumi"),
        ("docker push", PublishesImage),
        ("docker image push", PublishesImage),
        ("podman push", PublishesImage),
        ("az acr build", PublishesImage),
    ];

    private static readonly (string TaskPrefix, string Effect)[] Tasks =
    [
        ("azure/webapps-deploy", "deploys to Azure App Service"),
        ("AzureWebApp", "deploys to Azure App Service"),
        ("AzureRmWebAppDeployment", "deploys to Azure App Service"),
        ("azure/container-apps-deploy-action", "deploys to Azure Container Apps"),
        ("AzureContainerApps", "deploys to Azure Container Apps"),
        ("azure/functions-action", "deploys to Azure Functions"),
        ("AzureFunctionApp", "deploys to Azure Functions"),
        ("azure/k8s-deploy", "deploys to Kubernetes"),
        ("KubernetesManifest", "deploys to Kubernetes"),
        ("HelmDeploy", "deploys with Helm"),
        ("aws-actions/amazon-ecs-deploy-task-definition", "deploys to Amazon ECS"),
        ("google-github-actions/deploy-cloudrun", "deploys to Cloud Run"),
        ("pulumi/actions", "deploys with Pulumi"),
        ("redhat-actions/push-to-registry", PublishesImage),
    ];

    /// <summary>Returns one note for each file that releases a version.</summary>
    public static IEnumerable<Gap> FindReleases(PipelineIndex pipelines)
    {
        var releases =
            from step in pipelines.Steps
            where !step.Job.IsManual
            let effect = FindEffect(step)
            where effect is not null
            orderby effect == PublishesImage
            select CreateNote(step, effect);
        return releases.Any() ? releases.DistinctBy(gap => gap.At.Path) : FindProductionJobs(pipelines).Take(1);
    }

    /// <summary>Returns true if a step deploys with the tool of a format, such as "Pulumi".</summary>
    public static bool DeploysFormat(PipelineStep step, string format) =>
        FindEffect(step)?.EndsWith($" {format}", StringComparison.Ordinal) == true;

    /// <summary>Finds the jobs that declare the production environment, unless one may start containers there itself.</summary>
    private static IEnumerable<Gap> FindProductionJobs(PipelineIndex pipelines)
    {
        var steps = pipelines
            .Steps.Where(step => step.Job.Environment is { } name && EnvironmentNames.AreEquivalent(name, "Production"))
            .ToList();
        return steps.Exists(Compose.DeployedComposeFiles.MayStartContainers)
            ? []
            : steps.Select(step => CreateNote(step, "runs in the production environment"));
    }

    private static Gap CreateNote(PipelineStep step, string effect) =>
        new(step.At, $"this pipeline {effect}", GapKind.Note) { Subject = GapSubject.Release };

    private static string? FindEffect(PipelineStep step)
    {
        if (IsPushedBuild(step))
        {
            return PublishesImage;
        }

        return step.Task is { } task
            ? Array.Find(Tasks, known => task.StartsWith(known.TaskPrefix, StringComparison.OrdinalIgnoreCase)).Effect
            : Array.Find(Commands, known => step.IsCommand(known.Command.Split(' '))).Effect;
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
