using System.Text;
using System.Text.Json;
using Deque.AxeCore.Commons;
using PuppeteerSharp;
using Spof.Analysis;
using Spof.Analysis.Tests;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Samples;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>Tests the HTML report in a real browser.</summary>
[EndToEnd]
public sealed class PageTests(Browser browser) : IClassFixture<Browser>
{
    private const string Database = "k8s:shop/StatefulSet/orders-db";

    private static readonly string[] Views =
    [
        "tab=services",
        "view=flow",
        $"view=flow&part={Database}&gone={Database}",
        "view=domains&gone=domain:zone/eu-west-1a",
        "tab=findings",
        "tab=fixes",
        "tab=domains",
        "tab=load",
        "tab=budget",
        "tab=coverage",
        "tab=method",
    ];

    private static Task ShowAsync(IPage page, string state) =>
        page.EvaluateFunctionAsync(
            "state => { history.pushState(null, '', '#' + state); dispatchEvent(new PopStateEvent('popstate')); }",
            state
        );

    private static Task<string> GetTextAsync(IPage page, string selector) =>
        page.EvaluateFunctionAsync<string>("selector => document.querySelector(selector).textContent", selector);

    private static async Task TabToAsync(IPage page, string text)
    {
        for (
            var pressed = 0;
            !await page.EvaluateFunctionAsync<bool>(
                "text => document.activeElement.matches('button') && document.activeElement.textContent.startsWith(text)",
                text
            );
            pressed++
        )
        {
            Assert.True(pressed < 60, $"The keyboard does not reach '{text}'.");
            await page.Keyboard.PressAsync("Tab");
        }

        await page.Keyboard.PressAsync("Enter");
    }

    private static SystemModel CreateSystem(DeploymentTarget target) =>
        new()
        {
            Name = "random",
            Environment = "Production",
            Targets = [target],
        };

    [Fact]
    public async Task The_page_makes_no_requests_obeys_its_security_policy_and_shows_a_malicious_name_as_text()
    {
        using var shop = new ShopFixture();
        shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithHostileName());
        await using var page = await browser.NewPageAsync();
        List<string> requests = [],
            complaints = [];
        page.Request += (_, e) => requests.Add(e.Request.Url);
        page.Console += (_, e) => complaints.Add(e.Message.Text);
        page.PageError += (_, e) => complaints.Add(e.Message);

        await browser.OpenAsync(page, await Scanned.ScanFolderAsync(shop.Folder));
        foreach (var view in Views)
        {
            await ShowAsync(page, view);
            Assert.Equal(0, await page.EvaluateExpressionAsync<int>("document.querySelectorAll('img, a').length"));
        }

