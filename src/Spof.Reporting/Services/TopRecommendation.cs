namespace Spof.Reporting;

/// <summary>Represents the fix for the first error or warning of the failure mode table.</summary>
/// <param name="NodeName">The name of the component or domain to change.</param>
/// <param name="Finding">The finding.</param>
internal sealed record TopRecommendation(string NodeName, Finding Finding)
{
    /// <summary>Returns the top recommendation, or null if no row has a fix.</summary>
    public static TopRecommendation? Find(FailureModeTable table) =>
        table.Rows.FirstOrDefault(row => row.IsConfirmed) is { } row ? new(row.Name, row.Finding!) : null;

    /// <summary>Returns a text such as "postgres. Add a standby with automatic failover."</summary>
    public override string ToString()
    {
        const int MaxLength = 170;

        var text = $"{NodeName}. {Finding.Remedy.GetAction()}";
        return text.Length <= MaxLength ? text : $"{NodeName}. {Finding.Remedy.GetShortAction()}";
    }
}
