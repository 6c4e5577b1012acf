using System.Text.Json.Nodes;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Docs;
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

    /// <summary>Creates a project with the "Bad" example of the rule page, or with a program to which the fix applies.</summary>
    private static FixFolder CreateExample(string rule)
    {
        var program = Checkout.GetPath("tests", "Spof.Tests", "Tool", "Fixing", "Examples", rule + ".txt");
        var files = File.Exists(program)
            ? new Dictionary<string, string> { ["Program.cs"] = File.ReadAllText(program) }
            : ExampleProject.ReadFiles(rule, RuleExample.Bad);
        return ExampleProject.Create(files).Add(".editorconfig", $"[*.cs]\ndotnet_diagnostic.{rule}.severity = warning\n");
    }
}
