using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests routes for which the code has no template.</summary>
public sealed class ImplicitRouteTests
{
    private const string ODataSetup = """builder.Services.AddControllers().AddOData(o => o.AddRouteComponents("odata", null));""";

    [Theory]
    [InlineData("public int Get()", "GET /odata/Books")]
    [InlineData("public int PatchBook(int key)", "PATCH /odata/Books({key})")]
    [InlineData("public int PostToAuthors(int key)", "POST /odata/Books({key})/Authors")]
    [InlineData("[HttpGet] public int GetNewest()", "GET /odata/Books/GetNewest")]
    [InlineData("""[HttpGet("all")] public int Get()""", "GET /all")]
    public async Task OData_routes_an_action_by_its_name(string action, string route)
    {
        var controller = $"public class BooksController : ODataController {{ {action} => 1; }}";
        var system = new SmallSystem()
            .AddProgram("desk", ODataSetup, "app.MapControllers();", controller, "Microsoft.AspNetCore.OData")
            .AddUsings("desk", "Microsoft.AspNetCore.Mvc", "Microsoft.AspNetCore.OData.Routing.Controllers");

        Assert.Equal(route, Assert.Single(await GetRoutesAsync(system)).Name);
    }

    [Fact]
    public async Task The_handlers_of_a_Blazor_layout_are_one_route()
    {
        const string Layout = """
            @inherits LayoutComponentBase
            <form @onsubmit="PayAsync"></form>
            @code { protected override Task OnInitializedAsync() => new HttpClient().GetAsync("https://api.github.com"); }
            @code { Task PayAsync() => new HttpClient().PostAsync("https://api.stripe.com", null); }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", "app.MapRazorComponents<desk.App>();")
            .AddFile("desk/App.razor", "<html></html>")
            .AddFile("desk/Frame.razor", Layout)
            .AddFile("desk/Home.razor", "@page \"/\"\n@page \"/home\"\n@layout Frame");

        Assert.Equal("POST /{**page}", Assert.Single(await GetRoutesAsync(system), route => route.Needs.Length == 2).Name);
    }

    private static async Task<IEnumerable<ProgramEntry>> GetRoutesAsync(SmallSystem system) =>
        (await system.ScanAsync()).System.Projects[0].Entries.Where(entry => entry.Kind == EntryKind.Route);
}
