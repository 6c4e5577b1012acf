namespace Spof.Manifests.Scanning;

/// <summary>
/// Detects scripts that create infrastructure with commands, which the analysis cannot read as it reads manifests. A pipeline
/// that only deploys a new version gets a note, because its target is defined elsewhere.
/// </summary>
internal static class DeployCommandDetector
{
    /// <summary>The commands that create long-lived workloads or their dependencies.</summary>
    private static readonly (string Command, string Tool)[] ProvisioningCommands =
    [
        ("az webapp create", "Azure CLI"),
        ("az webapp up", "Azure CLI"),
        ("az containerapp create", "Azure CLI"),
        ("az containerapp up", "Azure CLI"),
        ("az functionapp create", "Azure CLI"),
        ("az container create", "Azure CLI"),
        ("az appservice plan create", "Azure CLI"),
        ("az aks create", "Azure CLI"),
        ("az sql server create", "Azure CLI"),
        ("az sql db create", "Azure CLI"),
        ("az redis create", "Azure CLI"),
        ("az cosmosdb create", "Azure CLI"),
        ("az postgres flexible-server create", "Azure CLI"),
        ("az mysql flexible-server create", "Azure CLI"),
        ("az servicebus namespace create", "Azure CLI"),
        ("gcloud run deploy", "Google Cloud CLI"),
        ("gcloud sql instances create", "Google Cloud CLI"),
        ("gcloud container clusters create", "Google Cloud CLI"),
        ("aws ecs create-service", "AWS CLI"),
        ("aws rds create-db-instance", "AWS CLI"),
        ("aws lambda create-function", "AWS CLI"),
        ("aws apprunner create-service", "AWS CLI"),
        ("kubectl create deployment", "kubectl"),
        ("docker service create", "Docker Swarm"),
    ];

    /// <summary>The commands and pipeline steps that deploy a new version.</summary>
    private static readonly (string Command, string Tool)[] ReleaseCommands =
    [
        ("kubectl apply", "kubectl"),
        ("kubectl set image", "kubectl"),
        ("helm upgrade", "Helm"),
        ("helm install", "Helm"),
        ("docker stack deploy", "Docker Swarm"),
        ("az webapp deploy", "Azure App Service"),
        ("az webapp deployment", "Azure App Service"),
        ("az containerapp update", "Azure Container Apps"),
        ("aws ecs update-service", "Amazon ECS"),
        ("terraform apply", "Terraform"),
        ("cdk deploy", "AWS CDK"),
        ("sam deploy", "AWS SAM"),
        ("azd up", "Azure Developer CLI"),
        ("azd deploy", "Azure Developer CLI"),
        ("flyctl deploy", "Fly.io"),
        ("pulumi up", "Pulumi"),
        ("uses: azure/webapps-deploy@", "Azure App Service"),
        ("uses: azure/container-apps-deploy-action@", "Azure Container Apps"),
        ("uses: azure/functions-action@", "Azure Functions"),
        ("uses: azure/k8s-deploy@", "Kubernetes"),
        ("uses: aws-actions/amazon-ecs-deploy-task-definition@", "Amazon ECS"),
        ("uses: google-github-actions/deploy-cloudrun@", "Cloud Run"),
        ("task: AzureWebApp", "Azure App Service"),
        ("task: AzureRmWebAppDeployment", "Azure App Service"),
        ("task: AzureFunctionApp", "Azure Functions"),
        ("task: KubernetesManifest", "Kubernetes"),
        ("task: HelmDeploy", "Helm"),
    ];

    /// <summary>Returns a gap for what a script or pipeline deploys with commands, or null if it has no such command.</summary>
    public static Gap? FindGap(ManifestFile file)
    {
        var isPipeline = ScriptCommandParser.IsPipeline(file.Path);
        var mentionsDeployCommand =
            Array.Exists(ProvisioningCommands, c => ContainsCommand(file, c))
            || (isPipeline && Array.Exists(ReleaseCommands, c => ContainsCommand(file, c)))
            || ContainsCommand(file, (Command: "docker run", Tool: ""));
        if (!mentionsDeployCommand)
        {
            return null;
        }

        (ScriptCommand Command, string Tool)? firstNote = null;
        foreach (var command in ScriptCommandParser.ReadCommands(file))
        {
            if (FindTool(ProvisioningCommands, command) is { } provisioningTool)
            {
                return isPipeline
                    ? CreateNote(command, provisioningTool)
                    : new Gap(
                        command.At,
                        $"not read by this version: {provisioningTool} commands, starting with '{GetProvisioningCommandName(command)}'"
                    )
                    {
                        Deploys = provisioningTool,
                    };
            }

            if (StartsLongLivedContainer(command))
            {
                return isPipeline
                    ? CreateNote(command, "Docker")
                    : new Gap(command.At, "not read by this version: containers that 'docker run' starts") { Deploys = "Docker" };
            }

            firstNote ??= FindToolToNote(command, isPipeline) is { } tool ? (command, tool) : null;
        }

        return firstNote is { } found ? CreateNote(found.Command, found.Tool) : null;
    }

    private static string? FindToolToNote(ScriptCommand command, bool isPipeline)
    {
        if (
            command.Text.StartsWith("docker run -d", StringComparison.Ordinal)
            || command.Text.StartsWith("docker run --detach", StringComparison.Ordinal)
        )
        {
            return "Docker";
        }

        return isPipeline ? FindTool(ReleaseCommands, command) : null;
    }

    // A container with a restart policy is meant to keep running. Any other may be a tool or a temporary database.
    private static bool StartsLongLivedContainer(ScriptCommand command) =>
        command.Text.StartsWith("docker run ", StringComparison.Ordinal)
        && (
            command.Text.Contains("--restart=always", StringComparison.Ordinal)
            || command.Text.Contains("--restart always", StringComparison.Ordinal)
            || command.Text.Contains("unless-stopped", StringComparison.Ordinal)
        );

    private static Gap CreateNote(ScriptCommand command, string tool) =>
        new(command.At, $"commands are not run: this file deploys with {tool}", GapKind.Note);

    private static string? FindTool((string Command, string Tool)[] commandTable, ScriptCommand command) =>
        Array.Find(commandTable, k => command.Text.StartsWith(k.Command, StringComparison.OrdinalIgnoreCase)).Tool;

    private static string GetProvisioningCommandName(ScriptCommand command) =>
        Array.Find(ProvisioningCommands, k => command.Text.StartsWith(k.Command, StringComparison.OrdinalIgnoreCase)).Command;

    private static bool ContainsCommand(ManifestFile file, (string Command, string Tool) entry) =>
        file.Text.Contains(entry.Command, StringComparison.OrdinalIgnoreCase);
}
