namespace Spof.Analysis.Recommendations;

/// <summary>A recommended change to a deployment, together with a function that makes the same change to the model.</summary>
/// <param name="Kind">The kind of fix.</param>
/// <param name="NodeId">The ID of the component or domain to change.</param>
/// <param name="NodeName">The name of the component or domain to change.</param>
/// <param name="Remedy">The instructions and their caveats.</param>
/// <param name="Apply">Returns a target with the change applied.</param>
internal sealed record CandidateFix(
    FixKind Kind,
    string NodeId,
    string NodeName,
    Remedy Remedy,
    Func<DeploymentTarget, DeploymentTarget> Apply
)
{
    /// <summary>
    /// The kind in kebab case, followed by the node name. The catalog uses the node ID when the name is ambiguous.
    /// </summary>
    public string Id { get; init; } = CreateId(Kind, NodeName);

    /// <summary>
    /// The IDs of the components whose in-process state must be moved out first. The model does not reflect this step.
    /// </summary>
    public ImmutableArray<string> StatefulComponentIds { get; init; } = [];

    public static string CreateId(FixKind kind, string node) =>
        $"{System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString())}:{node}";
}
