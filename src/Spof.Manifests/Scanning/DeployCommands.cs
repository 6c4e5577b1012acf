namespace Spof.Manifests.Scanning;

/// <summary>
/// Detects scripts that create infrastructure with commands, which the analysis cannot read as it reads manifests. A pipeline
/// that only deploys a new version gets a note, because its target is defined elsewhere.
/// </summary>
internal static class DeployCommands
{
    /// <summary>The commands that create long-lived workloads or their dependencies.</summary>
    private static readonly (string Command, string Tool)[] Creating =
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
    private static readonly (string Command, string Tool)[] Delivering =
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
    public static Gap? GapForCommands(ManifestFile file)
    {
        var isPipeline = ScriptCommands.IsPipeline(file.Path);
        if (
            !Array.Exists(Creating, c => Has(file, c))
            && !(isPipeline && Array.Exists(Delivering, c => Has(file, c)))
            && !Has(file, ("docker run", ""))
        )
        {
            return null;
        }

        (ScriptCommand At, string Tool)? noted = null;
        foreach (var command in ScriptCommands.CommandsInFile(file))
        {
            if (Find(Creating, command) is { } created)
            {
                return isPipeline
                    ? Note(command, created)
                    : new Gap(command.At, $"not read by this version: {created} commands, starting with '{Words(command)}'")
                    {
                        Deploys = created,
                    };
            }

            if (IsLasting(command))
            {
                return isPipeline
                    ? Note(command, "Docker")
                    : new Gap(command.At, "not read by this version: containers that 'docker run' starts") { Deploys = "Docker" };
            }

            noted ??= FindToolToNote(command, isPipeline) is { } tool ? (command, tool) : null;
        }

        return noted is { } found ? Note(found.At, found.Tool) : null;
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

        return isPipeline ? Find(Delivering, command) : null;
    }

    // A container with a restart policy is meant to keep running. Any other may be a tool or a temporary database.
    private static bool IsLasting(ScriptCommand command) =>
        command.Text.StartsWith("docker run ", StringComparison.Ordinal)
        && (
            command.Text.Contains("--restart=always", StringComparison.Ordinal)
            || command.Text.Contains("--restart always", StringComparison.Ordinal)
            || command.Text.Contains("unless-stopped", StringComparison.Ordinal)
        );

    private static Gap Note(ScriptCommand command, string tool) =>
        new(command.At, $"commands are not run: this file deploys with {tool}", GapKind.Note);

    private static string? Find((string Command, string Tool)[] known, ScriptCommand command) =>
        Array.Find(known, k => command.Text.StartsWith(k.Command, StringComparison.OrdinalIgnoreCase)).Tool;

    private static string Words(ScriptCommand command) =>
        Array.Find(Creating, k => command.Text.StartsWith(k.Command, StringComparison.OrdinalIgnoreCase)).Command;

    private static bool Has(ManifestFile file, (string Command, string Tool) known) =>
        file.Text.Contains(known.Command, StringComparison.OrdinalIgnoreCase);
}
