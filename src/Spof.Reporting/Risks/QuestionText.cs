using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Chooses the one question that a report asks. The table of dependencies shows what else is unknown.</summary>
internal static class QuestionText
{
    /// <summary>Returns the first question whose answer can change the verdict; null if there is none.</summary>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="questions">The open questions.</param>
    public static string? FindDecisive(Assessment assessment, ImmutableArray<Question> questions)
    {
        var byKind = questions.ToLookup(question => question.Id.Split(':')[0], question => question.Text);
        if (byKind["target"].FirstOrDefault() is { } target)
        {
            return target;
        }

        // The other answers can only add errors.
        if (assessment.UnacceptedFindings.Any(finding => finding is { Level: FindingLevel.Error, IsInBaseline: false }))
        {
            return null;
        }

        var guess = QualityGate.IsInconclusive(assessment) ? null : assessment.System.GuessedAssumptions.FirstOrDefault();
        return byKind["program"].Concat(byKind["premise"]).FirstOrDefault()
            ?? (guess is null ? null : $"Is this right? {Phrases.GetFirstSentence(guess.Statement)}");
    }
}
