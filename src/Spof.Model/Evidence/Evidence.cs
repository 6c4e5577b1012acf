namespace Spof.Model;

/// <summary>Specifies the source of a piece of evidence. An evidence chain runs from code to configuration to manifest.</summary>
public enum EvidenceLayer
{
    Code,
    Config,
    Manifest,
}

/// <summary>Specifies how a fact or a link between two facts was established, strongest first.</summary>
public enum EvidenceCertainty
{
    /// <summary>The fact is written explicitly in a file.</summary>
    Declared,

    /// <summary>The fact was resolved through a reference, such as a key, a selector or a DNS name.</summary>
    Resolved,

    /// <summary>The fact was inferred from a name or from the similarity of names.</summary>
    Inferred,
}

/// <summary>One step in the evidence for a fact: its location, its text, and how it was established.</summary>
/// <param name="Layer">Code, configuration or manifest.</param>
/// <param name="At">File, line and column.</param>
/// <param name="Text">A short excerpt from that location, with all secrets removed.</param>
/// <param name="How">The way in which the step was established.</param>
public sealed record Evidence(
    EvidenceLayer Layer,
    SourcePosition At,
    string Text,
    EvidenceCertainty How = EvidenceCertainty.Declared
);
