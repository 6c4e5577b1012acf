using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>A user setting that has no effect, because it matches nothing, is invalid or is outdated.</summary>
/// <param name="At">The location of the setting.</param>
/// <param name="Text">The setting and the reason why it has no effect, in one sentence.</param>
/// <param name="IsError">True if the setting is invalid; false if it is only outdated.</param>
public sealed record SettingRemark(SourcePosition At, string Text, bool IsError = true)
{
    /// <summary>True if the setting accepts the risk of a finding that the scan does not report.</summary>
    [JsonIgnore]
    public bool IsStale { get; init; }

    /// <summary>The name of the entry point, if the setting declares one and matches nothing; otherwise null.</summary>
    [JsonIgnore]
    public string? EntryPoint { get; init; }
}
