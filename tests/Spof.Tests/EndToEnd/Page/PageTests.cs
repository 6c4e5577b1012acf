using System.Text.Json;
using System.Text.RegularExpressions;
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
[Collection(nameof(Browser))]
public sealed class PageTests(Browser browser)
{
    private const string Database = "k8s:shop/StatefulSet/orders-db";
    private const string DatabaseName = "PostgreSQL (orders-db)";

    private static readonly string[] Views =
    [
        "tab=risks",
        "about=k8s:shop/Deployment/edge",
        "view=flow",
        $"view=flow&part={Database}&gone={Database}",
        "view=domains&gone=domain:zone/eu-west-1a",
        "tab=estimates",
        "tab=about",
    ];

    private static async Task MoveToAsync(IPage page, string text, string key = "Tab")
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
            await page.Keyboard.PressAsync(key);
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
            await page.ShowAsync(view);
            Assert.Equal(0, await page.EvaluateExpressionAsync<int>("document.querySelectorAll('img, a').length"));
        }

        await page.ShowAsync("tab=risks");
        await page.ExpandAllAsync();
        await page.PreparePrintAsync();
        Assert.Equal(0, await page.EvaluateExpressionAsync<int>("document.querySelectorAll('img, a').length"));
        Assert.Contains("<img src=x>", await page.GetTextAsync("main"), StringComparison.Ordinal);
        Assert.All(requests, url => Assert.Matches($"^(data:|{Regex.Escape(page.Url.Split('#')[0])})", url));

        // Firefox logs the time stamp that the benchmark reads.
        Assert.Empty(complaints.Except(["first view"]));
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

        await MoveToAsync(page, "Map");
        await MoveToAsync(page, "edge");
        await MoveToAsync(page, DatabaseName, "ArrowRight");
        await MoveToAsync(page, "Simulate failure");
        Assert.Equal($"Without {DatabaseName}, 4 of 6 services are affected.", await page.GetTextAsync("[role=status]"));
        await MoveToAsync(page, "Add a standby");
        await browser.OpenAsync(page, sample, new Uri(page.Url).Fragment[1..]);

        Assert.Equal(
            $"After the fix, and without {DatabaseName}, no service is affected.",
            await page.GetTextAsync("[role=status]")
        );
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
            await page.ShowAsync($"theme={theme}&{view}");
            var violations = await page.EvaluateExpressionAsync<string[]>(
                "axe.run({ resultTypes: ['violations'] }).then(result => result.violations.map(v => `${v.id}: ${v.nodes[0].html}`))"
            );
            Assert.Empty(
                violations.Concat(await page.EvaluateFunctionAsync<string[]>(Defects)).Select(defect => $"{view}: {defect}")
            );
        }
    }

    [Fact]
    public async Task A_search_and_the_filters_select_risks_and_notes()
    {
        await using var page = await browser.OpenSampleAsync();

        await page.TypeAsync("[type=search]", "stocksetup.cs retry ");
        Assert.Contains($"'{DatabaseName}'", await page.GetTextAsync(".statement"), StringComparison.Ordinal);
        Assert.StartsWith("1 of ", await page.GetTextAsync(".risks h2"), StringComparison.Ordinal);

        await page.ClickButtonAsync("Show all");
        await page.SelectAsync("[data-key=level]", "note");
        Assert.Empty(await page.GetTextsAsync(".risks .statement"));
        Assert.Equal("3 of 3 notes", await page.GetTextAsync(".notes h2"));

        await page.ShowAsync("rule=SPOF7001&service=notifier");
        Assert.DoesNotContain(await page.GetTextsAsync(".statement"), text => text.Contains("'edge'", StringComparison.Ordinal));
        await page.ShowAsync("rule=SPOF4001");
        Assert.Contains("CartStore", Assert.Single(await page.GetTextsAsync(".statement")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_simulation_replaces_the_failure_the_search_and_the_scroll_position()
    {
        await using var page = await browser.OpenSampleAsync($"tab=risks&gone={Database}&find=orders");

        await page.ClickButtonAsync("Simulate failure of Redis (session-cache)");

        Assert.StartsWith("Without Redis (session-cache), ", await page.GetTextAsync(".impact h2"), StringComparison.Ordinal);
        Assert.Equal("Redis (session-cache)", await page.GetTextAsync(".card.gone b"));
        Assert.Equal(0, await page.EvaluateExpressionAsync<int>("scrollY"));

        await page.ClickButtonAsync(DatabaseName);
        Assert.Equal(["Add to the failures", "Replace the failures"], await page.GetTextsAsync(".selection .actions button"));
        await page.ClickButtonAsync("Add to the failures");
        Assert.StartsWith(
            $"Without Redis (session-cache), {DatabaseName}, ",
            await page.GetTextAsync(".impact h2"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_overload_is_simulated_with_one_instance_and_a_double_click_does_not_undo_a_failure()
    {
        await using var page = await browser.OpenSampleAsync("search=overloads");

        await page.ClickButtonAsync("Simulate failure of catalogue");
        Assert.StartsWith(
            "Without 1 of 3 instances of catalogue, ",
            await page.GetTextAsync(".impact h2"),
            StringComparison.Ordinal
        );

        await page.ShowAsync($"part={Database}");
        await page.ClickButtonAsync("Simulate failure");
        await page.EvaluateExpressionAsync(
            "document.querySelector('[data-key=lose]').dispatchEvent(new MouseEvent('click', { detail: 2, bubbles: true }))"
        );
        Assert.Equal(DatabaseName, await page.GetTextAsync(".card.gone b"));
    }

    [Fact]
    public async Task The_map_finds_a_product_and_names_a_component_that_it_does_not_have()
    {
        await using var page = await browser.OpenSampleAsync("gone=ledger&find=rabbitmq+");

        Assert.Equal(["shop-queue"], (await page.GetTextsAsync(".card b")).Distinct());
        Assert.Contains("ledger", await page.GetTextAsync(".notice"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_cause_of_an_inconclusive_result_comes_first()
    {
        using var folder = new TemporaryFolder().WithFile("Pulumi.yaml", "name: shop\nruntime: dotnet\n");
        await using var page = await browser.NewPageAsync();
        await browser.OpenAsync(page, await Scanned.ScanFolderAsync(folder.Root), "tab=about");

        Assert.StartsWith("Inconclusive", await page.GetTextAsync("h1"), StringComparison.Ordinal);
        Assert.Contains("Pulumi", await page.GetTextAsync(".lead"), StringComparison.Ordinal);
        Assert.Matches("^Why the result is inconclusive.*Pulumi", await page.GetTextAsync("main section"));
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
