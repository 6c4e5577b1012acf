using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Host.Mef;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Rules;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>Applies a code fix to the projects of a solution, as an editor or <c>dotnet format</c> does.</summary>
internal sealed class FixSolution(CodeFixProvider fix, string workspaceKind = "Host") : FixAllContext.DiagnosticProvider
{
    public Solution Solution { get; private set; } =
        new AdhocWorkspace(MefHostServices.DefaultHost, workspaceKind).CurrentSolution;

    /// <summary>Adds a web application. Its setup code can use <c>builder</c> and <c>services</c>.</summary>
    public FixSolution AddHost(string setup, string types = "", string settings = "{}") =>
        Add(
            "Host",
            $"var builder = WebApplication.CreateBuilder(args);\nvar services = builder.Services;\n{setup}\n{types}",
            OutputKind.ConsoleApplication,
            settings
        );

    /// <summary>Adds a library, which all later hosts reference.</summary>
    public FixSolution AddLibrary(string code) => Add("Library", code, OutputKind.DynamicallyLinkedLibrary, "{}");

    /// <summary>Makes the last project reference an empty assembly.</summary>
    public FixSolution AddAssembly(string name, string version)
    {
        var code = CSharpSyntaxTree.ParseText($"[assembly: System.Reflection.AssemblyVersion(\"{version}\")]");
        var assembly = CSharpCompilation.Create(name, [code], ReferenceBag.All, new(OutputKind.DynamicallyLinkedLibrary));
        using var image = new MemoryStream();
        Assert.True(assembly.Emit(image).Success);
        Solution = Solution.AddMetadataReference(Solution.ProjectIds[^1], MetadataReference.CreateFromImage(image.ToArray()));
        return this;
    }

    /// <summary>Runs Fix All, and checks that the result compiles and has no diagnostic. Returns the text of all <c>Code.cs</c> files.</summary>
    public async Task<string> FixAllAsync()
    {
        var action = await GetFixAllActionAsync();
        Assert.NotNull(action);
        var text = await ApplyAsync(action);
        Assert.Empty(await GetDiagnosticsAsync());
        return text;
    }

    /// <summary>Checks that Fix All changes nothing, and that the editor's action names a reason. Returns the text after that action.</summary>
    public async Task<string> AssertUnsafeAsync(string reason)
    {
        Assert.Null(await GetFixAllActionAsync());
        return await ApplyUnsafeAsync(reason);
    }

    /// <summary>Applies the editor's action that is unsafe for a reason, and returns the text after it.</summary>
    public async Task<string> ApplyUnsafeAsync(string reason)
    {
        var action = Assert.Single(await GetActionsAsync(), offered => offered.Title.Contains(reason, StringComparison.Ordinal));
        Assert.Matches("Unsafe: .*" + reason, action.Title);
        return await ApplyAsync(action);
    }

    /// <summary>The rule pages link to the helpers of ResilientShop, which differ only in their time limits.</summary>
    public async Task AssertSampleHasHelperAsync(string file)
    {
        var written = await Solution.Projects.Single().Documents.Single(document => document.Name == file).GetTextAsync();
        var sample = await File.ReadAllTextAsync(Path.Join(Checkout.GetPath("samples", "ResilientShop", "src", "Orders"), file));
        Assert.Equal(Normalize($"{written}"), Normalize(sample));

        static string Normalize(string code) =>
            Regex.Replace(code, @"namespace \w+;|using [\w.]+;|MaxRetryAttempts = \d+|AddSeconds\(\d+\)|[?,\s]", "");
    }

    /// <summary>Returns the titles of the light bulb menu.</summary>
    public async Task<IEnumerable<string>> GetTitlesAsync(bool withReasons = false) =>
        (await GetActionsAsync()).Select(action =>
            withReasons ? action.Title : Regex.Replace(action.Title, @"\. Unsafe: .*", " (unsafe)")
        );

    public async Task AssertNoSafeFixAsync() => Assert.All(await GetActionsAsync(), action => Assert.Null(action.EquivalenceKey));

    public async Task AssertNoFixAsync() => Assert.Empty(await GetActionsAsync());

