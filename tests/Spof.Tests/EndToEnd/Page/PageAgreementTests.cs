using System.Text.RegularExpressions;
using PuppeteerSharp;
using Spof.Analysis;
using Spof.Analysis.Tests;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Fixing;
using Spof.Tool.Tests.Joins;
using Spof.Tool.Tests.Samples;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>The HTML report says what the terminal says, and what a user copies from it works.</summary>
[EndToEnd]
[Collection(nameof(Browser))]
public sealed class PageAgreementTests(Browser browser)
{
    /// <summary>Returns the heading, and "name:state" for each service in the panel, on its card and in the row of the table.</summary>
    private const string ReadMap = """
        id => {
          history.pushState(null, '', '#' + new URLSearchParams({ target: window.target, gone: id, view: 'domains' }));
          dispatchEvent(new PopStateEvent('popstate'));
          document.querySelectorAll('.more').forEach(button => button.click());
          document.querySelectorAll('.more:not([hidden])').forEach(button => button.click());
          const list = (root, selector) => [...root.querySelectorAll(selector)];
          const describe = (row, selector) => list(row, selector).map(name => `${name.textContent}:${row.querySelector('.mark')?.textContent.replace(/ in part$| /g, '')}`);
          const tableRow = list(document, '[data-failure]').find(button => button.dataset.failure === id)?.closest('tr');
          return [
            [document.querySelector('.impact h2').textContent],
            list(document, '.states summary').flatMap(row => describe(row, '.name')),
            list(document, '.card').flatMap(card => describe(card, 'b')),
            tableRow ? list(tableRow, '.row').flatMap(row => describe(row, '.name')) : [],
          ];
        }
        """;

    [ProgramTheory("chromium")]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    [InlineData("FragileShopAppHost")]
    [InlineData("Bookings")]
    public async Task The_page_of_a_sample_agrees_with_the_scan_and_the_fail_command(string sample)
    {
        await using var page = await browser.NewPageAsync();
        await AssertAgreementAsync(page, await Scanned.ScanSampleAsync(sample));
    }

    [LongFact]
    public async Task The_page_of_a_generated_system_with_two_deployments_agrees_with_the_scan_and_the_fail_command()
    {
        await using var page = await browser.NewPageAsync();
        foreach (var seed in Enumerable.Range(0, 12))
        {
            var system = new SystemModel
            {
                Name = "random",
                Environment = "Production",
                Targets = [RandomSystems.Create(seed), RandomSystems.Create(seed + 100) with { Id = "second" }],
            };
            await AssertAgreementAsync(
                page,
                SystemAnalyzer.Analyze(system, AnalysisOptions.Default, TestContext.Current.CancellationToken)
            );
        }
    }

