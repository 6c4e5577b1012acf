namespace Spof.Reporting;

/// <summary>Combines the open questions of a scan into a few sentences.</summary>
internal static class QuestionText
{
    /// <summary>Returns one text for each kind of question, in the order of the ranking.</summary>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="questions">The open questions.</param>
    /// <param name="maxNames">The number of components that a question names. It counts the others.</param>
    public static List<string> DescribeAll(Assessment assessment, ImmutableArray<Question> questions, int maxNames)
    {
        var byKind = questions.ToLookup(question => question.Id.Split(':')[0]);
        string[] programs = [.. byKind["program"].Select(question => $"'{question.Id.Split(':', 2)[1]}'")];
        var servers =
            from row in assessment.FailureModes.Rows
            where row.IsQuestion
            group row by GetSubject(row) into rows
            let names = rows.DistinctBy(row => row.Name).SelectMany(row => ListNames(assessment, row)).Distinct()
            select Describe(rows.Key, rows.First(), Phrases.FormatAll([.. names], maxNames));
        string?[] setup =
        [
            byKind["target"].FirstOrDefault()?.Text,
            programs.Length == 0 ? null : $"Which workload runs {Phrases.FormatAll(programs, maxNames)}?",
            byKind.Contains("premise") ? "Are the assumptions above right?" : null,
        ];
        var setupText = string.Join(' ', setup.OfType<string>());
        return setupText.Length == 0 ? [.. servers] : [.. servers, setupText];
    }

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

    private static string Describe(Subject subject, FailureModeRow first, string names) =>
        subject switch
        {
            Subject.Replicas => $"Does production run at least two instances of {names}?",
            Subject.Condition => $"Is it true that {first.Condition}? Single points of failure may then be {names}.",
            _ => $"Is there automatic failover for {names}?",
        };

    /// <summary>Returns the name of a component with its loss, or the names of the programs that share a row.</summary>
    private static IEnumerable<string> ListNames(Assessment assessment, FailureModeRow row)
    {
        if (row is { Kind: ComponentKind.Workload, NodeId: not null, UnknownIds.Length: > 1 })
        {
            var components = assessment.System.Targets.First(target => target.Id == row.TargetId).Components;
            return row.UnknownIds.Join(components, id => id, component => component.Id, (_, component) => $"'{component.Name}'");
        }

        return [row.IsPlatformService ? $"the {row.Name} ({row.CountLoss()})" : $"'{row.Name}' ({row.CountLoss()})"];
    }

    private enum Subject
    {
        Failover,
        Replicas,
        Condition,
    }
}
