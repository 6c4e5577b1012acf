using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Razor files are compiled as C# that keeps its lines. A file that is not fully read is a gap.</summary>
public sealed class RazorTests
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
        </Project>
        """;

    private const string Program = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHttpClient<Shop.PriceClient>(c => c.BaseAddress = new Uri("https://prices.example.org"));
        builder.Build().Run();

        namespace Shop { public class PriceClient(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("/v1"); } }
        """;

    private static Repository CreateShop() => new Repository().AddFile("Shop.csproj", Project).AddFile("Program.cs", Program);

    private const string Page = """
        @page "/prices"
        @inject PriceClient Prices
        @* @inject Gone Gone *@
        <h1>@title</h1>

        @code {
            private string title = "}";
            private static readonly HttpClient Http = new();
            protected override async Task OnInitializedAsync()
            {
                title = await Prices.GetAsync();
                title += await Http.GetStringAsync("https://api.stripe.com/v1/prices");
            }
        }
        <p>after</p>
        """;

    [Fact]
    public async Task Calls_in_a_code_block_are_found_at_their_original_location()
    {
        using var repository = CreateShop().AddFile("Pages/List.razor", Page).AddFile("Pages/_Imports.razor", "@using Shop\n");

        var model = await repository.ReadAsync();

        var stripe = Assert.Single(model.Projects[0].Dependencies, d => d.Address.Endpoints.Any(e => e.Host == "api.stripe.com"));
        Assert.Contains(stripe.Evidence, e =>
            e.At.ToString() == "Pages/List.razor:12"
            && e.Text.StartsWith("title += await Http.GetStringAsync(", StringComparison.Ordinal)
        );
        Assert.Empty(model.Gaps);
        Assert.Empty(repository.Compile("Shop.csproj").GetErrors());
        Assert.Equal(
            "System.Net.Http.HttpClient.GetStringAsync",
            repository.Compile("Shop.csproj").GetBoundMethod("GetStringAsync")
        );
    }

    [Theory]
    [InlineData("Pages/Prices.razor", "@inject Shop.PriceClient Prices\n<p/>")]
    [InlineData("Pages/_Imports.razor", "@inject Shop.PriceClient Prices")]
    [InlineData("Views/Index.cshtml", "@inject Shop.PriceClient Prices;\n")]
    public async Task The_client_of_an_injected_service_may_be_used(string path, string text)
    {
        using var repository = CreateShop().AddFile(path, text).AddFile("Pages/Other.razor", "<p/>");
        var client = Assert.Single((await repository.ReadAsync()).ResolveDependencies(), d => d.Name == "PriceClient");
        Assert.NotEqual(ClientCallers.None, client.Callers);
    }

    [Theory]
    [InlineData("RenderFragment Row => @<p>one</p>;")]
    [InlineData(
        "RenderFragment<string> Row = item =>\n    @<li class=\"@(item.Length > 3 ? \"a\" : \"b\")\">\n        <br><input value=\"@item\" /> <b>@item</b>\n    </li>;"
    )]
    public async Task Members_beside_a_template_are_read(string template)
    {
        using var repository = CreateShop()
            .AddFile("Pages/List.razor", Page.Replace("@code {", "@code {\n" + template + "\n", StringComparison.Ordinal))
            .AddFile("Pages/_Imports.razor", "@using Shop\n");
        var model = await repository.ReadAsync();
        Assert.Contains(model.Projects[0].Dependencies, d => d.Address.Endpoints.Any(e => e.Host == "api.stripe.com"));
        Assert.Empty(model.Gaps);
        Assert.Empty(repository.Compile("Shop.csproj").GetErrors());
    }

    [Theory]
    [InlineData("@{ var price = Prices.Get();")]
    [InlineData("<p>@(await Prices.GetAsync()</p>")]
    [InlineData("@if (true) { <p>one }")]
    [InlineData("@{ var price = ; }")]
    [InlineData("<a @onclick=\"Go Go\"/>")]
    [InlineData("@code { RenderFragment Row => @<p>one; }")]
    [InlineData("@inject")]
    public async Task Malformed_files_are_listed_as_partly_read(string text)
    {
        using var repository = CreateShop()
            .AddFile("Pages/A.razor", text)
            .AddFile("Pages/B.razor", text)
            .AddFile("Pages/C.razor", "<p>@Name</p>");
        var gap = Assert.Single((await repository.ReadAsync()).Gaps);
        Assert.Equal(
            (
                "Shop.csproj:1",
                GapKind.Unread,
                "2 Razor files are only partly read (Pages/A.razor, Pages/B.razor): the syntax is invalid or not supported, so code may be missed."
            ),
            (gap.At.ToString(), gap.Kind, gap.Reason)
        );
    }

    [Theory]
    [InlineData("namespace Shop.Pages; public partial class Prices { public void Go() => Load(); }", "@code { void Load() { } }")]
    [InlineData(
        "namespace Acme; public partial class Prices<T> { public void Go() => Load(); }",
        "@namespace Acme\n@typeparam T\n@functions\n{ void Load() { } }"
    )]
    [InlineData(
        "namespace Acme; public class Base { protected void Load() { } }",
        "@inherits Acme.Base\n@code { void Go() => Load(); }"
    )]
    public void A_component_is_one_type_with_its_code_behind_and_base(string code, string text)
    {
        using var repository = CreateShop().AddFile("Pages/Prices.razor.cs", code).AddFile("Pages/Prices.razor", text);
        Assert.Empty(repository.Compile("Shop.csproj").GetErrors());
    }

    [Fact]
    public void Build_output_of_a_component_does_not_duplicate_it()
    {
        using var repository = CreateShop()
            .AddFile("Pages/Prices.razor", "@code { void Load() { } void Go() => Load(); }")
            .AddFile(
                "obj/Release/net11.0/generated/Razor/Pages_Prices_razor.g.cs",
                "namespace Shop.Pages { public partial class Prices { void Load() { } void Go() => Load(); } }"
            );
        Assert.Empty(repository.Compile("Shop.csproj").GetErrors());
    }

    [Fact]
    public async Task Excessively_nested_and_unreadable_files_are_error_gaps()
    {
        using var repository = CreateShop().AddFile("Pages/Deep.razor", "@code { object A = " + new string('(', 20_000) + "; }");
        SymbolicLinks.CreateToFile(repository["Pages/Circle.razor"], repository["Pages/Circle.razor"]);

        var model = await repository.ReadAsync();

        Assert.Equal(["Pages/Circle.razor", "Pages/Deep.razor"], model.Gaps.Where(g => g.IsError).Select(g => g.At.Path));
    }

    [Fact]
    public async Task A_file_crafted_to_be_slow_is_read_as_far_as_possible()
    {
        var spaces = new string(' ', 2_000_000);
        using var repository = CreateShop()
            .AddFile(
                "Pages/Wide.razor",
                "@inject Shop" + spaces + "!\n@using A" + spaces + "!\n@inherits B" + spaces + "!\n@*" + spaces
            )
            .AddFile("Pages/Many.razor", string.Concat(Enumerable.Repeat("@code {}\n", 200_000)))
            .AddFile("Pages/Nested.razor", string.Concat(Enumerable.Repeat("@{<p>);", 20_000)));

        Assert.Contains((await repository.ReadAsync()).Gaps, g =>
            g.Reason.StartsWith(
                "2 Razor files are only partly read (Pages/Nested.razor, Pages/Wide.razor)",
                StringComparison.Ordinal
            )
        );
    }
}
