namespace Spof.Reporting;

/// <summary>Builds the table of dependencies. A row replaces the question and the note about the redundancy of its server.</summary>
internal sealed class PageDependencyBuilder(Assessment assessment, ScanHeadline headline)
{
    private readonly List<DependencyRow> _rows = [.. headline.Dependencies.All.Take(PageSection.MaxRows)];
    private readonly List<string> _targetIds = [.. assessment.System.AnalyzedTargets.Select(target => target.Id)];

    /// <summary>The open questions that the table replaces.</summary>
    public HashSet<Question> Questions => field ??= [.. _rows.Select(FindQuestion).OfType<Question>()];

    /// <summary>Returns true for a note that only says that the redundancy of a row is unknown.</summary>
    public bool Replaces(Finding note) =>
        note is { Level: FindingLevel.Note, Basis: PremiseBasis.Unknown }
        && _rows.Exists(row => row.Source.IsQuestion && row.Source.Failure == note.Fingerprint);

    public PageDependencies Build()
    {
        var table = headline.Dependencies;
        return new(
            DependencyTable.Headers,
            [.. _rows.Select(DescribeRow)],
            DependencyTable.MaxRows,
            table.OmittedCount + table.Rows.Count - _rows.Count
        );
    }

    private PageDependency DescribeRow(DependencyRow row) =>
        new(
            row.Name,
            row.Loss,
            row.Redundancy,
            _targetIds.IndexOf(row.Source.TargetId),
            row.Source is { NodeId: not null, UnknownIds: [_, _, ..] programIds }
                ? [.. programIds]
                : [PageAddresses.GetNodeId(row.Source)],
            PageQuestion.Create(FindQuestion(row))
        );

    private Question? FindQuestion(DependencyRow row)
    {
        var (source, subject) = (row.Source, row.Source.UnknownIds.FirstOrDefault());
        string[] ids =
        [
            source.IsPlatformService ? "ingress" : $"failover:{subject}",
            $"replicas:{subject}",
            $"redundancy:{source.Name}",
        ];
        return source.IsQuestion ? headline.Questions.FirstOrDefault(question => ids.Contains(question.Id)) : null;
    }
}
