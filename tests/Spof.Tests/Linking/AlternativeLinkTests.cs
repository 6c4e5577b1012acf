using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class AlternativeLinkTests
{
    private static CodeDependency CreateDependency(string host, DependencyStrength strength, params string[] alternativeTo) =>
        TestModels.CreateUrlDependency("https://" + host, strength: strength) with
        {
            AlternativeTo = [.. alternativeTo.Select(a => "code:x/" + a)],
        };

    private static DeploymentTarget Link(params CodeDependency[] dependencies) =>
        TestModels.Link(
            TestModels.CreateCluster([TestModels.CreateWorkload("orders")]),
            TestModels.CreateProject("Orders", dependencies: dependencies)
        );

    [Fact]
    public void A_provider_and_its_fallback_are_one_dependency_that_requires_either()
    {
        var target = Link(
            CreateDependency("api.stripe.com", DependencyStrength.Soft),
            CreateDependency("api.adyen.com", DependencyStrength.Hard, "api.stripe.com")
        );

        var edge = Assert.Single(target.GetDependenciesFrom("code:Orders"));
        Assert.Equal(["host:api.stripe.com", "host:api.adyen.com"], edge.Targets);
        Assert.Equal((1, DependencyStrength.Hard), (edge.Needed, edge.Strength));
        Assert.Equal(
            ["https://api.stripe.com", "https://api.adyen.com"],
            edge.Evidence.Where(e => e.Layer == EvidenceLayer.Code).Select(e => e.Text)
        );
    }

    [Fact]
    public void A_chain_of_three_fallbacks_is_one_dependency()
    {
        var target = Link(
            CreateDependency("api.stripe.com", DependencyStrength.Soft),
            CreateDependency("api.adyen.com", DependencyStrength.Soft, "api.stripe.com"),
            CreateDependency("api.mollie.com", DependencyStrength.Hard, "api.adyen.com")
        );

        Assert.Equal(
            ["host:api.stripe.com", "host:api.adyen.com", "host:api.mollie.com"],
            Assert.Single(target.GetDependenciesFrom("code:Orders")).Targets
        );
    }

    [Fact]
    public void A_fallback_for_two_providers_forms_a_pair_with_each()
    {
        var target = Link(
            CreateDependency("api.stripe.com", DependencyStrength.Soft),
            CreateDependency("api.mollie.com", DependencyStrength.Soft),
            CreateDependency("api.adyen.com", DependencyStrength.Hard, "api.stripe.com", "api.mollie.com")
        );

        Assert.Equal(
            ["host:api.mollie.com host:api.adyen.com", "host:api.stripe.com host:api.adyen.com"],
            target.GetDependenciesFrom("code:Orders").Select(d => string.Join(' ', d.Targets)).Order()
        );
    }

    [Fact]
    public void Two_mutual_fallbacks_are_one_pair()
    {
        var target = Link(
            CreateDependency("api.stripe.com", DependencyStrength.Hard, "api.adyen.com"),
            CreateDependency("api.adyen.com", DependencyStrength.Hard, "api.stripe.com")
        );

        Assert.Equal(2, Assert.Single(target.GetDependenciesFrom("code:Orders")).Targets.Length);
    }

    [Fact]
    public void The_alternative_is_not_required_if_the_first_provider_is_required_anyway()
    {
        var target = Link(
            CreateDependency("api.stripe.com", DependencyStrength.Hard),
            CreateDependency("api.adyen.com", DependencyStrength.Hard, "api.stripe.com")
        );

        Assert.Equal(
            [("host:api.adyen.com", DependencyStrength.Soft), ("host:api.stripe.com", DependencyStrength.Hard)],
            target.GetDependenciesFrom("code:Orders").Select(d => (Assert.Single(d.Targets), d.Strength)).Order()
        );
    }

    [Fact]
    public void An_alternative_to_an_unresolved_target_is_not_a_hard_dependency()
    {
        var first = TestModels.CreateConfiguredDependency("Payments:Url", strength: DependencyStrength.Soft);
        var second = CreateDependency("api.adyen.com", DependencyStrength.Hard) with { AlternativeTo = [first.Id] };
        var edge = Assert.Single(Link(first, second).GetDependenciesFrom("code:Orders"), d =>
            d.Strength != DependencyStrength.Soft
        );

        Assert.Equal((DependencyStrength.Unknown, "host:api.adyen.com"), (edge.Strength, Assert.Single(edge.Targets)));
        Assert.Contains("'Payments:Url'", Assert.Single(edge.Unknowns).Reason, StringComparison.Ordinal);
        Assert.Equal(
            DependencyStrength.Unknown,
            Assert
                .Single(
                    Link(CreateDependency("api.adyen.com", DependencyStrength.Hard, "gone")).GetDependenciesFrom("code:Orders")
                )
                .Strength
        );
    }

    [Fact]
    public void An_unknown_strength_stays_unknown_if_the_code_gives_a_reason()
    {
        var reason = new UnknownFact("strength", "nothing uses it");
        var edge = Assert.Single(
            Link(CreateDependency("api.stripe.com", DependencyStrength.Unknown) with { Unknowns = [reason] })
                .GetDependenciesFrom("code:Orders")
        );

        Assert.Equal(DependencyStrength.Unknown, edge.Strength);
        Assert.Equal([reason], edge.Unknowns);
        Assert.Equal(
            DependencyStrength.Hard,
            Assert
                .Single(Link(CreateDependency("api.stripe.com", DependencyStrength.Unknown)).GetDependenciesFrom("code:Orders"))
                .Strength
        );
    }

    [Theory]
    [InlineData("a b c", "Hard 2 of 3")]
    [InlineData("a b c d", "Hard 3 of 4")]
    [InlineData("a b", "Hard 1 of 1", "Hard 1 of 1")]
    [InlineData("a a b", "Unknown 1 of 1", "Unknown 1 of 1")]
    public void A_majority_client_tolerates_a_failure_only_with_three_distinct_servers(string hosts, params string[] expected)
    {
        var servers = hosts.Split(' ').Select(host => CreateDependency($"{host}.acme.io", DependencyStrength.Hard)).ToList();

        var target = Link(servers[0] with { MajorityOf = [.. servers.Select(server => server.Address)] });

        Assert.Equal(
            expected,
            target.GetDependenciesFrom("code:Orders").Select(d => $"{d.Strength} {d.Needed} of {d.Targets.Length}")
        );
    }
}
