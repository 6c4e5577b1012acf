namespace Spof.Analysis.Findings;

/// <summary>Represents what a rule has found. It has no level and no message; <see cref="FindingDecider"/> derives them.</summary>
internal abstract record Violation
{
    public required string RuleId { get; init; }

    /// <inheritdoc cref="Finding.Rule"/>
    public RuleTraits Rule { get; init; } = RuleTraits.Default;

    public required string NodeId { get; init; }

    public required string NodeName { get; init; }

    /// <summary>The problem in complete sentences. <see cref="FindingRenderer"/> adds the consequence and the action.</summary>
    public required string Problem { get; init; }

    /// <summary>The one remedy of the finding.</summary>
    public required Remedy Fix { get; init; }

    /// <summary>The basis of the evidence.</summary>
    public required PremiseBasis Basis { get; init; }

    public OutageCertainty Verdict { get; init; } = OutageCertainty.Certain;

    public FailureClass? Class { get; init; }

    /// <summary>The IDs of the components on the path from the failure to an entry point.</summary>
    public ImmutableArray<string> Witness { get; init; } = [];

    /// <inheritdoc cref="Finding.SubjectIds"/>
    public ImmutableArray<string> SubjectIds { get; init; } = [];

    public ImmutableArray<Evidence> Chain { get; init; } = [];

    /// <inheritdoc cref="Finding.KeyEvidence"/>
    public ImmutableArray<Evidence> KeyEvidence { get; init; } = [];

    /// <inheritdoc cref="Finding.CheckedInEvidence"/>
    public Evidence? CheckedInEvidence { get; init; }

    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>What the violation defeats; null if the ranking has shown nothing of that kind.</summary>
    public Contradiction? Contradiction { get; init; }

    public ImmutableSortedDictionary<string, string> Properties { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <inheritdoc cref="Finding.TargetId"/>
    public abstract string? TargetId { get; }

    /// <inheritdoc cref="Finding.Fingerprint"/>
    public abstract string Fingerprint { get; }

    /// <summary>The line to change; null without evidence.</summary>
    public Evidence? PrimaryEvidence => Finding.SelectPrimaryEvidence(Class, NodeId, Witness, Chain);

    /// <summary>Returns the violation with the location of the substituted value after each piece of evidence from a template.</summary>
    public Violation AddTemplateValues()
    {
        if (Chain.All(e => e.At.ValuePosition is null))
        {
            return this;
        }

        var chain = Chain.SelectMany(e =>
            e.At.ValuePosition is { } value ? [e, e with { At = value, Text = "its value" }] : new[] { e }
        );
        var keyEvidence = KeyEvidence.IsEmpty ? [PrimaryEvidence!] : KeyEvidence;
        return this with
        {
            Chain = [.. chain],
            KeyEvidence = [.. keyEvidence.Select(e => e with { At = e.At.ValuePosition ?? e.At })],
        };
    }

    /// <summary>Returns the violation at the line that uses a downloaded file, in which code scanning cannot show an alert.</summary>
    public Violation MoveOutOfDownloads(ImmutableArray<DownloadedFolder> downloads) =>
        PrimaryEvidence is { At: var position } && downloads.FirstOrDefault(d => d.Contains(position)) is { } download
            ? this with
            {
                CheckedInEvidence = download.Origin,
                Chain = Chain.Add(download.Origin),
            }
            : this;
}