    public async Task<List<Diagnostic>> GetDiagnosticsAsync()
    {
        var diagnostics = await Task.WhenAll(
            Solution.Projects.Select(project => GetAllDiagnosticsAsync(project, CancellationToken.None))
        );
        return [.. diagnostics.SelectMany(found => found)];
    }

    /// <summary>Requests Fix All without an equivalence key, as <c>dotnet format</c> does if its first diagnostic has no safe edit.</summary>
    public Task<CodeAction?> GetFixAllActionAsync() =>
        fix.GetFixAllProvider()!
            .GetFixAsync(
                new(
                    Solution.Projects.First(),
                    fix,
                    FixAllScope.Solution,
                    null,
                    fix.FixableDiagnosticIds,
                    this,
                    CancellationToken.None
                )
            );

    public async Task<string> ApplyAsync(CodeAction action)
    {
        Solution = (await action.GetOperationsAsync(CancellationToken.None))
            .OfType<ApplyChangesOperation>()
            .Single()
            .ChangedSolution;
        var files = Solution.Projects.SelectMany(project => project.Documents).Where(file => file.Name == "Code.cs");
        return string.Concat((await Task.WhenAll(files.Select(file => file.GetTextAsync()))).AsEnumerable());
    }

    public override async Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(
        Project project,
        CancellationToken cancellationToken
    )
    {
        var compilation = (await project.GetCompilationAsync(cancellationToken))!;
        var all = await compilation
            .WithAnalyzers([new DefaultRulesAnalyzer(), new FactRulesAnalyzer()], project.AnalyzerOptions)
            .GetAllDiagnosticsAsync(cancellationToken);
        Assert.DoesNotContain(all, diagnostic =>
            diagnostic.Severity == DiagnosticSeverity.Error || diagnostic.Id is "AD0001" or "CS8632"
        );
        return all.Where(diagnostic => fix.FixableDiagnosticIds.Contains(diagnostic.Id));
    }

    public override Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(
        Project project,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public override Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(
        Document document,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    private async Task<List<CodeAction>> GetActionsAsync()
    {
        var diagnostic = Assert.Single(await GetDiagnosticsAsync());
        var actions = new List<CodeAction>();
        await fix.RegisterCodeFixesAsync(
            new(
                Solution.GetDocument(diagnostic.Location.SourceTree)!,
                diagnostic,
                (action, _) => actions.Add(action),
                CancellationToken.None
            )
        );
        return actions;
    }

    private FixSolution Add(string role, string code, OutputKind kind, string settings)
    {
        const string Usings = RuleTest.Usings + "global using Microsoft.EntityFrameworkCore;";
        var name = role + Solution.ProjectIds.Count;
        var folder = Path.GetFullPath(name);
        var libraries = Solution.Projects.Where(other =>
            kind == OutputKind.ConsoleApplication && other.CompilationOptions!.OutputKind == OutputKind.DynamicallyLinkedLibrary
        );
        var info = ProjectInfo.Create(
            ProjectId.CreateNewId(),
            default,
            name,
            name,
            LanguageNames.CSharp,
            Path.Join(folder, name + ".csproj")
        );
        var project = Solution
            .AddProject(info)
            .GetProject(info.Id)!
            .WithCompilationOptions(new CSharpCompilationOptions(kind))
            .WithParseOptions(
                new CSharpParseOptions(preprocessorSymbols: ["NET5_0_OR_GREATER", "NET6_0_OR_GREATER", "NET8_0_OR_GREATER"])
            )
            .WithMetadataReferences(ReferenceBag.All)
            .WithProjectReferences(libraries.Select(library => new ProjectReference(library.Id)));
        project = project.AddDocument("Code.cs", code, filePath: Path.Join(folder, "Code.cs")).Project;
        project = project.AddDocument("Usings.g.cs", Usings, filePath: Path.Join(folder, "Usings.g.cs")).Project;
        project = project
            .AddAdditionalDocument("appsettings.json", settings, filePath: Path.Join(folder, "appsettings.json"))
            .Project;
        var options = SourceText.From("is_global = true\nspof.application_kind = server\n");
        Solution = project
            .AddAnalyzerConfigDocument(".globalconfig", options, filePath: Path.Join(folder, ".globalconfig"))
            .Project.Solution;
        return this;
    }
}
