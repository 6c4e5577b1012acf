namespace SpofAnalyzers.Tests.Harness;

public sealed class HarnessTests
{
    [Fact]
    public void Markup_is_removed_and_its_spans_are_recorded()
    {
        var source = MarkedSource.Parse("a [|b|] {|SPOF1001:c|} {|d|}");
        Assert.Equal("a b c {|d|}", source.Text);
        Assert.Equal([(null, 2), ("SPOF1001", 4)], source.Spans.Select(s => (s.Id, s.Span.Start)));
    }

    [Fact]
    public void The_reference_set_contains_the_libraries() =>
        Assert.Contains(ReferenceBag.All, r => r.Display!.EndsWith("Npgsql.dll", StringComparison.Ordinal));
}
