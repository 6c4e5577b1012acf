using Spof.Analysis;
using Spof.Analysis.Ranking;

namespace Spof.Reporting;

/// <summary>Builds the view "About this scan": what is unknown or assumed, the questions, and the accepted risks.</summary>
internal sealed class PageAboutBuilder(Assessment assessment, ScanHeadline headline)
{
    private const string AnswerHint = "Choose answers to get their text for spof.yml, or run 'spof init' in a terminal.";
    private const string Ranking = "The risks are ranked, the most urgent first. Findings with the same cause count as one risk.";
    private const int MaxSources = 4;
    private const int ShortCommitLength = 8;

    private readonly ScanHeader _header = new(assessment, new(Width: 400, HasColor: false));

    private string[] Gaps => field ??= _header.DescribeGaps();

    /// <summary>Returns the sentences below the headline.</summary>
    public string DescribeLead()
    {
        var hasRisks = headline.Risks.All.Count > 0;
        var basis = assessment.Basis switch
        {
            _ when headline.IsInconclusive => string.Join(' ', ListCauses().Take(2)),
            AssessmentBasis.CodeAlone => "No production deployment was found, so the replica counts are unknown.",
            _ when headline.IsAllClear => "All inputs were read, and all calls are resolved.",
            _ => hasRisks ? "" : "\"About this scan\" shows what is unknown.",
        };
        return hasRisks ? $"{basis} {Ranking}".TrimStart() : basis;
    }

    /// <summary>Returns a sentence such as "Analyzed: deploy/k8s, in the working tree of commit 1a2b3c4d."</summary>
    public string DescribeSources(string? commit)
    {
        var version = commit is null ? "" : $", in the working tree of commit {commit[..ShortCommitLength]}";
        return $"Analyzed: {Phrases.FormatList(_header.GetSources(), MaxSources)}{version}.";
    }

    /// <param name="version">The version of the tool.</param>
    /// <param name="questionsInTable">The open questions that the table of dependencies replaces.</param>
    public PageSection[] Build(string version, HashSet<Question> questionsInTable)
    {
        var checks = DoctorChecks.CheckSystem(assessment, FollowUpCommands.Default).OrderByDescending(check => check.State);
        var accepted = PageTable.Create(
            [.. AcceptedRiskList.ColumnHeaders.Select(Phrases.Capitalize)],
            new AcceptedRiskList(assessment.AnalyzedFindings).Rows
        );
        PageSection?[] sections =
        [
            headline.IsInconclusive ? new("Why the result is inconclusive", ListCauses()) { IsPrinted = true } : null,
            headline.Questions.IsEmpty ? null : CreateQuestionSection(questionsInTable),
            new("What was read", headline.IsInconclusive ? [] : Gaps) { Items = [.. checks.Select(DescribeCheck)] },
            CreateAssumptionSection(),
            accepted is null
                ? null
                : new("Accepted risks", "They do not fail the gate, but they count in the estimates.")
                {
                    Table = accepted,
                    IsPrinted = true,
                },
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
        return new(tone, $"{Phrases.Capitalize(check.Name)}: {check.Text}", repair, PageSection.Limit(check.Details));
    }

    private static PageItem DescribeQuestion(Question question) =>
        new("open", question.Text, $"{question.Evidence}.", Details: [], PageQuestion.Create(question));

    private PageSection CreateQuestionSection(HashSet<Question> inTable)
    {
        var title = Phrases.FormatCount(headline.Questions.Length, "question", "questions");
        string[] reference = inTable.Count == 0 ? [] : [$"The table under \"Risks\" has {inTable.Count} about redundancy."];
        return new(title, [AnswerHint, .. reference])
        {
            Items = [.. headline.Questions.Except(inTable).Select(DescribeQuestion)],
        };
    }

    private string[] ListCauses()
    {
        string?[] causes = [QualityGate.FindInconclusiveCause(assessment), .. Gaps, MissingInput.FindRequest(assessment)];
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
