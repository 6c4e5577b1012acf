using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Verifies that the configuration of a program determines whether code that depends on a setting runs.</summary>
public sealed class SettingDecisionTests
{
    [Theory]
    [InlineData("false", null, DependencyStrength.Soft)]
    [InlineData("false", "True", DependencyStrength.Hard)]
    [InlineData("true", "false", DependencyStrength.Soft)]
    [InlineData("true", null, DependencyStrength.Hard)]
    [InlineData(null, null, DependencyStrength.Soft)]
    public void A_container_variable_takes_precedence_over_a_file(
        string? inFile,
        string? variable,
        DependencyStrength expected
    ) => Assert.Equal(expected, LinkConditionalDependency("Mail:Send", ["true"], inFile, variable).Strength);

    [Theory]
    [InlineData("", DependencyStrength.Unknown)]
    [InlineData("Host=ships;Password=x", DependencyStrength.Hard)]
    public void A_setting_whose_value_is_not_stored_still_counts_as_set(string value, DependencyStrength expected) =>
        Assert.Equal(expected, LinkConditionalDependency("ConnectionStrings:Ships", [""], value, null, isOneOf: false).Strength);

    [Fact]
    public void A_connection_string_that_a_secret_store_may_set_is_unknown() =>
        Assert.Contains(
            "'ConnectionStrings:Ships'",
            Assert.Single(LinkConditionalDependency("ConnectionStrings:Ships", [""], null, null, isOneOf: false).Unknowns).Reason,
            StringComparison.Ordinal
        );

    private static Dependency LinkConditionalDependency(
        string key,
        ImmutableArray<string> values,
        string? inFile,
        string? variable,
        bool isOneOf = true
    )
    {
        var mail = TestModels.CreateUrlDependency("https://api.stripe.com");
        var need = new ProgramEntryDependency(
            mail.Id,
            DependencyStrength.Hard,
            AccessModes.Both,
            null,
            [TestModels.CreateEvidence()]
        )
        {
            When = new SettingCondition(key, values, isOneOf),
        };
        var project = TestModels.CreateProject("Orders", dependencies: mail) with
        {
            Entries = [new ProgramEntry(EntryKind.Route, "POST /orders", [need], null, [])],
            Configuration = inFile is null
                ? []
                : [new ConfigurationFile("appsettings.json", null, [TestModels.CreateSetting(key, inFile)])],
        };
        var container = TestModels.CreateContainer(
            "orders",
            "acme/orders:1",
            variable is null ? [] : [(key.Replace(":", "__", StringComparison.Ordinal), variable)]
        );
        return Assert.Single(
            TestModels
                .Link(TestModels.CreateCluster([TestModels.CreateWorkload("orders", containers: container)]), project)
                .GetDependenciesFrom("code:Orders")
        );
    }
}
