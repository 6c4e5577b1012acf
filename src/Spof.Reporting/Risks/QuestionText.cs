namespace Spof.Reporting;

/// <summary>Combines the open questions of a scan into a few sentences.</summary>
internal static class QuestionText
{
    /// <summary>Returns one text for each kind of question, in the order of the ranking.</summary>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="maxNames">The number of components that a question names. It counts the others.</param>
    public static List<string> DescribeAll(Assessment assessment, int maxNames) =>
        [
            .. from row in assessment.FailureModes.Rows
            where row.IsQuestion
            group row by GetSubject(row) into rows
            select Describe(rows.Key, [.. rows], maxNames),
        ];

    /// <summary>Returns a question about the guesses that may be the only reason why the gate passes; null if there are none.</summary>
    public static string? DescribeGuesses(Assessment assessment)
    {
        var guesses = assessment.System.GuessedAssumptions.Select(guess => Phrases.GetFirstSentence(guess.Statement)).ToList();
        var mayPass =
            assessment.Basis != AssessmentBasis.Inconclusive
            && assessment.UnacceptedFindings.All(f => f.Level < FindingLevel.Error);
        return mayPass && guesses.Count > 0 ? $"Is this right? {string.Join(' ', guesses)}" : null;
    }

    private static Subject GetSubject(FailureModeRow row)
    {
        var isOwnProgram =
            row is { Kind: ComponentKind.Workload, UnknownIds.IsEmpty: false, NodeId: { } id }
            && new NodeId(id) is { IsHost: false, IsUndeclared: false };
        return row switch
        {
            { Condition: not null, Failure: null, Weaknesses.IsEmpty: true } => Subject.Condition,
            _ when isOwnProgram || row.IsPlatformService => Subject.Replicas,
            _ => Subject.Failover,
        };
    }

    private static string Describe(Subject subject, List<FailureModeRow> rows, int maxNames)
    {
        string[] names = [.. rows.Select(row => $"{FormatName(row)} ({row.CountLoss()})").Distinct()];
        var list = Phrases.FormatAll(names, maxNames);
        return subject switch
        {
            Subject.Replicas => $"Does production run at least two instances of {list}?",
            Subject.Condition => $"Is it true that {rows[0].Condition}? Single points of failure may then be {list}.",
            _ => $"Is there automatic failover for {list}?",
        };
    }

    /// <summary>Quotes the name of one component. Other rows have a list of programs or a description.</summary>
    private static string FormatName(FailureModeRow row) =>
        row switch
        {
            { IsPlatformService: true } => $"the {row.Name}",
            { Kind: ComponentKind.Workload, NodeId: not null, UnknownIds.Length: > 1 } => row.Name,
            _ => $"'{row.Name}'",
        };

    private enum Subject
    {
        Failover,
        Replicas,
        Condition,
    }
}
