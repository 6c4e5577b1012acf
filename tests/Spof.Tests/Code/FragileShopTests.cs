using System.Text;
using Spof.Code.Tests.Harness;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Code.Tests;

/// <summary>Tests that the sample is read completely although it was never restored and has no obj folders.</summary>
public sealed class FragileShopTests
{
    private static Repository CopySample(string name = "FragileShop")
    {
        var repository = new Repository();
        var sample = Checkout.GetSamplePath(name);
        foreach (var file in Directory.EnumerateFiles(sample, "*", SearchOption.AllDirectories))
        {
            var relative = Path.GetRelativePath(sample, file);
            if (!relative.Split(Path.DirectorySeparatorChar).Any(s => s is "obj" or "bin"))
            {
                repository.AddFile(relative, File.ReadAllText(file));
            }
        }

        return repository;
    }

    [Fact]
    public async Task All_projects_are_read_from_their_source_alone()
    {
        using var repository = CopySample();
        var model = await repository.ReadAsync();
        Assert.Equal(
            ["Catalogue", "Inventory.Infrastructure", "Inventory", "Notifier", "Orders", "Storefront"],
            model.Projects.Select(p => p.AssemblyName)
        );
        Assert.Equal(
            [ProjectKind.Web, ProjectKind.Library, ProjectKind.Web, ProjectKind.Worker, ProjectKind.Web, ProjectKind.Web],
            model.Projects.Select(p => p.Kind)
        );
        Assert.All(model.Projects, p => Assert.Empty(p.Load.PackagesMissing));
        Assert.All(model.Projects, p => Assert.Equal(p.Load.Candidates, p.Load.Bound));
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData("Catalogue")]
    [InlineData("Inventory.Infrastructure")]
    [InlineData("Notifier")]
    [InlineData("Orders")]
    [InlineData("Storefront")]
    public void A_project_compiles_without_an_error(string name)
    {
        using var repository = CopySample();
        Assert.Empty(repository.Compile($"src/{name}/{name}.csproj").GetErrors());
    }

    [Fact]
    public async Task Clients_keep_their_address_strength_and_location()
    {
        using var repository = CopySample();
        var model = await repository.ReadAsync();
        var clients = model
            .Projects.SelectMany(p => model.ResolveDependencies(p.Id))
            .Where(d => d.Technology == TechnologyIds.Http)
            .ToDictionary(d => d.Id);
        Assert.Equal(
            [
                "code:Orders/InventoryClient",
                "code:Orders/StripePayments",
                "code:Storefront/CatalogueClient",
                "code:Storefront/OrdersClient",
            ],
            clients.Keys.Order(StringComparer.Ordinal)
        );
        Assert.Equal("api.stripe.com", Assert.Single(clients["code:Orders/StripePayments"].Address.Endpoints).Host);
        Assert.Equal("Services:Inventory", clients["code:Orders/InventoryClient"].Address.Key);
        Assert.Equal("Orders:BaseUrl", clients["code:Storefront/OrdersClient"].Address.Key);
        Assert.Equal(
            [DependencyStrength.Hard, DependencyStrength.Hard, DependencyStrength.Soft, DependencyStrength.Soft],
            clients.OrderBy(c => c.Key, StringComparer.Ordinal).Select(c => c.Value.Strength)
        );
        Assert.Equal("src/Orders/Program.cs", clients["code:Orders/StripePayments"].Evidence[0].At.Path);
    }

    [Fact]
    public async Task Carts_in_memory_are_found()
    {
        using var repository = CopySample();
        var state = Assert.Single((await repository.ReadAsync()).Projects.SelectMany(p => p.State));
        Assert.Equal(("code:Storefront/CartStore", "CartStore._carts", true), (state.Id, state.Name, state.IsCritical));
    }

    /// <summary>Compares a local package folder that has all packages with one that has none.</summary>
    [Theory]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    public async Task The_result_is_the_same_with_and_without_a_restore(string sample)
    {
        using var unrestored = CopySample(sample);
        using var restored = CopySample(sample).AddRestoredPackages();
        var (without, with) = (await unrestored.ReadAsync(), await restored.ReadAsync());
        Assert.All(without.Projects, p => Assert.Equal(0, p.Load.PackagesResolved));
        Assert.All(with.Projects, p => Assert.Empty(p.Load.PackagesStubbed));
        Assert.NotEmpty(without.Projects.SelectMany(p => p.Dependencies));
        Assert.Equal(Text(with), Text(without));

        static string Text(CodeModel model) =>
            Encoding.UTF8.GetString(
                CodeModelJson.ToBytes(model with { Projects = [.. model.Projects.Select(p => p with { Load = new() })] })
            );
    }
}
