using System.Text;
using System.Text.RegularExpressions;
using PuppeteerSharp.Media;

namespace Spof.EndToEnd.Tests.Page;

/// <summary>Tests the printed form of the HTML report.</summary>
[EndToEnd]
[Collection(nameof(Browser))]
public sealed class PagePrintTests(Browser browser)
{
    [Fact]
    public async Task A_few_pages_have_the_table_all_risks_and_the_whole_map_whatever_is_searched_for()
    {
        await using var page = await browser.OpenSampleAsync(width: 800);
        var risks = await page.GetTextsAsync(".risks .statement");
        var servers = await page.GetTextsAsync(".dependencies td:first-child");
        await page.ShowAsync("view=flow");
        var (cards, edges) = (await page.GetTextsAsync(".card"), await page.GetTextsAsync(".ways g"));
        await page.ShowAsync("view=domains&find=redis&search=nothing-has-this&level=note");

        var pdf = Encoding.Latin1.GetString(await page.PdfDataAsync(new() { Format = PaperFormat.A4 }));
        await page.PreparePrintAsync();

        // Firefox compresses the list of pages.
        if (!browser.IsFirefox)
        {
            Assert.InRange(Regex.Count(pdf, @"/Type\s*/Page\b"), 2, 5);
        }

        Assert.Equal(servers, await page.GetTextsAsync("#paper .dependencies td:first-child"));
        Assert.Equal(risks, await page.GetTextsAsync("#paper .statement"));
        Assert.Equal(cards, await page.GetTextsAsync("#paper .card"));
        Assert.Equal(edges.Length, (await page.GetTextsAsync("#paper .ways g")).Length);
        Assert.Empty(await page.GetTextsAsync("#paper :is(.finding, .more, .overflow:not([hidden]))"));
    }

    [Fact]
    public async Task A_simulated_fix_is_named()
    {
        await using var page = await browser.OpenSampleAsync("part=k8s:shop/StatefulSet/orders-db");
        await page.ClickButtonAsync("Add a standby");

        await page.PreparePrintAsync();

        Assert.StartsWith("After the fix, ", await page.GetTextAsync("#paper .impact h2"), StringComparison.Ordinal);
        Assert.StartsWith(
            "Simulated fix of PostgreSQL (orders-db): Add a standby",
            await page.GetTextAsync("#paper .fix"),
            StringComparison.Ordinal
        );
        Assert.Contains("1 instance, before the fix", await page.GetTextsAsync("#paper .card small"));
    }
}
