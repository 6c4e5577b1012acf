using System.Text.Json.Nodes;

namespace Spof.Reporting;

/// <summary>Writes the result of <c>spof advise</c> as JSON. The schema is documented in <c>docs/commands.md</c>.</summary>
/// <param name="unit">The unit of the prices.</param>
public sealed class AdviceJson(string unit)
{
    private readonly List<JsonObject> _targets = [];

    /// <summary>Adds the advice for one target.</summary>
    /// <param name="target">The analyzed deployment.</param>
    /// <param name="advice">The changes to list, the best first.</param>
    /// <param name="plan">The changes to make within a budget; null if no budget was given.</param>
    public void Add(DeploymentTarget target, IEnumerable<Advice> advice, AdvicePlan? plan) =>
        _targets.Add(
            new()
            {
                ["id"] = target.Id,
                ["advice"] = advice.ToJsonArray(JsonReports.ConvertModel),
                ["plan"] = plan is null ? null : ConvertPlan(plan),
            }
        );

    /// <summary>Writes one document with all targets that were added.</summary>
    public void Write(TextWriter output) =>
        JsonReports.Write(output, new() { ["unit"] = unit, ["targets"] = _targets.ToJsonArray(target => target.DeepClone()) });

    private static JsonObject ConvertPlan(AdvicePlan plan) =>
        new()
        {
            ["budget"] = plan.Budget,
            ["chosen"] = plan.Chosen.ToJsonArray(id => id),
            ["effect"] = JsonReports.ConvertModel(plan.Effect),
        };
}
