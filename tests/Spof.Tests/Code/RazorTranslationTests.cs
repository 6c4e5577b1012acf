using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

/// <summary>The C# that is generated for directives, markup and tags.</summary>
public sealed class RazorTranslationTests
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
        </Project>
        """;

    private const string Members = """

        @functions {
            string Name = "";
            string[] Items = [];
            string Get(string key = "") => key;
            Task<string> LoadAsync() => Task.FromResult("");
            void Save() { }
        }
        """;

    [Theory]
    [InlineData(
        "<p>@Get(\")\").Trim()?.Length. @Items[0]! @(1 + 2)</p>",
        "_ = Get(\")\").Trim()?.Length; _ = Items[0]; _ = (1 + 2);"
    )]
    [InlineData("<p title=\"a @Get(\"b\") c\">@await LoadAsync()</p>", "_ = Get(\"b\"); _ = await LoadAsync();")]
    [InlineData("a@example.org @@Get() @* @Get() *@ 1 < 2 @Name", "_ = Name;")]
    [InlineData("@{ var text = $\"{Get(\"}\")}\"; } <b>@text</b>", "var text = $\"{Get(\"}\")}\"; _ = text;")]
    [InlineData(
        "@if (Name == \"\") { <p>it's <p>@Name</p> }</p> } @* or *@ else { @:no } @Get()\n } elsewhere",
        "if (Name == \"\") { _ = Name; } else { _ = Get(); }"
    )]
    [InlineData(
        "@foreach (var item in Items) { <br> <text>@item</text> Save(); }",
        "foreach (var item in Items) { _ = item; Save(); }"
    )]
    [InlineData("@switch (Name) { case \"a\": <i>@Get()</i> break; }", "switch (Name) { case \"a\": _ = Get(); break; }")]
    [InlineData(
        "@try { @Get() } catch (Exception e) { <p>@e</p> } finally { }",
        "try { _ = Get(); } catch (Exception e) { _ = e; } finally { }"
    )]
    [InlineData("@using (var s = new MemoryStream()) { <p>@s</p> }", "using (var s = new MemoryStream()) { _ = s; }")]
    [InlineData("@do { <hr/> } while (Items.Length < 2);", "do { } while (Items.Length < 2);")]
    [InlineData("@if (true) { <script>if (a<b) { c('@Name') }</script> }", "if (true) { _ = Name; }")]
    [InlineData("@if (true) { } else @if (false) { <p>@Name</p> }", "if (true) { } else if (false) { _ = Name; }")]
    [InlineData("@(new { @class = 1, @for = 2 })", "_ = (new { @class = 1, @for = 2 });")]
    [InlineData(
        "@{ var a = 1 switch { <2 => Name, _ => true ? Name : @Name }; }",
        "var a = 1 switch { <2 => Name, _ => true ? Name : @Name };"
    )]
    public void Markup_keeps_its_expressions_and_statements(string markup, string expected)
    {
        AssertRenders("Pages/A.razor", markup, expected);
        AssertRenders("Pages/A.cshtml", markup, expected);
    }

    [Theory]
    [InlineData(
        "<Child Title=\"Save\" Count=\"Items.Length\"><ChildContent><p/></ChildContent></Child>",
        "RenderComponent(\"Child\"); _ = Items.Length;"
    )]
    [InlineData("<Grid TItem=\"string\" Source=\"LoadAsync\" />", "RenderComponent(\"Grid\"); HandleEvent(LoadAsync);")]
    [InlineData(
        "<Child OnDone=\"@(() => Get(\"a\"))\" Note=\"two words\" />",
        "RenderComponent(\"Child\"); HandleEvent((() => Get(\"a\")));"
    )]
    [InlineData(
        "<a @onclick=\"Save\" onclick=\"Save\" @onblur=@LoadAsync @onkeyup=\"e => Get(\"a\")\"/>",
        "HandleEvent(Save); HandleEvent(LoadAsync); HandleEvent(e => Get(\"a\"));"
    )]
    [InlineData("<input @bind=\"Name\" @bind:event=\"oninput\" @bind:after=\"Save\">", "_ = Name; HandleEvent(Save);")]
    [InlineData("<RouteView DefaultLayout=\"@typeof(Child)\" />", "RenderComponent(\"RouteView\"); UseDefaultLayout<Child>();")]
    [InlineData("<!-- <Child/> @Get() --> @Name", "_ = Name;")]
    public void Component_tags_and_events_become_calls(string markup, string expected) =>
        AssertRenders("Pages/A.razor", markup, expected);

    [Theory]
    [InlineData(
        "<partial name=\"_Menu\" model=\"Get()\" /><partial name=\"@Name\" />",
        "RenderPartial(\"_Menu\"); _ = Get(); RenderPartial(Name);"
    )]
    [InlineData("<vc:top-sellers /><Child/>", "Component.InvokeAsync(\"TopSellers\");")]
    [InlineData(
        "@{ Layout = \"_Wide\"; } @section Side { @await Html.PartialAsync(\"_Ad\") }",
        "Layout = \"_Wide\"; _ = await Html.PartialAsync(\"_Ad\");"
    )]
    [InlineData("<!-- <vc:old /> @Get() -->", "_ = Get();")]
    public void Tag_helpers_become_calls(string markup, string expected) =>
        AssertRenders("Views/Home/A.cshtml", markup, expected);

    [Fact]
    public void Directives_become_attributes_and_members_on_their_lines()
    {
        using var repository = CreateShop()
            .AddFile(
                "Pages/_Imports.razor",
                "@namespace Acme\n@layout Shop.Pages.Missing\n@inject HttpClient Http\n@attribute [Obsolete]"
            )
            .AddFile("Pages/Cart/_Imports.razor", "@layout Child")
            .AddFile(
                "Pages/Cart/List.razor",
                """
                @page "/cart"
                @inject IServiceProvider Http
                @page "/basket/{id:int}" @* old *@
                @implements IDisposable
                <p>
                    @Http.GetService(typeof(int))
                </p>
                @code { public void Dispose() { } }
                @ToString()
                """
            )
            .AddFile("Pages/Child.razor", "")
            .AddFile("Pages/Missing.cs", "namespace Shop.Pages; public class Missing;");

        var compilation = Compile(repository);

        var type = compilation.GetTypeByMetadataName("Acme.Cart.List")!;
        Assert.Equal(
            [
                "1 LayoutAttribute Acme.Child",
                "1 ObsoleteAttribute ",
                "1 RouteAttribute /cart",
                "3 RouteAttribute /basket/{id:int}",
            ],
            type.GetAttributes()
                .Select(a =>
                    $"{GetLine(a.ApplicationSyntaxReference!.GetSyntax())} {a.AttributeClass!.Name} {a.ConstructorArguments.FirstOrDefault().Value}"
                )
        );
        Assert.Contains(type.Interfaces, i => i.Name == "IDisposable");
        Assert.Equal(
            "IServiceProvider",
            Assert.IsAssignableFrom<IPropertySymbol>(Assert.Single(type.GetMembers("Http"))).Type.Name
        );
        Assert.Equal([6, 9], GetStatements(compilation, "Pages/Cart/List.razor").Select(GetLine));
    }

    [Fact]
    public void Only_a_view_with_a_page_directive_has_a_route_and_views_of_one_name_stay_apart()
    {
        using var repository = CreateShop()
            .AddFile("Pages/_ViewImports.cshtml", "@namespace Acme")
            .AddFile("Pages/Cart.cshtml.cs", "namespace Acme; public class Cart { public int Count => 1; }")
            .AddFile("Pages/Cart.cshtml", "@page\n@model Cart\n@Model.Count @ViewData[\"a\"] @Html.DisplayFor(m => m.Count)")
            .AddFile("Pages/Old/Cart.cshtml", "@namespace Acme\n@page \"{id?}\"")
            .AddFile("Views/Cart.cshtml", "@model Acme.Cart\n@Model.Count");

        var compilation = Compile(repository);

        string[] names = ["Acme.Pages_Cart", "Acme.Pages_Old_Cart", "AspNetCoreGeneratedDocument.Views_Cart"];
        Assert.Equal(
            ["", "{id?}", null],
            names.Select(n =>
                compilation.GetTypeByMetadataName(n)!.GetAttributes().SingleOrDefault()?.ConstructorArguments[0].Value
            )
        );
    }

    private static Repository CreateShop() =>
        new Repository()
            .AddFile("Shop.csproj", Project)
            .AddFile("Program.cs", "WebApplication.Create().Run();")
            .AddFile("Pages/Child.razor", "<p/>")
            .AddFile("Pages/Grid.razor", "@typeparam TItem where TItem : notnull");

    private static Compilation Compile(Repository repository)
    {
        var compiled = repository.Compile("Shop.csproj");
        Assert.Empty(compiled.GetErrors());
        return compiled;
    }

    private static void AssertRenders(string path, string markup, string expected)
    {
        using var repository = CreateShop().AddFile(path, markup + Members);
        var actual = string.Concat(GetStatements(Compile(repository), path));
        Assert.Equal(RemoveWhiteSpace(expected), RemoveWhiteSpace(actual));
    }

    private static IEnumerable<StatementSyntax> GetStatements(Compilation compilation, string path) =>
        compilation
            .SyntaxTrees.Single(t => t.FilePath == path)
            .GetRoot()
            .DescendantNodes()
            .OfType<MethodDeclarationSyntax>()
            .Where(m => m.Identifier.ValueText.StartsWith("RenderMarkup", StringComparison.Ordinal))
            .SelectMany(m => m.Body!.Statements);

    private static int GetLine(SyntaxNode node) => node.GetLocation().GetLineSpan().StartLinePosition.Line + 1;

    private static string RemoveWhiteSpace(string text) => string.Concat(text.Where(c => !char.IsWhiteSpace(c)));
}