        await ShowAsync(page, "");
        Assert.Contains("<img src=x>", await GetTextAsync(page, "main"), StringComparison.Ordinal);
        Assert.StartsWith(
            "file:",
            Assert.Single(requests, url => !url.StartsWith("data:", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
        Assert.Empty(complaints);
        Assert.False(
            await page.EvaluateExpressionAsync<bool>(
                "document.body.append(Object.assign(document.createElement('script'), { text: 'window.ran = true' })), 'ran' in window"
            )
        );
    }

    [Fact]
    public async Task The_keyboard_alone_can_fail_a_component_and_try_its_fix_and_the_URL_keeps_the_state()
    {
        var sample = await Scanned.ScanSampleAsync("FragileShop");
        await using var page = await browser.NewPageAsync();
        await browser.OpenAsync(page, sample);

        await TabToAsync(page, "Map");
        await TabToAsync(page, "orders-db");
        await TabToAsync(page, "Simulate failure");
        Assert.Equal("Without orders-db: 4 of 6 services are affected.", await GetTextAsync(page, "[role=status]"));
        await TabToAsync(page, "Add a standby");
        await browser.OpenAsync(page, sample, new Uri(page.Url).Fragment[1..]);

        Assert.Equal("Without orders-db: no service is affected.", await GetTextAsync(page, "[role=status]"));
    }

    [ProgramTheory("chromium")]
    [InlineData("light", 1440)]
    [InlineData("dark", 390)]
    public async Task Axe_finds_no_violation_and_nothing_overlaps_or_is_clipped_in_any_view(string theme, int width)
    {
        const string Defects = """
            () => {
              const cards = [...document.querySelectorAll('.card')].map(card => card.getBoundingClientRect());
              const isBroken = word => {
                const range = new Range();
                range.selectNode(word);
                return /^[a-z]+$/i.test(word.textContent) && range.getClientRects().length > 1;
              };
              return [
                ...document.documentElement.scrollWidth > innerWidth ? ['the page is too wide'] : [],
                ...[...document.querySelectorAll('.card b')].flatMap(name => [...name.childNodes]).filter(isBroken).map(word => `broken: ${word.textContent}`),
                ...[...document.querySelectorAll('button, td, code, h1, h2')].filter(e => e.scrollWidth > e.clientWidth + 1).map(e => `cut: ${e.textContent}`),
                ...cards.filter((a, i) => cards.slice(0, i).some(b => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)).map(() => 'two boxes overlap'),
              ];
            }
            """;
        await using var page = await browser.NewPageAsync(width);
        await browser.OpenAsync(page, await Scanned.ScanSampleAsync("FragileShop"));
        await page.EvaluateExpressionAsync(new BundledAxeScriptProvider().GetScript());
        foreach (var view in Views)
        {
            await ShowAsync(page, $"theme={theme}&{view}");
            var violations = await page.EvaluateExpressionAsync<string[]>(
                "axe.run({ resultTypes: ['violations'] }).then(result => result.violations.map(v => `${v.id}: ${v.nodes[0].html}`))"
            );
            Assert.Empty(
                violations.Concat(await page.EvaluateFunctionAsync<string[]>(Defects)).Select(defect => $"{view}: {defect}")
            );
        }
    }

    [Fact]
    public async Task The_page_opens_with_the_services_and_a_service_expands_to_its_routes()
    {
        await using var page = await browser.NewPageAsync();
        await browser.OpenAsync(page, await Scanned.ScanSampleAsync("FragileShop"));

        await page.ClickAsync(".services summary");
        await page.WaitForSelectorAsync(".routes li");

        Assert.Equal("9 risks.", await GetTextAsync(page, "h1"));
        Assert.Contains(
            "orders3 routesrequires orders-db",
            await GetTextAsync(page, ".services summary"),
            StringComparison.Ordinal
        );
        Assert.StartsWith("GET /ordersrequires orders-db", await GetTextAsync(page, ".routes li"), StringComparison.Ordinal);
    }

    [ProgramTheory("chromium")]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    public async Task The_page_shows_each_service_in_the_state_that_the_fail_command_reports(string sample)
    {
        var assessment = await Scanned.ScanSampleAsync(sample);
        var target = assessment.System.AnalyzedTargets.Single();
        await using var page = await browser.NewPageAsync();
        await browser.OpenAsync(page, assessment);
        foreach (var id in target.Components.Where(c => c.CanFail).Select(c => c.Id).Concat(target.Domains.Select(d => d.Id)))
        {
            await ShowAsync(page, $"gone={Uri.EscapeDataString(id)}");
            var shown = await page.EvaluateExpressionAsync<string[]>(
                "[...document.querySelectorAll('.states summary')].map(row => row.innerText.match(/^\\S+/)[0] + row.lastChild.textContent.replaceAll(' ', ''))"
            );

            var expected = FailureSimulator
                .SimulateFailure(assessment.System, target.Id, [id])
                .Services.Select(s => $"{s.Service.Name}{s.State}".ToLowerInvariant());
            Assert.Equal(expected.Order(), shown.Order());
        }
    }

    [Fact]
    public async Task The_printed_page_includes_the_evidence()
    {
        await using var page = await browser.NewPageAsync();
        await browser.OpenAsync(page, await Scanned.ScanSampleAsync("FragileShop"));
        var pdf = Encoding.Latin1.GetString(await page.PdfDataAsync());
        Assert.StartsWith("%PDF", pdf, StringComparison.Ordinal);
        Assert.InRange(pdf.Split("/Type /Page\n").Length - 1, 3, 16);
    }

    [Fact]
    public async Task The_page_gives_no_all_clear_if_too_much_is_unknown()
    {
        using var folder = new TemporaryFolder().WithFile("Pulumi.yaml", "name: shop\nruntime: dotnet\n");
        await using var page = await browser.NewPageAsync();
        await browser.OpenAsync(page, await Scanned.ScanFolderAsync(folder.Root));
        Assert.StartsWith("Inconclusive", await GetTextAsync(page, "h1"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_page_simulation_matches_the_engine_on_a_thousand_random_systems()
    {
        await using var page = await browser.NewPageAsync();
        await page.AddScriptTagAsync(
            new AddTagOptions { Path = Checkout.GetPath("src", "Spof.Reporting", "Html", "Page", "simulation.js") }
        );
        var cases = Enumerable
            .Range(0, 1000)
            .Select(seed =>
            {
                var (random, target) = (new Random(seed), RandomSystems.Create(seed));

                // In every third system, a component runs on one instance of another. In every second system, load moves between
                // alternatives.
                target =
                    seed % 3 > 0
                        ? target
                        : target with
                        {
                            Components = target.Components.SetItem(
                                0,
                                target.Components[0] with
                                {
                                    HostedBy = target.Components[1].Id,
                                }
                            ),
                        };
                var system = CreateSystem(
                    target =
                        seed % 2 == 0
                            ? target
                            : target with
                            {
                                Components =
                                [
                                    .. target.Components.Select(c =>
                                        c with
                                        {
                                            Capacity = SystemBuilder.CreateCapacity(random.Next(150), 100),
                                        }
                                    ),
                                ],
                            }
                );
                FailedNode[] nodes =
                [
                    .. target.Components.Select(c => new FailedNode(c.Id, c.CanFail && random.Next(3) == 0 ? 1 : null)),
                    .. target.Domains.Select(d => new FailedNode(d.Id)),
                ];
                var losses = Enumerable
                    .Range(1, 4)
                    .Select(count => nodes.OrderBy(_ => random.Next()).Take(count).ToArray())
                    .ToArray();
                return (
                    Seed: seed,
                    Model: new FailureSimulationModel(system, target),
                    Losses: losses,
                    Answers: losses
                        .Select(lost =>
                            string.Concat(
                                FailureSimulator.SimulateFailure(system, target.Id, lost).Outcomes.Select(o => (int)o.State)
                            )
                        )
                        .ToArray()
                );
            })
            .ToArray();

        var simulated = await page.EvaluateFunctionAsync<string[][]>(
            "text => JSON.parse(text).map(({ model, losses }) => losses.map(lost => new Simulation(model).lose(new Map(lost.map(one => [one.id, one.instances ?? 0]))).entryPoints.flat().join('')))",
            JsonSerializer.Serialize(cases.Select(c => new { c.Model, c.Losses }), JsonSerializerOptions.Web)
        );

        Assert.Empty(
            cases
                .Where((c, i) => !c.Answers.SequenceEqual(simulated[i]))
                .Select(c => $"{c.Seed}: {string.Join(' ', c.Answers)}, not {string.Join(' ', simulated[c.Seed])}")
        );
        Assert.Equal("01234", string.Concat(cases.SelectMany(c => c.Answers).SelectMany(states => states).Distinct().Order()));
    }
}
