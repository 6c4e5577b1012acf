using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies the source of a piece of evidence. An evidence chain runs from code to configuration to manifest.</summary>
public enum EvidenceLayer
{
    Code,
    Config,
    Manifest,
}

/// <summary>One step in the evidence for a fact: its location, its text, and how it was established.</summary>
/// <param name="Layer">Code, configuration or manifest.</param>
/// <param name="At">File, line and column.</param>
/// <param name="Text">A short excerpt from that location.</param>
/// <param name="Basis">The way in which the step was established.</param>
public sealed record Evidence(
    EvidenceLayer Layer,
    SourcePosition At,
    string Text,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault), JsonPropertyOrder(1)]
        PremiseBasis Basis = PremiseBasis.Read
)
{
    /// <summary>A short excerpt from the location, without recognized secrets; a placeholder if Git ignores the file.</summary>
    public string Text { get; init; } = IgnoredFiles.Current.Contains(At?.Path ?? "") ? IgnoredFiles.Placeholder : Text;

    /// <summary>True if the line only suggests the fact.</summary>
    [JsonIgnore]
    public bool IsGuess => Basis == PremiseBasis.Guessed;

    /// <summary>Returns a copy that is a guess if the condition is true, and otherwise this step.</summary>
    public Evidence MarkAsGuess(bool condition = true) => condition ? this with { Basis = PremiseBasis.Guessed } : this;
}
