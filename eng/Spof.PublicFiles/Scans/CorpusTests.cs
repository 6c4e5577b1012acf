using Spof.Model;

namespace Spof.PublicFiles.Scans;

/// <summary>Scans real-world manifests. Each expected result was checked against the files.</summary>
public sealed class CorpusTests
{
    public static TheoryData<string> Trees =>
        Corpus.Root is { } corpus
            ? [.. Directory.GetDirectories(corpus).Select(d => Path.GetFileName(d)!).Order(StringComparer.Ordinal)]
            : ["absent"];

    [Theory]
    [MemberData(nameof(Trees))]
    public async Task Every_corpus_repository_is_scanned_to_completion(string tree)
    {
        var assessment = await Corpus.ScanAsync(tree);
        Assert.True(assessment.System.Inputs.Length + assessment.System.Gaps.Length > 0);
        Assert.All(assessment.System.Gaps, g =>
            Assert.True(
                File.Exists(Path.Combine(Corpus.Root!, tree, g.At.Path))
                    || Directory.Exists(Path.Combine(Corpus.Root!, tree, g.At.Path)),
                g.At.Path
            )
        );
        Assert.All(assessment.Findings.Where(f => f.Level == FindingLevel.Error), f => Assert.True(f.Basis >= PremiseBasis.Read));
    }

    [Theory]
    [InlineData("patroni")]
    [InlineData("eshoponcontainers")]
    [InlineData("run-aspnetcore-microservices")]
    public async Task The_result_of_a_real_repository_follows_the_schema(string tree) =>
        await ResultSchema.AssertMatchesAsync(await Corpus.ScanAsync(tree));

    [Fact]
    public async Task In_Patroni_etcd_is_a_quorum_and_HAProxy_is_the_only_single_point_of_failure_on_the_host()
    {
        var assessment = await Corpus.ScanAsync("patroni");
        var findings = assessment
            .Findings.Where(f => f.TargetId == "compose:patroni" && f.Verdict == OutageCertainty.Certain)
            .ToArray();
        Assert.Equal(
            ["compose:patroni/haproxy"],
            findings.Where(f => f.RuleId == "SPOF7001" && !f.Modes.SequenceEqual([OperationMode.Start])).Select(f => f.NodeId)
        );
        Assert.Equal(["domain:host/patroni"], findings.Where(f => f.RuleId == "SPOF7003").Select(f => f.NodeId));
    }
}
