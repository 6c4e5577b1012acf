using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Whether code behind a setting runs is told by the place where the program is configured.</summary>
public sealed class SettingDecisionTests
{
    [Theory]
    [InlineData("false", null, Strength.Soft)]
    [InlineData("false", "True", Strength.Hard)]
    [InlineData("true", "false", Strength.Soft)]
    [InlineData("true", null, Strength.Hard)]
    [InlineData(null, null, Strength.Soft)]
    public void A_variable_of_the_container_decides_before_a_file(string? inFile, string? variable, Strength expected) =>
        Assert.Equal(expected, NeedWith("Mail:Send", ["true"], inFile, variable).Strength);

    [Theory]
    [InlineData("", Strength.Unknown)]
    [InlineData("Host=ships;Password=x", Strength.Hard)]
    public void A_value_that_is_not_kept_is_one_all_the_same(string value, Strength expected) =>
        Assert.Equal(expected, NeedWith("ConnectionStrings:Ships", [""], value, null, isOneOf: false).Strength);

    [Fact]
    public void A_connection_string_that_a_secret_store_may_set_is_unknown() =>
        Assert.Contains(
            "'ConnectionStrings:Ships'",
            Assert.Single(NeedWith("ConnectionStrings:Ships", [""], null, null, isOneOf: false).Unknowns).Reason,
            StringComparison.Ordinal
        );

    private static Dependency NeedWith(
        string key,
        ImmutableArray<string> values,
        string? inFile,
        string? variable,
        bool isOneOf = true
    )
    {
        var mail = Given.Calls("https://api.stripe.com");
        var need = new EntryNeed(mail.Id, NeedLevel.Hard, Access.Both, null, [Given.At()])
        {
            When = new SettingCondition(key, values, isOneOf),
        };
        var project = Given.Project("Orders", dependencies: mail) with
        {
            Entries = [new ProgramEntry(EntryKind.Route, "POST /orders", [need], null, [])],
            Configuration = inFile is null ? [] : [new ConfigurationFile("appsettings.json", null, [Given.Setting(key, inFile)])],
        };
        var container = Given.Container(
            "orders",
            "acme/orders:1",
            variable is null ? [] : [(key.Replace(":", "__", StringComparison.Ordinal), variable)]
        );
        return Assert.Single(
            Given.Link(Given.Cluster([Given.Workload("orders", containers: container)]), project).From("code:Orders")
        );
    }
}
