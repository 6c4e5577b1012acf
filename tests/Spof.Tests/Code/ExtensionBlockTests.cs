using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests C# 14 <c>extension</c> blocks, which the compiler of the analyzer tests does not support.</summary>
public sealed class ExtensionBlockTests
{
    [Fact]
    public async Task A_client_in_an_extension_block_is_named_after_the_class_around_it()
    {
        using var repository = new Repository()
            .AddFile(
                "Shop.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .AddFile(
                "Program.cs",
                """
                await "a".ChargeAsync();

                static class Payments
                {
                    extension(string card)
                    {
                        public Task ChargeAsync() => new HttpClient().PostAsync("https://api.stripe.com/v1/charges", null);
                    }
                }
                """
            );

        var model = await repository.ReadAsync();

        Assert.Equal("Payments", Assert.Single(model.Projects[0].Dependencies).Name);
        Assert.StartsWith("Payments uses", model.Findings.Single(f => f.RuleId == "SPOF1001").Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1.LoadAsync(\"https://rates.acme.com/\")")]
    [InlineData("Rates.LoadAsync(1, \"https://rates.acme.com/\")")]
    public async Task The_caller_of_an_extension_member_supplies_its_address_and_handler(string call)
    {
        using var repository = new Repository()
            .AddFile(
                "Shop.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .AddFile(
                "Program.cs",
                $$"""
                try { await {{call}}; } catch (HttpRequestException) { }

                static class Rates
                {
                    extension(int id)
                    {
                        public Task LoadAsync(string url) => new HttpClient().GetAsync(url);
                    }
                }
                """
            );

        var dependency = Assert.Single((await repository.ReadAsync()).ResolveDependencies());

        Assert.Equal("rates.acme.com", Assert.Single(dependency.Address.Endpoints).Host);
        Assert.Equal(DependencyStrength.Soft, dependency.Strength);
    }
}
