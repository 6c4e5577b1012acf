using Spof.Analysis;
using Spof.Analysis.Ranking;

namespace Spof.Reporting;

/// <summary>Builds the view "About this scan": what is unknown or assumed, the questions, and the accepted risks.</summary>
internal sealed class PageAboutBuilder(Assessment assessment, ScanHeadline headline)
{
    private const string AnswerHint =
        "Run 'spof init' in a terminal, or copy an answer to spof.yml. If the file has that key, add the entry to its list.";

    private readonly string[] _gaps = new ScanHeader(assessment, new(Width: 400, HasColor: false)).DescribeGaps();

    /// <summary>Returns the sentence below the headline.</summary>
    public string DescribeLead() =>
        assessment.Basis switch
        {
            _ when headline.IsInconclusive => string.Join(' ', ListCauses().Take(2)),
            AssessmentBasis.CodeAlone => "No production deployment was found, so the replica counts are unknown.",
            _ when headline.IsAllClear => "All inputs were read, and all calls are resolved.",
            _ when headline.Risks.All.Count > 0 => "Errors and warnings with the same cause count as one risk.",
            _ => "\"About this scan\" shows what is unknown.",
        };

    public PageSection[] Build(string version)
    {
        var checks = DoctorChecks.CheckSystem(assessment, FollowUpCommands.Default).OrderByDescending(check => check.State);
        var accepted = PageTable.Create(
            [.. AcceptedRiskList.ColumnHeaders.Select(Phrases.Capitalize)],
            new AcceptedRiskList(assessment.AnalyzedFindings).Rows
        );
        PageSection?[] sections =
        [
            headline.IsInconclusive ? new("Why the result is inconclusive", ListCauses()) : null,
            headline.Questions.IsEmpty
                ? null
                : new(Phrases.FormatCount(headline.Questions.Length, "question", "questions"), AnswerHint)
                {
                    Items = [.. headline.Questions.Select(DescribeQuestion)],
                },
            new("What was read", headline.IsInconclusive ? [] : _gaps) { Items = [.. checks.Select(DescribeCheck)] },
            CreateAssumptionSection(),
            accepted is null
                ? null
                : new("Accepted risks", "They do not fail the gate, but they count in the estimates.") { Table = accepted },
            new(
                "Method",
                $"spof {version} read the files. A component is down when too few of its instances run, or when something that it requires is down.",
                "A single point of failure is one instance, host, zone or third party whose failure takes a route or a job down.",
                "Each result is computed with the best and with the worst value of everything that is unknown. \"Down\" holds for both, and \"may be down\" only for the worst."
            ),
        ];
        return [.. sections.OfType<PageSection>()];
    }

    private static PageItem DescribeCheck(SystemCheck check)
    {
        var tone = check.State switch
        {
            CheckState.Ok => "up",
            CheckState.Warning => "warning",
            _ => "error",
        };
        var repair = check.Repair is null ? null : $"Fix: {check.Repair}";
        return new(
            tone,
            $"{Phrases.Capitalize(check.Name)}: {check.Text}",
            repair,
            PageSection.Limit(check.Details),
            Answers: []
        );
    }

    private static PageItem DescribeQuestion(Question question)
    {
        var answers = question
            .Choices.Where(choice => !choice.Settings.IsEmpty)
            .Select(choice => new PageAnswer(choice.Text, choice.Yaml.Split('\n')));
        return new("open", question.Text, $"{question.Evidence}.", Details: [], [.. answers]);
    }

    private string[] ListCauses()
    {
        string?[] causes = [QualityGate.FindInconclusiveCause(assessment), .. _gaps, MissingInput.FindRequest(assessment)];
        return
        [
            .. causes
                .OfType<string>()
                .Select(cause => Phrases.Capitalize(cause.TrimEnd('.')) + ".")
                .DefaultIfEmpty("Too little is known about the deployment."),
        ];
    }

    private PageSection CreateAssumptionSection()
    {
        var statements = assessment.System.Assumptions.Select(assumption => assumption.Statement).Distinct();
        var corrections = QuestionFinder
            .FindAll(assessment)
            .ExceptBy(headline.Questions.Select(open => open.Id), question => question.Id);
        string[] served = headline.ServedBy.IsEmpty
            ? []
            : [$"These services serve users: {Phrases.FormatList(headline.ServedBy, 12)}."];
        return new("What was assumed", PageSection.Limit(served.Concat(statements)))
        {
            Items = [.. corrections.Select(DescribeQuestion)],
        };
    }
}
