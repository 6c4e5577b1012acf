namespace Spof.Model.Tests;

public sealed class DisruptionBudgetTests
{
    private static readonly Evidence At = new(EvidenceLayer.Manifest, new SourcePosition("budget.yaml", 1), "");

    [Theory]
    [InlineData(true, "1", 1, 1, true)]
    [InlineData(true, "1", 2, 2, false)]
    [InlineData(true, "2", 1, 10, false)]
    [InlineData(true, "100%", 2, 10, true)]
    [InlineData(true, "60%", 2, 2, true)]
    [InlineData(true, "50%", 2, 2, false)]
    [InlineData(false, "0", 3, 3, true)]
    [InlineData(false, "0%", 3, 3, true)]
    [InlineData(false, "1", 1, 1, false)]
    [InlineData(false, "1%", 3, 3, false)]
    [InlineData(true, "{{ min }}", 1, 1, false)]
    public void A_disruption_budget_blocks_eviction_if_it_allows_no_unavailable_instance(
        bool isLeast,
        string value,
        int least,
        int most,
        bool blocks
    ) => Assert.Equal(blocks, new DisruptionBudget(isLeast, value, At).IsBlockingAllEvictions(new Count(least, most)));
}
