using static Spof.Model.SettingEntry;

namespace Spof.Analysis.Ranking;

/// <summary>Finds the questions that <c>spof init</c> asks and that the reports list.</summary>
public static class QuestionFinder
{
    /// <summary>The largest number of components or deployments that one question offers.</summary>
    internal const int MaxCandidates = 8;

    private const int MaxRowsPerTarget = 30;

    /// <summary>Returns the facts that may change a result, the most important first. The headline, the gate and JSON count these.</summary>
    public static ImmutableArray<Question> FindOpen(Assessment assessment) => Sort(CreateOpenQuestions(assessment));

    /// <summary>Returns the open questions that <c>spof.yml</c> can answer, and the question about the primary function.</summary>
    /// <returns>No questions for a merged system, which has no <c>spof.yml</c>.</returns>
    public static ImmutableArray<Question> FindAll(Assessment assessment)
    {
        var questions = CreateOpenQuestions(assessment).Append(CreateServiceQuestion(assessment.System));
        return assessment.System.Repositories.IsEmpty ? Sort(questions.Where(q => q.Question?.Choices.Length > 0)) : [];
    }

    /// <summary>The impact of a question is the share of the primary function that it is about. The deployment decides all others.</summary>
    private static IEnumerable<(Question? Question, double Impact)> CreateOpenQuestions(Assessment assessment)
    {
        var system = assessment.System;
        var servers =
            from target in system.AnalyzedTargets
            let factory = system.Repositories.IsEmpty && !target.IsDevelopmentSetup ? new ServerQuestionFactory(target) : null
            from row in assessment.FailureModes.Rows.Where(row => row.TargetId == target.Id && row.IsQuestion).Index()
            let answerable = row.Index < MaxRowsPerTarget && !row.Item.UnknownIds.IsEmpty ? factory?.Create(row.Item) : null
            select (Question: answerable ?? CreateQuestionWithoutChoices(row.Item), Impact: EstimateImpact(row.Item));
        var guesses = assessment.UnacceptedFindings.SelectMany(PremisePolicy.CreateQuestions).Select(question => (question, 0.0));
        return system.Repositories.IsEmpty
            ? [(CreateTargetQuestion(system), double.MaxValue), .. CreateProgramQuestions(system), .. servers, .. guesses]
            : [.. servers];
    }

    private static Question CreateQuestionWithoutChoices(FailureModeRow row) =>
        new($"redundancy:{row.Name}", $"Is {row.Name} redundant in production?", $"Loss if it fails: {row.DescribeLoss()}", []);

    private static ImmutableArray<Question> Sort(IEnumerable<(Question? Question, double Impact)> questions) =>
        [
            .. questions
                .OrderByDescending(q => q.Impact)
                .Select(q => q.Question)
                .OfType<Question>()
                .DistinctBy(q => q.Id)
                .Select(Complete),
        ];

    /// <summary>Returns how much of the primary function an answer is likely to decide. The factors are judgments.</summary>
    private static double EstimateImpact(FailureModeRow row)
    {
        var provenShare = row.Loss.IsProven ? row.Loss.Share : 0;
        var possibleShare = row.Loss.Possible?.Share ?? 0;
        return row switch
        {
            { IsPlatformService: true } => provenShare * 0.1,
            { Kind: ComponentKind.Database } => provenShare + (possibleShare * 0.6),
            _ => (provenShare * 0.8) + (possibleShare * 0.05),
        };
    }

    /// <summary>Adds the last choice, and makes the scanned text safe to display.</summary>
    private static Question Complete(Question question)
    {
        const int MaxLength = 500;
        var unknown = new Choice("I don't know", []) { IsDefault = !question.Choices.Any(choice => choice.IsDefault) };
        return question with
        {
            Text = SafeText.MakeSafe(question.Text, MaxLength),
            Evidence = SafeText.MakeSafe(question.Evidence, MaxLength),
            Choices =
            [
                .. question.Choices.Select(choice => choice with { Text = SafeText.MakeSafe(choice.Text, MaxLength) }),
                unknown,
            ],
        };
    }

    private static Question? CreateTargetQuestion(SystemModel system)
    {
        if (system.ProductionCandidates is not [var first, ..] candidates)
        {
            return null;
        }

        var productionIds = system.AnalyzedTargets.Where(t => !t.IsDevelopmentSetup).Select(t => t.Id);
        var assumed = candidates.IntersectBy(productionIds, c => c.TargetId).Select(c => c.Name).ToList();
        var choices = candidates
            .Take(MaxCandidates)
            .Select(c => CreateChoice($"{c.Name} (in {GetFolder(c.At)})", [c.Name]))
            .ToList();
        if (assumed.Count > 1)
        {
            choices.Insert(0, CreateChoice($"All of {Phrases.FormatList(assumed)}", assumed));
        }

        choices.Add(CreateChoice("None of these: analyze the code only", [TargetSetting.None]));
        var evidence = $"{first.At}: no pipeline or name shows whether this is production";
        return new("target", "Which deployment is production?", evidence, [.. choices]);

        Choice CreateChoice(string text, List<string> names) =>
            new(text, [.. names.Select(name => new SettingEntry("targets", Quote(name)))])
            {
                IsDefault = names.SequenceEqual(assumed),
            };
    }

