namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>After one build, a Roslyn workspace shows and fixes the findings in the files of libraries.</summary>
[EndToEnd]
public sealed class LayeredEditorTests(PackedPackage package) : PackageTestBase(package)
{
    private const string Setup = "Infrastructure/Code.cs";
    private const string Core = "Core/Code.cs";

    [LongFact]
    public async Task A_library_has_the_squiggle_until_its_fix_is_typed()
    {
        using var solution = new LayeredSolution(Package);
        solution.WriteSolutionFile();
        await solution.GetWarningsAsync();
        await using var editor = await Editor.OpenAsync(solution.Root, solution.Packages);
        Assert.Single(await editor.GetSquigglesAsync(solution[Core], "SPOF4001"));
        Assert.Empty(await editor.GetSquigglesAsync(solution["Web/Code.cs"], "SPOF3001"));

        var text = "// An unrelated edit\n" + solution.Read(Setup);
        await editor.TypeAsync(solution[Setup], text);
        var client = Assert.Single(await editor.GetSquigglesAsync(solution[Setup], "SPOF3001"));
        Assert.Equal("AddHttpClient<Rates>", Editor.GetTextInRange(text, client["range"]!));
        Assert.Equal(2, (int)client["severity"]!);

        var addHandler = (await editor.GetFixesAsync(solution[Setup], client))[0];
        text = Editor.Apply(text, Editor.GetEdits(addHandler, solution[Setup]));
        await editor.TypeAsync(solution[Setup], text);
        Assert.Empty(await editor.GetSquigglesAsync(solution[Setup], "SPOF3001"));

        var address = Assert.Single(await editor.GetSquigglesAsync(solution[Setup], "SPOF1001"));
        var move = Assert.Single(await editor.GetFixesAsync(solution[Setup], address));
        solution.Write(Setup, Editor.Apply(text, Editor.GetEdits(move, solution[Setup])));
        Assert.Contains("EndpointOverrides:Rates", solution.Read(Setup), StringComparison.Ordinal);
        Assert.Equal([LayeredSolution.StateWarning], await solution.GetWarningsAsync());
    }

    [LongFact]
    public async Task Dotnet_format_fixes_a_library()
    {
        using var solution = new LayeredSolution(Package);
        solution.WriteSolutionFile();
        await solution.GetWarningsAsync();

        var format = await solution.RunAsync("format", "analyzers", "--no-restore", "--diagnostics", "SPOF1001", "SPOF3001");

        Assert.True(format.ExitCode == 0, format.Output);
        Assert.Contains("EndpointOverrides:Rates", solution.Read(Setup), StringComparison.Ordinal);
        Assert.Equal([LayeredSolution.StateWarning], await solution.GetWarningsAsync());
    }
}
