using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.OpenPsa;

namespace Spof.PublicFiles;

/// <summary>
/// Tests published fault trees with known results. The trees are not in this repository: the Debian package <c>scram</c> installs
/// them, and the variable <c>SPOF_FAULT_TREES</c> can name another folder. The tests are skipped if the trees are missing.
/// </summary>
public sealed class PublishedTreeTests
{
    private static readonly string Folder = Environment.GetEnvironmentVariable("SPOF_FAULT_TREES") ?? "/usr/share/scram/input";

    [Theory]
    [InlineData("Chinese/chinese.xml", "Chinese/chinese-basic-events.xml", "0 12 0 24 188 168", 0.00456932)]
    [InlineData(
        "Baobab/baobab1.xml",
        "Baobab/baobab1-basic-events.xml",
        "0 1 1 70 400 2212 14748 8460 10624 6600 3072",
        1.2823e-06
    )]
    [InlineData("Baobab/baobab2.xml", "Baobab/baobab2-basic-events.xml", "0 6 121 268 630 3780", 0.0208686)]
    [InlineData("ThreeMotor/three_motor.xml", null, "1 3 0 8", 0.0211538)]
    public void Cut_set_counts_by_order_and_the_probability_match_the_published_values(
        string gates,
        string? events,
        string counts,
        double probability
    )
    {
        var model = Read(gates, events);
        foreach (var engine in Enum.GetValues<FaultTreeEngine>())
        {
            var solution = FaultTreeSolution.Solve(
                FaultTreeCompiler.Compile(model),
                new() { Engine = engine },
                TestContext.Current.CancellationToken
            );
            Assert.Equal(counts, string.Join(' ', solution.CutSets!.CountByOrder.Skip(1)));

            // The tolerance matches the number of published digits.
            Assert.Equal(1, solution.Probability!.Value / probability, 1e-5);
        }
    }

    [Fact]
    public void A_non_coherent_tree_is_rejected() =>
        Assert.Contains(
            "is not coherent",
            Assert
                .Throws<FaultTreeException>(() =>
                    FaultTreeCompiler.Compile(Read("CEA9601/CEA9601.xml", "CEA9601/CEA9601-basic-events.xml"))
                )
                .Message,
            StringComparison.Ordinal
        );

    private static FaultTreeModel Read(params string?[] names)
    {
        string[] files = [.. names.OfType<string>().Select(n => Path.Combine(Folder, n))];
        Assert.SkipUnless(
            files.All(File.Exists),
            "Install the Debian package scram, or set SPOF_FAULT_TREES to its input folder."
        );
        return OpenPsaReader.Read([.. files.Select(f => new MemoryStream(File.ReadAllBytes(f)))]);
    }
}
