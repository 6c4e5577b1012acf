using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.Clouds;

/// <summary>Infrastructure of others. Each line was compared with the files: instances, named zones, and what is needed.</summary>
public sealed class CloudCorpusTests
{
    [Theory]
    [InlineData("ecs-refarch-cloudformation", "ProductService/Service", "2 zone-a zone-b > ECS/ECSAutoScalingGroup")]
    [InlineData("ecs-refarch-cloudformation", "ALB/LoadBalancer /products", "1 > ALB/LoadBalancer ProductService/Service")]
    [InlineData("aws-cloudformation-templates", "MasterDB", "1 >")]
    [InlineData("terraform-aws-rds", "complete-mysql", "2 >")]
    [InlineData("terraform-aws-rds", "complete-mysql-default", "1 >")]
    [InlineData("todo-csharp-sql", "app-api", "1 > kv Todo")]
    [InlineData("eshop-on-dapr", "catalog-api", "1 > seq kv sb Microsoft.eShopOnDapr.Services.CatalogDb")]
    public async Task A_component_is_as_its_files_say(string tree, string name, string expected)
    {
        var target = (await Scanned.CorpusAsync(tree)).System.Targets.First(t => t.Components.Any(c => c.Name == name));
        var component = target.Components.Single(c => c.Name == name);
        var zones = component
            .Placements.Where(p => p.Kind == Model.DomainKind.Zone)
            .SelectMany(p => p.Shares, (_, share) => share.DomainId.Split('/')[1]);
        var needs = target
            .Dependencies.Where(d => d.From == component.Id)
            .SelectMany(d => d.Targets, (_, id) => target.Components.Single(c => c.Id == id).Name)
            .Distinct();

        Assert.Equal(expected, string.Join(' ', [$"{component.Instances}", .. zones, ">", .. needs]));
    }
}
