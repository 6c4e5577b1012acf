using System.Text.Json.Nodes;
using Spof.Tool.Tests.Commands;
using SpofAnalyzers.Tests.Docs;

namespace Spof.Tool.Tests.Fixing;

/// <summary>Runs each code fix in the tool, which has fewer Roslyn services than an IDE, on the example of its rule.</summary>
public sealed class CodeFixExampleTests
{
    /// <summary>The user must complete this fix in an editor.</summary>
    private const string EditorOnlyRule = "SPOF3002";

    public static async Task<TheoryData<string>> ListRulesWithFixAsync()
    {
        var rules = JsonNode.Parse((await ShopFixture.RunAsync("rules", "--format", "json")).Out)!["rules"]!.AsArray();
        return [.. rules.Where(rule => (bool)rule!["hasCodeFix"]!).Select(rule => $"{rule!["id"]}").Except([EditorOnlyRule])];
    }

    [Theory]
    [MemberData(nameof(ListRulesWithFixAsync))]
    public async Task The_tool_proposes_an_edit(string rule)
    {
        using var folder = CreateExample(rule);

        Assert.Matches(@"\n +[-+] ", await folder.RunAsync(GetArguments(rule)));
    }

    [OptInTheory("SPOF_NATIVE_BUILD")]
    [EndToEnd]
    [MemberData(nameof(ListRulesWithFixAsync))]
    public async Task A_native_build_proposes_the_same_edit(string rule)
    {
        var nativeBuild = Environment.GetEnvironmentVariable("SPOF_NATIVE_BUILD");
        using var folder = CreateExample(rule);

        var (_, output, error) = await SpofProcess.RunAsync(
            [.. GetArguments(rule), "--path", folder.Root],
            directory: nativeBuild
        );

        Assert.True(await folder.RunAsync(GetArguments(rule)) == output.ReplaceLineEndings("\n"), output + error);
    }

    private static string[] GetArguments(string rule) => ["fix", rule, "--notes", "--unsafe"];

    /// <summary>Returns the "Bad" example of the rule page, or a program from this project if the fix does not apply to it.</summary>
    private static IReadOnlyDictionary<string, string> ReadExample(string rule)
    {
        var program = Checkout.GetPath("tests", "Spof.Tests", "Tool", "Fixing", "Examples", rule + ".txt");
        if (File.Exists(program))
        {
            return new Dictionary<string, string> { ["Program.cs"] = File.ReadAllText(program) };
        }

        var page = Checkout.GetPath("docs", "rules", rule + ".md");
        var templates = Checkout.GetPath("tests", "SpofAnalyzers.Tests", "Docs", "Examples");
        return RuleExample.Read(page, templates, RuleExample.Bad).Files;
    }

    /// <summary>Creates a project with the example of a rule. It references all bundled libraries.</summary>
    private static FixFolder CreateExample(string rule)
    {
        var references = File.ReadLines(Path.Join(AppContext.BaseDirectory, "libraries", "index.txt"))
            .Select(line => $"""<PackageReference Include="{line.Split('\t')[0]}" />""")
            .ToHashSet();
        var folder = new FixFolder();
        foreach (var (path, text) in ReadExample(rule))
        {
            if (Path.GetExtension(path) == ".library")
            {
                var name = Path.GetFileNameWithoutExtension(path);
                folder.Add($"{name}/Api.cs", text).Add($"{name}/{name}.csproj", CreateProject("Microsoft.NET.Sdk", []));
                references.Add($"""<ProjectReference Include="../{name}/{name}.csproj" />""");
            }
            else
            {
                folder.Add($"Shop/{path}", text);
            }
        }

        folder.Add(".editorconfig", $"[*.cs]\ndotnet_diagnostic.{rule}.severity = warning\n");
        return folder.Add("Shop/Shop.csproj", CreateProject("Microsoft.NET.Sdk.Web", references));
    }

    private static string CreateProject(string sdk, IEnumerable<string> references) =>
        $"""
            <Project Sdk="{sdk}">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
              </PropertyGroup>
              <ItemGroup>{string.Concat(references)}</ItemGroup>
            </Project>
            """;
}
