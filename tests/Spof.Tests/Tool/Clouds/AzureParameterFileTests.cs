using Spof.Model;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Clouds;

public sealed class AzureParameterFileTests
{
    private const string Template = """
        param size object = { name: 'P1v3', capacity: 3 }
        resource plan 'Microsoft.Web/serverfarms@2024-04-01' = { name: 'plan', sku: size }
        resource web 'Microsoft.Web/sites@2024-04-01' = { name: 'web', properties: { serverFarmId: plan.id } }
        """;

    private static async Task<int?> CountInstancesAsync(SmallSystem system)
    {
        var scan = await system.AddFile("main.bicep", Template).ScanAsync();

        Assert.DoesNotContain(scan.System.Gaps, gap => gap.Kind != GapKind.Note);
        return scan.System.AnalyzedTargets.Single().Components.Single(component => component.Name == "web").Instances.Min;
    }

    [Theory]
    [InlineData("\"$schema\": \"https://schema.management.azure.com/schemas/2019-04-01/deploymentParameters.json#\",")]
    [InlineData("")]
    public async Task A_parameter_file_may_have_comments_and_the_extension_jsonc(string schema)
    {
        var parameters = $$"""
            // Production
            { {{schema}} "parameters": { /* small */ "size": { "value": { "name": "P1v3", "capacity": 1 } } } }
            """;

        Assert.Equal(1, await CountInstancesAsync(new SmallSystem().AddFile("main.parameters.jsonc", parameters)));
    }

    [Theory]
    [InlineData("{ ...base.size, name: 'P2v3' }", 2)]
    [InlineData("union(base.size, { capacity: base.size.capacity + base.spare })", 6)]
    public async Task A_parameter_file_builds_on_the_values_that_it_extends(string size, int instances)
    {
        var system = new SmallSystem()
            .AddFile("all.bicepparam", "using none\nparam spare = 4\nparam size = { name: 'P1v3', capacity: 1 }")
            .AddFile("north.bicepparam", "using none\nextends 'all.bicepparam'\nparam size = { ...base.size, capacity: 2 }")
            .AddFile("main.prod.bicepparam", $"using 'main.bicep'\nextends 'north.bicepparam'\nparam size = {size}");

        Assert.Equal(instances, await CountInstancesAsync(system));
    }
}
