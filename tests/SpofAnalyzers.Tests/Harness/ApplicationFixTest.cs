using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>Applies a code fix in a workspace that has the projects of an application. The result must compile.</summary>
internal sealed class ApplicationFixTest(ApplicationTest test)
{
    /// <summary>Builds the hosts, and applies the first fix for the only diagnostic of a rule in a library.</summary>
    /// <returns>The new text of each changed file, by a path such as <c>Web/appsettings.json</c>; empty if there is no fix.</returns>
    public async Task<Dictionary<string, string>> FixAsync(string library, string rule, CodeFixProvider fix)
    {
        foreach (var host in test.Projects.Where(project => project.Role == ProjectRole.Host))
        {
            await test.BuildAsync(host.AssemblyName);
        }

        using var workspace = new AdhocWorkspace();
        var project = test.Projects.Aggregate(workspace.CurrentSolution, AddToSolution).Projects.Single(p => p.Name == library);
        var compilation = (await project.GetCompilationAsync())!;
        var diagnostics = await compilation
            .WithAnalyzers(ApplicationTest.Analyzers, project.AnalyzerOptions)
            .GetAnalyzerDiagnosticsAsync();
        var diagnostic = Assert.Single(diagnostics, d => d.Id == rule);
        var actions = new List<CodeAction>();
        var document = project.GetDocument(diagnostic.Location.SourceTree)!;
        await fix.RegisterCodeFixesAsync(new(document, diagnostic, (action, _) => actions.Add(action), CancellationToken.None));
        if (actions.Count == 0)
        {
            return [];
        }

        var operations = await actions[0].GetOperationsAsync(CancellationToken.None);
        return await SaveChangesAsync(operations.OfType<ApplyChangesOperation>().Single().ChangedSolution);
    }

    private Solution AddToSolution(Solution solution, ProjectManifest manifest)
    {
        var kind = manifest.Role == ProjectRole.Library ? OutputKind.DynamicallyLinkedLibrary : OutputKind.ConsoleApplication;
        var libraries = solution.Projects.Where(p => test[p.Name].Role == ProjectRole.Library);
        var project = solution
            .AddProject(manifest.AssemblyName, manifest.AssemblyName, LanguageNames.CSharp)
            .WithCompilationOptions(new CSharpCompilationOptions(kind))
            .WithMetadataReferences(ReferenceBag.All)
            .WithProjectReferences(libraries.Select(library => new ProjectReference(library.Id)));
        foreach (var path in manifest.Sources)
        {
            project = project.AddDocument(Path.GetFileName(path), File.ReadAllText(path), filePath: path).Project;
        }

        foreach (var path in manifest.AdditionalFiles)
        {
            project = project.AddAdditionalDocument(Path.GetFileName(path), File.ReadAllText(path), filePath: path).Project;
        }

        return project.Solution.WithProjectFilePath(project.Id, manifest.ProjectPath);
    }

    private async Task<Dictionary<string, string>> SaveChangesAsync(Solution solution)
    {
        var changes = new Dictionary<string, string>();
        foreach (var document in solution.Projects.SelectMany(project => project.Documents.Concat(project.AdditionalDocuments)))
        {
            var text = (await document.GetTextAsync()).ToString();
            if (text != await File.ReadAllTextAsync(document.FilePath!))
            {
                changes.Add($"{document.Project.Name}/{document.Name}", text);
                await File.WriteAllTextAsync(document.FilePath!, text);
            }
        }

        Assert.Empty(test.GetErrors());
        return changes;
    }
}
