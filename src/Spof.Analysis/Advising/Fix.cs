namespace Spof.Analysis.Advising;

/// <summary>A change that a person could make, and the same change of the model.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="NodeId">What it changes.</param>
/// <param name="NodeName">Name of that.</param>
/// <param name="Remedy">What to do, and its caveats.</param>
/// <param name="Apply">The target with the change made.</param>
internal sealed record Fix(
    FixKind Kind,
    string NodeId,
    string NodeName,
    Remedy Remedy,
    Func<DeploymentTarget, DeploymentTarget> Apply
)
{
    /// <summary>The kind in kebab case and the name of the node; the catalogue takes the id of the node where names are not unique.</summary>
    public string Id { get; init; } = IdOf(Kind, NodeName);

    /// <summary>Ids of the components whose state must leave their process first. The model does not show this work.</summary>
    public ImmutableArray<string> StateMoves { get; init; } = [];

    public static string IdOf(FixKind kind, string node) =>
        $"{System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString())}:{node}";
}
