namespace Spof.Model;

/// <summary>Holds what later stages learn about a finding. They change this, and let <c>FindingDecider</c> derive the level.</summary>
public sealed record FindingStatus
{
    /// <summary>The status of a finding that was just decided.</summary>
    public static FindingStatus None { get; } = new();

    /// <summary>The entry under <c>rules</c> in <c>spof.yml</c> that sets the level; null if there is none.</summary>
    public RuleSetting? Setting { get; init; }

    /// <inheritdoc cref="Finding.Stated"/>
    public DeclaredAcceptance? Stated { get; init; }

    /// <inheritdoc cref="Finding.Acceptance"/>
    public Acceptance? Acceptance { get; init; }

    /// <inheritdoc cref="Finding.AcceptedElsewhere"/>
    public SkippedCheck? AcceptedElsewhere { get; init; }

    /// <summary>True if a comparison has found that the baseline does not cover the finding.</summary>
    public bool IsOutsideBaseline { get; init; }

    /// <inheritdoc cref="Finding.IsInBaseline"/>
    public bool IsInBaseline { get; init; }

    /// <summary>True if the compared change adds the finding, and it does harm while nothing is down.</summary>
    public bool IsAddedHarm { get; init; }

    /// <inheritdoc cref="Finding.ChangedLine"/>
    public Evidence? ChangedLine { get; init; }

    /// <summary>The key evidence whose text describes its line instead of quoting it.</summary>
    public ImmutableArray<Evidence> DescribedLines { get; init; } = [];

    /// <inheritdoc cref="Finding.Rank"/>
    public double Rank { get; init; }

    /// <inheritdoc cref="Finding.PossibleLoss"/>
    public LossExtent? PossibleLoss { get; init; }

    /// <inheritdoc cref="Finding.Advice"/>
    public string? Advice { get; init; }

    /// <inheritdoc cref="Finding.Edit"/>
    public FindingFix? Edit { get; init; }
}
