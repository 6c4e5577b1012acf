using Spof.Model;

namespace Spof.Tool.Tests.Samples;

public sealed class SiblingSampleTests
{
    [Fact]
    public async Task Both_samples_are_analyzed_with_their_code_when_their_parent_folder_is_scanned()
    {
        var together = await Scanned.ScanAllSamplesAsync();
        foreach (var sample in new[] { "FragileShop", "ResilientShop" })
        {
            var alone = await Scanned.ScanSampleAsync(sample);
            var target = together.System.Targets.Single(t =>
                t.Role == TargetRole.Analyzed && t.Id.Contains(sample, StringComparison.Ordinal)
            );
            Assert.Empty(target.Unlinked);
            Assert.Equal(alone.System.Targets.Single(t => t.Role == TargetRole.Analyzed).Coverage, target.Coverage);
            Assert.Equal(
                alone.Findings.Where(f => f.TargetRole == TargetRole.Analyzed && f.Class is not null).Select(Told).Order(),
                together.Findings.Where(f => f.TargetId == target.Id && f.Class is not null).Select(Told).Order()
            );
        }

        static string Told(Finding finding) => $"{finding.RuleId} {finding.Level} {finding.NodeName}";
    }
}
