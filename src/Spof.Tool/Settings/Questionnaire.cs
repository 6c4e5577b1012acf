using Spof.Analysis.Ranking;

namespace Spof.Tool.Settings;

/// <summary>Asks the questions of <c>spof init</c>. Each answer is analyzed at once, and decides the next question.</summary>
/// <param name="ask">Returns the choices that the user selects.</param>
/// <param name="apply">Records settings, and returns the result of a scan with them.</param>
/// <param name="output">Receives the headline and the first risks before the first question and after each answer.</param>
/// <param name="style">The width and color support of <paramref name="output"/>.</param>
internal sealed class Questionnaire(
    Func<Question, Task<List<Choice>>> ask,
    Func<List<SettingEntry>, Task<Assessment>> apply,
    TextWriter output,
    TerminalStyle style
)
{
    private const int RiskCount = 2;

    /// <summary>Asks the questions, and returns the result with all answers.</summary>
    public async Task<Assessment> RunAsync(Assessment assessment)
    {
        WriteRisks(assessment);
        var askedIds = new HashSet<string>();
        while (
            askedIds.Count < Question.MaxCountPerRun
            && QuestionFinder.FindAll(assessment).FirstOrDefault(q => !askedIds.Contains(q.Id)) is { } question
        )
        {
            askedIds.Add(question.Id);
            var settings = (await ask(question)).SelectMany(choice => choice.Settings).ToList();
            await output.WriteLineAsync();
            if (settings.Count > 0)
            {
                assessment = await apply(settings);
                WriteRisks(assessment);
            }
        }

        return assessment;
    }

    private void WriteRisks(Assessment assessment)
    {
        new ScanSummaryReport(output, assessment, style, FollowUpCommands.Default).WriteRisks(RiskCount);
        output.WriteLine();
    }
}
