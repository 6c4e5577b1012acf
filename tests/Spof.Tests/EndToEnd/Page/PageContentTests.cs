using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Samples;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>Tests what the HTML report says about the risks, and where it leads.</summary>
[EndToEnd]
[Collection(nameof(Browser))]
public sealed class PageContentTests(Browser browser)
{
    [Fact]
    public async Task The_report_opens_with_the_table_and_each_row_leads_to_its_simulation()
    {
        var rows = new ScanHeadline(await Scanned.ScanSampleAsync("FragileShop")).Dependencies.Rows;
        await using var page = await browser.OpenSampleAsync();

        Assert.Equal(DependencyTable.Headers, await page.GetTextsAsync("#content section:first-child th"));
        Assert.NotEmpty(rows);
        foreach (var row in rows)
        {
            await page.ClickButtonAsync(row.Name);
            Assert.Equal([row.Name], await page.GetTextsAsync(".card.gone b"));
            Assert.Equal($"Users lose: {row.Loss}", await page.GetTextAsync(".loss"));
            await page.GoBackInPageAsync();
        }
    }

    [Fact]
    public async Task The_header_names_the_deployment_and_the_commit_and_says_that_risks_are_ranked()
    {
        using var shop = new ShopFixture();
        using var output = new TemporaryFolder();
        var commit = await ExternalPrograms.CommitAsync(shop.Folder);
        await shop.ScanAsync("--fixes", "none", "-o", output["report.html"]);
        await using var page = await browser.NewPageAsync();
        await Browser.OpenFileAsync(page, output["report.html"]);

        Assert.Equal(
            $"Analyzed: deploy/app.yaml, in the working tree of commit {commit[..8]}.",
            await page.GetTextAsync(".sources")
        );
        Assert.Contains("ranked", await page.GetTextAsync(".lead"), StringComparison.Ordinal);
        Assert.Equal("1.", await page.GetTextAsync(".rank"));
    }

    [ProgramTheory("chromium")]
    [InlineData("storefront", "CartStore", "SPOF2008", "'storefront' times out")]
    [InlineData("inventory", "SoldOutWatch", "SPOF2003", "SPOF7004")]
    public async Task The_filter_has_the_findings_of_a_service_and_of_its_code(string service, params string[] texts)
    {
        await using var page = await browser.OpenSampleAsync($"service={service}");

        var risks = await page.GetTextAsync(".risks");

        Assert.All(texts, text => Assert.Contains(text, risks, StringComparison.Ordinal));
        Assert.Equal(
            ["All services", "catalogue", "edge", "inventory", "notifier", "orders", "storefront"],
            await page.GetTextsAsync("[data-key=service] option")
        );
    }

    [Fact]
    public async Task The_evidence_of_a_component_in_a_shared_block_has_its_full_message_and_no_other_component()
    {
        await using var page = await browser.OpenSampleAsync("part=k8s:shop/StatefulSet/orders-db");

        await page.ClickButtonAsync("Show the evidence");

        Assert.Matches(
            @"^'PostgreSQL \(orders-db\)' runs 1 instance\. If it fails, .*orders",
            await page.GetTextAsync(".message")
        );
        Assert.Equal(["PostgreSQL (orders-db)", "INVENTORY_DATABASE"], await page.GetTextsAsync(".finding > p > b"));
        Assert.Empty(await page.GetTextsAsync(".statement"));
    }

    [Fact]
    public async Task A_finding_without_a_diff_has_the_command_that_shows_its_edit()
    {
        using var shop = new ShopFixture();
        using var output = new TemporaryFolder();
        await shop.ScanAsync("-o", output["spof.json"]);
        await ShopFixture.RunAsync("scan", "--from", output["spof.json"], "-o", output["report.html"]);
        await using var page = await browser.NewPageAsync();
        await Browser.OpenFileAsync(page, output["report.html"], "about=k8s:shop/Deployment/web");

        var command = (await page.CopyAllAsync("Copy the command"))[0].Split(' ');
        var (_, edit, _) = await ShopFixture.RunAsync([.. command[1..], "--path", shop.Folder]);

        Assert.Contains("no diffs with \"--from\"", await page.GetTextAsync(".finding"), StringComparison.Ordinal);
        Assert.Contains("replicas: 2", edit, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_note_that_repeats_a_risk_is_part_of_its_evidence_and_has_its_fix()
    {
        using var folder = new TemporaryFolder().WithFile(
            "main.tf",
            """
            provider "aws" { region = "eu-west-2" }
            resource "aws_rds_cluster" "ledger" { engine = "aurora-postgresql" }
            resource "aws_rds_cluster_instance" "writer" { cluster_identifier = aws_rds_cluster.ledger.id }
            resource "aws_ecs_task_definition" "web" {
              container_definitions = jsonencode([{ environment = [{ name = "DB_HOST", value = aws_rds_cluster.ledger.endpoint }] }])
            }
            resource "aws_ecs_service" "web" {
              desired_count   = 1
              task_definition = aws_ecs_task_definition.web.arn
            }
            """
        );
        var assessment = await Scanned.ScanFolderAsync(folder.Root);
        await using var page = await browser.OpenAsync(assessment);
        await page.ExpandAllAsync();

        var listed = await page.GetTextsAsync(".notes .bar small");
        var evidence = string.Concat(await page.GetTextsAsync(".risks details"));
        var fixes = await page.GetTextsAsync(".risks .finding .advice");
        Assert.All(["SPOF6001", "SPOF6002"], rule =>
        {
            Assert.Contains(assessment.Findings, finding => finding.RuleId == rule && finding.Level == FindingLevel.Note);
            Assert.Contains(rule, evidence, StringComparison.Ordinal);
            Assert.DoesNotContain(rule, listed);
        });
        Assert.Empty(
            fixes.Except(assessment.Findings.Where(finding => finding.Level > FindingLevel.Note).Select(risk => risk.Fix))
        );
    }
}
