using System.Globalization;
using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>A node that the user takes away, whole or, as <c>web=1</c>, with so many of its instances.</summary>
/// <param name="Id">Id of the component or domain.</param>
/// <param name="Name">What the user calls it.</param>
/// <param name="Instances">How many instances, as written; null for the whole.</param>
internal sealed record WantedLoss(string Id, string Name, string? Instances = null)
{
    /// <summary>Why so many instances of it cannot be lost; null when they can.</summary>
    /// <param name="target">The target, with all fixes made that are tried out: they may add instances.</param>
    public string? ProblemIn(DeploymentTarget target)
    {
        if (Instances is null)
        {
            return null;
        }

        if (target.Components.FirstOrDefault(c => c.Id == Id) is not { } component)
        {
            return $"'{Name}' is a failure domain and can only fail as a whole.";
        }

        if (component is { Kind: ComponentKind.ThirdParty } or { CanFail: false })
        {
            return $"'{Name}' can only fail as a whole. Write {Name}.";
        }

        // Of an autoscaled component only the lower bound is sure to run, and what stops is judged by it.
        var most = component.Instances.Min ?? component.Instances.Max;
        if (Number is > 0 and var number && !(number > most))
        {
            return null;
        }

        if (most == 0)
        {
            return $"'{Name}' has {Counted(component.Instances)}, so no instance can fail.";
        }

        var range =
            most is null ? " or more"
            : most > 1 ? $" to {Name}={most}"
            : "";
        return $"'{Name}' has {Counted(component.Instances)}. Write {Name}=1{range}.";
    }

    /// <summary>The loss, where there is no problem with it.</summary>
    public LostNode ToLostNode() => new(Id, Number);

    private int? Number =>
        int.TryParse(Instances, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string Counted(Count instances) =>
        instances switch
        {
            { IsUnknown: true } => "an unknown number of instances",
            { IsExact: true } => instances.Min == 1 ? "1 instance" : $"{instances} instances",
            { Min: { } sure } => $"{instances} instances, of which {sure} always run",
            _ => $"{instances} instances",
        };
}
