using SpofAnalyzers.Corpus.Hosts;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Corpus;

public sealed class PrecisionPageTests
{
    [Fact]
    public async Task The_precision_page_matches_the_current_results()
    {
        var file = Checkout.GetPath("tests", "Spof.Tests", "Corpus", "results.md");
        var written = await PrecisionPage.WriteAsync();

        // After changing a rule or an expected result, set the variable for one run and review the diff.
        if (Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            await File.WriteAllTextAsync(file, written, TestContext.Current.CancellationToken);
        }

        Assert.Equal(await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken), written);
    }

    [Fact]
    public void Every_host_is_classified_correctly() =>
        Assert.All(HostClassificationResults.All, c => Assert.Equal((c.Class, c.Hosts, 0), (c.Class, c.Right, c.Wrong)));
}
