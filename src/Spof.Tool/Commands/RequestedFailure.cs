using System.Globalization;
using Spof.Analysis;

namespace Spof.Tool.Commands;

/// <summary>A failure that the user wants to simulate: a whole node, or some of its instances, as in <c>web=1</c>.</summary>
/// <param name="Id">The ID of the component or failure domain.</param>
/// <param name="Name">The name that the user typed.</param>
/// <param name="InstanceCountText">The number of failed instances as the user typed it; null if the whole node fails.</param>
internal sealed record RequestedFailure(string Id, string Name, string? InstanceCountText = null)
{
    /// <summary>Returns an error message if the requested number of instances cannot fail; otherwise, null.</summary>
    /// <param name="target">The deployment target with all simulated fixes applied, because they may add instances.</param>
    public string? GetValidationError(DeploymentTarget target)
    {
        if (InstanceCountText is null)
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

        // An autoscaled component is only guaranteed to run its minimum number of instances, so the analysis uses that.
        var maxFailures = component.Instances.Min ?? component.Instances.Max;
        if (InstanceCount is > 0 and var number && !(number > maxFailures))
        {
            return null;
        }

        if (maxFailures == 0)
        {
            return $"'{Name}' has {DescribeInstanceCount(component.Instances)}, so no instance can fail.";
        }

        var range = maxFailures switch
        {
            null => " or more",
            > 1 => $" to {Name}={maxFailures}",
            _ => "",
        };
        return $"'{Name}' has {DescribeInstanceCount(component.Instances)}. Write {Name}=1{range}.";
    }

    /// <summary>Converts the request for the analysis. Call it only if <see cref="GetValidationError"/> returned null.</summary>
    public FailedNode ToFailedNode() => new(Id, InstanceCount);

    private int? InstanceCount =>
        int.TryParse(InstanceCountText, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string DescribeInstanceCount(Count instances) =>
        instances switch
        {
            { IsUnknown: true } => "an unknown number of instances",
            { IsExact: true } => instances.Min == 1 ? "1 instance" : $"{instances} instances",
            { Min: { } guaranteedCount } => $"{instances} instances, of which {guaranteedCount} always run",
            _ => $"{instances} instances",
        };
}
