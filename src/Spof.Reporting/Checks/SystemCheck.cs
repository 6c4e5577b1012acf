using System.Text.Json.Serialization;

namespace Spof.Reporting;

/// <summary>How much of something was understood.</summary>
public enum CheckState
{
    /// <summary>All of it.</summary>
    Ok,

    /// <summary>Some of it is missing from the answer.</summary>
    Warning,

    /// <summary>So little that there is no answer.</summary>
    Error,
}

/// <summary>One part of a scan: what was found and read, what was not, and what mends it.</summary>
/// <param name="Name">What is looked at, such as "packages".</param>
/// <param name="State">How much of it was understood.</param>
/// <param name="Text">What was found, in one sentence.</param>
public sealed record SystemCheck(string Name, CheckState State, string Text)
{
    /// <summary>Places or names that the sentence is about.</summary>
    public ImmutableArray<string> Details { get; init; } = [];

    /// <summary>A command, or what to write into which file; null where nothing needs mending or nothing of that kind helps.</summary>
    public string? Repair { get; init; }

    /// <summary>The entries of <c>spof.yml</c> that supply what is missing.</summary>
    [JsonIgnore]
    public ImmutableArray<SuggestedSetting> Settings { get; init; } = [];
}