    [Fact]
    public async Task A_zone_may_hold_an_instance_of_its_region_and_a_job_is_down_with_its_region()
    {
        var region = SystemBuilder.CreatePlacement(FailureDomainKind.Region, ("north", 1));
        var assessment = new SystemBuilder()
            .AddDomain(FailureDomainKind.Region, "north")
            .AddDomain(FailureDomainKind.Zone, "a", "domain:region/north")
            .AddDomain(FailureDomainKind.Zone, "b", "domain:region/north")
            .AddComponent("web", 2, placements: SystemBuilder.CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1)))
            .AddComponent(SystemBuilder.CreateComponent("ledger") with { Kind = ComponentKind.Database, Placements = [region] })
            .AddComponent("nightly", 1, placements: region)
            .AddDependency("web", "ledger")
            .AddEntryPoint("web")
            .AddEntryPoint("nightly", kind: EntryPointKind.ScheduledJob)
            .Analyze();
        await using var page = await browser.NewPageAsync();
        await AssertAgreementAsync(page, assessment);

        await page.ShowAsync("gone=domain:zone/a");
        Assert.Equal(["webmay be down", "nightlyup"], await page.GetTextsAsync(".states summary"));
        Assert.Matches("may fail with any: .*ledger", await page.GetTextAsync(".failures"));
        await page.ShowAsync("gone=domain:region/north");
        Assert.Equal(["down", "down"], await page.GetTextsAsync(".states .mark"));
    }

    [Fact]
    public async Task A_service_whose_client_has_no_known_caller_is_unknown_and_the_page_says_why()
    {
        var system = new SystemBuilder()
            .AddComponent("web", 2)
            .AddComponent("ledger", 1)
            .AddDependency("web", "ledger", DependencyStrength.Soft, phase: UsagePhases.Background)
            .AddEntryPoint("web")
            .Build();
        var target = system.Targets[0];
        target = target with { Dependencies = [target.Dependencies[0] with { Callers = ClientCallers.Unresolved }] };
        await using var page = await browser.NewPageAsync();
        await AssertAgreementAsync(
            page,
            SystemAnalyzer.Analyze(
                system with
                {
                    Targets = [target],
                },
                AnalysisOptions.Default,
                TestContext.Current.CancellationToken
            )
        );

        await page.ShowAsync("gone=ledger");
        Assert.Equal(
            ["web: it has a client of ledger, whose callers were not found."],
            await page.GetTextsAsync(".impact .lines li")
        );
    }

    [ProgramTheory("chromium")]
    [InlineData("\n", "")]
    [InlineData("\r\n", "\uFEFF")]
    public async Task Git_applies_each_copied_diff(string lineEnding, string byteOrderMark)
    {
        using var folder = FixFolder.CopySample("FragileShop");
        folder.Add("deploy/k8s/edge.yaml", byteOrderMark + folder.Read("deploy/k8s/edge.yaml").ReplaceLineEndings(lineEnding));
        using var output = new TemporaryFolder();
        await ShopFixture.RunAsync("scan", folder.Root, "--fixes", "all", "-o", output["report.html"]);
        await using var page = await browser.NewPageAsync();
        await Browser.OpenFileAsync(page, output["report.html"]);
        await page.ExpandAllAsync();

        var diffs = await page.CopyAllAsync("Copy the diff for git apply");

        Assert.Contains(diffs, diff => diff.Contains("+++ b/deploy/k8s/edge.yaml", StringComparison.Ordinal));
        Assert.Contains(diffs, diff => diff.Contains(".cs\n", StringComparison.Ordinal));
        await ExternalPrograms.CommitAsync(folder.Root);
        foreach (var diff in diffs)
        {
            await File.WriteAllTextAsync(output["edit.diff"], diff, TestContext.Current.CancellationToken);
            await ExternalPrograms.RunGitAsync(folder.Root, "apply", output["edit.diff"]);
            Assert.NotEmpty(await ExternalPrograms.RunGitAsync(folder.Root, "status", "--short"));
            await ExternalPrograms.RunGitAsync(folder.Root, "stash", "--include-untracked");
        }
    }

    private static string Describe(ServiceOutcome outcome) =>
        $"{outcome.Service.Name}:{outcome.State.ToString().ToLowerInvariant()}";

    private static async Task AssertMapAgreesAsync(IPage page, SystemModel system, DeploymentTarget target, string id)
    {
        var result = FailureSimulator.SimulateFailure(system, target.Id, [id]);
        using var screen = new StringWriter();
        new FailCommandReport(screen, target, result, new(2000, HasColor: false)).Write();
        var affected = result.Services.Where(service => service.State != RouteState.Up).ToList();
        var hasRow =
            target.Domains.Any(domain => domain.Id == id)
            || target.Components.Any(c => c.Id == id && c.Kind == ComponentKind.ThirdParty);

        var shown = await page.EvaluateFunctionAsync<string[][]>(ReadMap, id);

        Assert.Equal(new StringReader(screen.ToString()).ReadLine(), shown[0][0]);
        Assert.Equal(result.Services.Select(Describe).Order(), shown[1].Order());
        Assert.All(affected, service => Assert.DoesNotContain($"{service.Service.Name}:undefined", shown[2]));
        Assert.Equal(hasRow ? affected.Select(Describe).Order() : [], shown[3].Order());
    }

    private async Task AssertAgreementAsync(IPage page, Assessment assessment)
    {
        var screen = assessment.GetScreen();
        var scan = new ScanHeadline(assessment);
        await browser.OpenAsync(page, assessment);

        var headline = (await page.GetTextAsync("h1")).TrimEnd('.');
        var statements = await page.GetTextsAsync(".risks .blocks > li > .statement");
        Assert.Contains($": {headline} (", screen, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(Regex.Match(headline, @"\d+ risks?").Value, string.Concat(await page.GetTextsAsync(".risks h2")));
        string[] blocks = [.. Regex.Matches(screen, @"(?m)^[✖!] (.*)  SPOF\d+$").Select(block => block.Groups[1].Value)];
        Assert.Equal(blocks, statements.Take(Math.Max(1, blocks.Length)));
        Assert.Equal(
            scan.Dependencies.Rows.SelectMany(row => new[] { row.Name, row.Loss, row.Redundancy }),
            await page.GetTextsAsync(".dependencies td:not(:last-child), .dependencies td:last-child > span")
        );

        await page.ShowAsync("tab=about");
        Assert.Equal(
            Regex.Match(headline, @"\d+ questions?").Value,
            string.Concat((await page.GetTextsAsync("h2")).Where(title => title.Contains("question", StringComparison.Ordinal)))
        );

        var names = new PageNames(assessment, new(assessment));
        var system = assessment.System with { Targets = [.. assessment.System.Targets.Select(names.Rename)] };
        foreach (var (position, target) in system.AnalyzedTargets.Index())
        {
            await page.EvaluateExpressionAsync($"window.target = {position}");
            foreach (var id in target.Components.Where(c => c.CanFail).Select(c => c.Id).Concat(target.Domains.Select(d => d.Id)))
            {
                await AssertMapAgreesAsync(page, system, target, id);
            }
        }
    }
}
