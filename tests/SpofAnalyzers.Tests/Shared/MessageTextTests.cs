using Spof.Shared;

namespace SpofAnalyzers.Tests.Shared;

public sealed class MessageTextTests
{
    private const string Format = "'{0}' has no standby.\nIt's a risk.\nAdd one.";

    [Theory]
    [InlineData(160, " It's a risk. Add one.")]
    [InlineData(161, " Add one.")]
    [InlineData(173, " Add one.")]
    [InlineData(174, "")]
    [InlineData(300, "")]
    public void A_long_name_displaces_the_consequence_then_the_action_and_is_never_cut(int length, string rest)
    {
        var name = new string('n', length);

        Assert.Equal($"'{name}' has no standby.{rest}", RuleMessage.Create(Format, [name]).Format());
    }

    [Fact]
    public void A_period_in_a_quoted_name_does_not_end_a_sentence()
    {
        var name = "St. " + new string('n', 165);

        Assert.Equal($"'{name}' has no standby. Add one.", RuleMessage.Create(Format, [name]).Format());
    }

    [Theory]
    [InlineData(10, " It runs 3 replicas. Add one.")]
    [InlineData(160, " It runs 3 replicas.")]
    [InlineData(170, " Add one.")]
    public void The_deployment_replaces_the_general_consequence_if_it_fits(int length, string rest)
    {
        var name = new string('n', length);

        var message = RuleMessage.Create(Format, [name]) with { Consequence = "It runs 3 replicas." };

        Assert.Equal($"'{name}' has no standby.{rest}", message.Format(keepsConsequence: true));
    }

    [Theory]
    [InlineData("a", "a")]
    [InlineData("a b", "a and b")]
    [InlineData("a b c d e", "a, b and 3 more")]
    public void A_list_shows_two_names_and_counts_the_rest(string names, string expected) =>
        Assert.Equal(expected, RuleMessage.ListNames(names.Split(' ')));
}
