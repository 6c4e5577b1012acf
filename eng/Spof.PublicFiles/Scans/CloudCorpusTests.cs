namespace Spof.PublicFiles.Scans;

/// <summary>
/// Tests third-party infrastructure code. The instances, named zones and dependencies in each case were checked against the
/// files.
/// </summary>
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
    public async Task Each_component_matches_its_source_files(string tree, string name, string expected)
    {
        var target = (await Corpus.ScanAsync(tree)).System.Targets.First(t => t.Components.Any(c => c.Name == name));
        var component = target.Components.Single(c => c.Name == name);
        var zones = component
            .Placements.Where(p => p.Kind == Model.FailureDomainKind.Zone)
            .SelectMany(p => p.Shares, (_, share) => share.DomainId.Split('/')[1]);
        var needs = target
            .Dependencies.Where(d => d.From == component.Id)
            .SelectMany(d => d.Targets, (_, id) => target.Components.Single(c => c.Id == id).Name)
            .Distinct();

        Assert.Equal(expected, string.Join(' ', [$"{component.Instances}", .. zones, ">", .. needs]));
    }
}
