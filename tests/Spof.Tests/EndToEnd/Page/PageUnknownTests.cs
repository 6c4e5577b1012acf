using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Settings;
using Spof.Tool.Tests.Joins;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>Tests how the HTML report shows what is unknown, and how the reader answers it.</summary>
[EndToEnd]
[Collection(nameof(Browser))]
public sealed class PageUnknownTests(Browser browser)
{
    private static readonly SmallSystem Desk = new SmallSystem()
        .AddProgram(
            "desk",
            "",
            """
            app.MapGet("/rates", () => new HttpClient().GetStringAsync(builder.Configuration["Rates:Url"]));
            app.MapGet("/orders", () => new Npgsql.NpgsqlConnection(builder.Configuration.GetConnectionString("Orders")).OpenAsync());
            app.MapGet("/stock", () => new Npgsql.NpgsqlConnection(builder.Configuration.GetConnectionString("Stock")).OpenAsync());
            app.MapGet("/prices", () => new HttpClient().GetStringAsync("http://prices/"));
            """,
            "",
            "Npgsql"
        )
        .Deploy("desk", 2, SmallSystem.FormatVariable("Ledger__Url", "http://10.20.4.17/"))
        .Deploy("prices", 1);

    private static readonly Lazy<Task<Assessment>> Scan = new(() => Desk.ScanAsync());

    [Fact]
    public async Task Answers_from_the_table_and_from_the_questions_are_one_text_that_applies()
    {
        var questions = new ScanHeadline(await Scan.Value).Questions;
        await using var page = await browser.OpenAsync(await Scan.Value);

        await page.ChooseAsync("Orders", "Automatic failover");
        await page.ChooseAsync("Stock", "Automatic failover");
        await page.ChooseAsync("Stock", "No failover");
        Assert.DoesNotContain("redundancy of", string.Concat(await page.GetTextsAsync(".notes")), StringComparison.Ordinal);
        await page.ClickButtonAsync("About this scan");
        Assert.DoesNotContain(await page.GetTextsAsync(".items b"), title =>
            title.Contains("failover", StringComparison.Ordinal)
        );
        await page.ChooseAsync("Rates:Url", "An outside server with automatic failover");

        var text = Assert.Single(await page.CopyAllAsync("Copy the answers"));
        var answered = await Desk.ScanAsync(SettingsReader.Read("spof.yml", text));

        Assert.Empty(answered.System.Remarks);
        Assert.Equal(questions.Length - 3, new ScanHeadline(answered).Questions.Length);
        Assert.Equal(
            "1 instance",
            new ScanHeadline(answered).Dependencies.All.Single(row => row.Name == "PostgreSQL (Stock)").Redundancy
        );
    }

    [Fact]
    public async Task A_row_whose_address_is_unresolved_has_a_simulation_with_the_same_count()
    {
        await using var page = await browser.OpenAsync(await Scan.Value);

        await page.ClickButtonAsync("Rates");

        Assert.Equal(["Rates"], await page.GetTextsAsync(".card.gone b"));
        Assert.Equal("Users lose: GET /rates", await page.GetTextAsync(".loss"));
        Assert.Equal(["4 routes: 1 down"], await page.GetTextsAsync(".counts"));
    }

    [Fact]
    public async Task The_map_has_each_component_with_a_finding_and_gives_the_reason_for_an_unknown_state()
    {
        var assessment = await Scan.Value;
        await using var page = await browser.OpenAsync(assessment, "gone=k8s:default/Deployment/prices");

        var ids = await page.EvaluateExpressionAsync<string[]>(
            "[...document.querySelectorAll('.card')].map(card => card.dataset.node)"
        );
        string[] subjects = [.. assessment.UnacceptedFindings.Where(f => f.TargetId is not null).Select(f => f.NodeId)];

        Assert.Contains("host:10.20.4.17", subjects);
        Assert.Empty(subjects.Except(ids));
        Assert.Contains("Rates:Url is unresolved, and may lead to what failed.", await page.GetTextsAsync(".impact .lines li"));
    }

    [Fact]
    public async Task The_estimates_have_no_saving_for_an_unknown_downtime_and_no_empty_section()
    {
        await using var page = await browser.OpenAsync(await Scan.Value, "tab=estimates");

        Assert.Equal(["Fixes, in the order of the risks", "Not estimated"], await page.GetTextsAsync("h2"));
        Assert.DoesNotContain("Saves", await page.GetTextAsync(".fixes"), StringComparison.Ordinal);
        Assert.StartsWith(
            "The downtime of desk is unknown: ",
            await page.GetTextAsync(".paragraphs p"),
            StringComparison.Ordinal
        );

        await using var known = await browser.OpenSampleAsync("tab=estimates");
        Assert.Contains("Saves about", await known.GetTextAsync(".fixes"), StringComparison.Ordinal);
    }
}