    /// <summary>Returns the chart or the folder that contains a file.</summary>
    private static string GetFolder(SourcePosition position)
    {
        var folders = position.Path.Split('/').SkipLast(1).TakeWhile(name => name != "templates");
        return string.Join('/', folders.DefaultIfEmpty("the root folder"));
    }

    private static IEnumerable<(Question?, double)> CreateProgramQuestions(SystemModel system)
    {
        var sizes = system.Projects.DistinctBy(p => p.Id).ToDictionary(p => p.Id, p => Math.Sqrt(p.Entries.Length + 1));
        foreach (var program in system.HasProductionDeployment ? system.UnjoinedPrograms : [])
        {
            var workloads = system
                .AnalyzedTargets.SelectMany(t => t.Unlinked)
                .Where(u => u.IsProject && u.From == program.From)
                .SelectMany(u => u.Candidates)
                .Distinct();
            var choices = SortByResemblance(workloads, name => name, program.Text)
                .Select(name => CreateChoice($"In {name}", Quote(name)))
                .ToList();
            var evidence = $"{program.Evidence.FirstOrDefault()?.At}: no workload is known to run it";
            var question = new Question(
                $"program:{program.Text}",
                $"Where does {program.Text} run?",
                evidence,
                [.. choices, CreateChoice("Not in production", "none")]
            );

            // A program that finds its workload brings all its routes and dependencies into the result.
            var size = sizes.GetValueOrDefault(program.From) / sizes.Values.Append(1).Max();
            yield return (question, choices.Count > 0 ? 2 * size : size / 10);

            Choice CreateChoice(string text, string workload) =>
                new(text, [new("programs", $"{{ project: {Quote(program.Text)}, runsIn: {workload} }}")]);
        }
    }

    private static (Question? Question, double Impact) CreateServiceQuestion(SystemModel system)
    {
        var services = (
            from target in system.AnalyzedTargets
            from service in new ServiceMap(target).Services
            where service.Role is not (ServiceRole.Internal or ServiceRole.Gateway)
            orderby service.Routes.Length descending
            select (Target: target, Service: service)
        )
            .DistinctBy(s => s.Service.Id)
            .ToList();
        var primary = services.FindAll(s => s.Service.Tier < EntryPoint.SideTier);
        if (
            services.Count < 2
            || primary.Count == 0
            || system.AnalyzedTargets.SelectMany(t => t.EntryPoints).Any(e => e.IsNamedByUser)
        )
        {
            return default;
        }

        const int MaxServices = 2 * MaxCandidates;
        var (mainTarget, main) = primary[0];
        var confirmation = CreateChoice(
            $"As assumed: {Phrases.FormatList(primary.Select(s => s.Service.Name))}",
            primary[0],
            main.Tier
        ) with
        {
            IsDefault = true,
        };
        var removals = primary
            .Take(MaxServices)
            .Select(s =>
                CreateChoice($"{s.Service.Name} does not serve users", s, EntryPoint.SideTier) with
                {
                    CheckBox = (s.Service.Name, true),
                }
            );
        var additions = services
            .Except(primary)
            .Take(MaxCandidates)
            .Select(s =>
                CreateChoice($"{s.Service.Name} serves users too", s, tier: 1) with
                {
                    CheckBox = (s.Service.Name, false),
                }
            );
        var position = mainTarget.Components.First(c => c.Id == main.Id).Evidence.FirstOrDefault()?.At;
        var evidence = $"{position}: {main.Name} has the most routes. The failure of a service that you leave out is only a note";
        var question = new Question(
            "services",
            "Which services do your users depend on?",
            evidence,
            [confirmation, .. removals, .. additions]
        )
        {
            AllowsSeveral = true,
        };
        return (question, 1 - (Math.Sqrt(main.Routes.Length) / services.Sum(s => Math.Sqrt(s.Service.Routes.Length))));

        static Choice CreateChoice(string text, (DeploymentTarget Target, Service Service) subject, int tier) =>
            new(
                text,
                [
                    new(
                        "entryPoints",
                        $"{{ name: {Quote(subject.Service.Name)}, match: {{ node: {ServerQuestionFactory.QuoteName(subject.Target, subject.Service.Id)} }}, tier: {tier} }}"
                    ),
                ]
            );
    }

    /// <summary>Returns the first candidates, those whose names share the most words with a text first.</summary>
    internal static IEnumerable<T> SortByResemblance<T>(IEnumerable<T> candidates, Func<T, string> getName, string text)
    {
        return candidates.OrderByDescending(CountSharedLetters).Take(MaxCandidates);

        int CountSharedLetters(T candidate) =>
            getName(candidate)
                .Split('-', '_', '.')
                .Where(word => text.Contains(word, StringComparison.OrdinalIgnoreCase))
                .Sum(word => word.Length);
    }
}
