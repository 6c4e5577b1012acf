using Spof.Model;
using static Spof.Linking.Tests.TestModels;

namespace Spof.Linking.Tests;

/// <summary>A host in a domain that the repository serves is not a third party.</summary>
public sealed class OwnDomainTests
{
    [Theory]
    [InlineData("shop.contoso.com", "billing.contoso.com")]
    [InlineData("Shop.Contoso.com", "api.eu.contoso.com")]
    [InlineData("*.contoso.com", "contoso.com")]
    [InlineData("shop.contoso.co.uk", "billing.contoso.co.uk")]
    [InlineData("shop.contoso.io", "billing.contoso.io")]
    [InlineData("apply.permits.service.gov.uk", "api.permits.service.gov.uk")]
    [InlineData("apply.transport.gov.uk", "api.transport.gov.uk")]
    [InlineData("fines.gov.bc.ca", "api.fines.gov.bc.ca")]
    public void A_host_in_the_domain_of_a_route_has_unknown_redundancy(string served, string called)
    {
        var host = LinkCall(served, CreateUrlDependency($"https://{called}")).GetComponent("host:" + called);

        Assert.Equal((ComponentKind.Workload, true), (host.Kind, host.IsInOwnDomain));
        Assert.True(host.Instances.IsUnknown);
        Assert.Contains("your own domain", Assert.Single(host.Unknowns).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shop.contoso.com", "api.fabrikam.com")]
    [InlineData("shop.contoso.com", "api.notcontoso.com")]
    [InlineData("shop.contoso.com", "api.contoso.net")]
    [InlineData("shop.contoso.com", "contoso.com.fabrikam.com")]
    [InlineData("shop.contoso.co.uk", "api.fabrikam.co.uk")]
    [InlineData("shop.contoso.ne.jp", "api.fabrikam.ne.jp")]
    [InlineData("apply.transport.gov.uk", "api.health.gov.uk")]
    [InlineData("apply.permits.service.gov.uk", "api.notifications.service.gov.uk")]
    [InlineData("apply.transport.nsw.gov.au", "api.health.nsw.gov.au")]
    [InlineData("fines.gov.bc.ca", "id.gov.bc.ca")]
    [InlineData("*.co.uk", "api.fabrikam.co.uk")]
    [InlineData("contoso.azurewebsites.net", "fabrikam.azurewebsites.net")]
    [InlineData("*.azurewebsites.net", "fabrikam.azurewebsites.net")]
    [InlineData("contoso.westeurope.cloudapp.azure.com", "fabrikam.westeurope.cloudapp.azure.com")]
    [InlineData("shop.20.1.2.3.nip.io", "api.20.9.9.3.nip.io")]
    [InlineData("shop.stripe.com", "api.stripe.com")]
    public void A_host_with_another_owner_is_a_third_party(string served, string called)
    {
        var host = LinkCall(served, CreateUrlDependency($"https://{called}")).GetComponent("host:" + called);

        Assert.Equal((ComponentKind.ThirdParty, false), (host.Kind, host.IsInOwnDomain));
    }

    [Fact]
    public void A_database_in_a_first_party_domain_is_a_database()
    {
        var call = CreateUrlDependency("postgres://db.contoso.com") with { Technology = TechnologyIds.PostgreSql };

        var host = LinkCall("shop.contoso.com", call).GetComponent("host:db.contoso.com");

        Assert.Equal((ComponentKind.Database, null), (host.Kind, host.BackingStore));
    }

    [Theory]
    [InlineData("samples/ingress.yaml")]
    [InlineData("tests/ingress.yaml")]
    public void A_route_in_an_example_or_test_does_not_define_a_first_party_domain(string file)
    {
        var host = LinkCall("shop.contoso.com", CreateUrlDependency("https://billing.contoso.com"), file)
            .GetComponent("host:billing.contoso.com");

        Assert.Equal(ComponentKind.ThirdParty, host.Kind);
    }

    private static DeploymentTarget LinkCall(string served, CodeDependency call, string file = "ingress.yaml")
    {
        var shop = CreateWorkload("shop");
        var route = new RouteDeclaration
        {
            Id = "k8s:shop/Ingress/shop#/",
            Host = served,
            Path = "/",
            Backends = [new(new("shop"), "shop", IsBackup: false, CreateEvidence())],
            IsPublic = true,
            At = CreateEvidence(file: file),
        };
        return Link(
            CreateCluster([shop], [CreateService("shop", shop)]) with
            {
                Routes = [route],
            },
            CreateProject("Shop", ProjectKind.Web, call)
        );
    }
}
