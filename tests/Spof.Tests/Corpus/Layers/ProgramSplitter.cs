using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Corpus.PublicExamples;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Corpus.Layers;

/// <summary>Specifies what moves out of the host. In each layout, the types move to a library of their own.</summary>
public enum Layout
{
    RegistrationsInHost,
    RegistrationsInLibrary,
    RoutesInLibrary,
    LastRegistrationInSibling,
}

/// <summary>Divides a program with top-level statements among several projects.</summary>
internal static class ProgramSplitter
{
    public const string Host = "Shop";

    private const string FriendAssemblies = """
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Shop")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Infrastructure")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Sibling")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Routes")]
        """;

    /// <summary>Adds the projects. They do not compile if the statements that are separated share a variable.</summary>
    public static void Split(PublicCodeExample example, Layout layout, ApplicationTest application)
    {
        var program = SyntaxFactory.ParseCompilationUnit(example.Source);
        var shared = SyntaxFactory.ParseCompilationUnit(example.Shared);
        var usings = Join(shared.Usings.Concat(program.Usings));
        var statements = program.Members.OfType<GlobalStatementSyntax>().Select(statement => statement.ToFullString()).ToList();
        var types = Join(program.Members.Where(member => member is not GlobalStatementSyntax).Concat(shared.Members));
        application.Add("Core", ProjectRole.Library, usings + FriendAssemblies + types);

        var setupStart = FindStatement(".CreateBuilder(") + 1;
        var setupEnd = FindStatement("builder.Build()");
        switch (layout)
        {
            case Layout.RegistrationsInLibrary:
                Move("Infrastructure", "WebApplicationBuilder", "builder", setupStart, setupEnd);
                break;
            case Layout.RoutesInLibrary:
                Move("Routes", "WebApplication", "app", setupEnd + 1, FindStatement("app.Run"));
                break;
            case Layout.LastRegistrationInSibling when setupEnd > setupStart:
                Move("Infrastructure", "WebApplicationBuilder", "builder", setupStart, setupEnd - 1);
                setupEnd = FindStatement("builder.Build()");
                Move("Sibling", "WebApplicationBuilder", "builder", setupEnd - 1, setupEnd);
                break;
        }

        application.Add(Host, ProjectRole.Host, usings + string.Concat(statements), example.Settings);

        int FindStatement(string text) => statements.FindIndex(statement => statement.Contains(text, StringComparison.Ordinal));

        void Move(string project, string type, string variable, int start, int end)
        {
            if (start <= 0 || end <= start)
            {
                return;
            }

            var method = $"public static void Add{project}(this {type} {variable}) {{\n{string.Concat(statements[start..end])}}}";
            application.Add(project, ProjectRole.Library, $"{usings}public static class {project}Setup {{ {method} }}");
            statements.RemoveRange(start, end - start);
            statements.Insert(start, $"{variable}.Add{project}();\n");
        }
    }

    private static string Join(IEnumerable<SyntaxNode> nodes) => string.Concat(nodes.Select(node => node.ToFullString() + "\n"));
}
