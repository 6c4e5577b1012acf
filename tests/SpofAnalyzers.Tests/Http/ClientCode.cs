using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Http;

/// <summary>Extracts the clients of small programs.</summary>
internal static class ClientCode
{
    public static IReadOnlyList<ClientFact> ExtractClients(params string[] sources) =>
        ExtractClients(FactOptions.Default, sources);

    public static IReadOnlyList<ClientFact> ExtractClients(FactOptions options, params string[] sources)
    {
        var (context, trees) = CreateContext(options, sources);
        return HttpFacts.Extract(context, trees, TestContext.Current.CancellationToken).Facts;
    }

    /// <summary>Compiles a program for extraction.</summary>
    public static (FactContext Context, IReadOnlyList<SyntaxTree> Trees) CreateContext(
        FactOptions options,
        params string[] sources
    )
    {
        var compilation = Compile("Shop", sources, []);
        return (new FactContext(compilation, ConfigurationView.Empty, options), [.. compilation.SyntaxTrees]);
    }

    /// <summary>Returns the only client of a program.</summary>
    public static ClientFact ExtractSingleClient(params string[] sources) => Assert.Single(ExtractClients(sources));

    /// <summary>Compiles an assembly that another program can reference.</summary>
    public static MetadataReference CompileLibrary(string name, string source)
    {
        using var image = new MemoryStream();
        var result = Compile(name, [source], []).Emit(image);
        Assert.True(result.Success, string.Join("\n", result.Diagnostics.Take(5)));
        return MetadataReference.CreateFromImage(image.ToArray());
    }

    public static CSharpCompilation Compile(string name, string[] sources, MetadataReference[] more)
    {
        var parse = new CSharpParseOptions(LanguageVersion.Latest);
        var trees = sources.Select((s, i) => CSharpSyntaxTree.ParseText(s, parse, path: $"File{i}.cs")).ToList();
        var isProgram = trees.Any(t =>
            t.GetCompilationUnitRoot().Members.OfType<Microsoft.CodeAnalysis.CSharp.Syntax.GlobalStatementSyntax>().Any()
        );
        var compilation = CSharpCompilation.Create(
            name,
            trees.Append(CSharpSyntaxTree.ParseText(RuleTest.Usings, parse, path: "Usings.g.cs")),
            [.. ReferenceBag.All, .. more],
            new CSharpCompilationOptions(
                isProgram ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary,
                nullableContextOptions: NullableContextOptions.Enable
            )
        );
        var errors = compilation.GetDiagnostics().Where(d => d.Severity == DiagnosticSeverity.Error).Take(5).ToArray();
        Assert.True(errors.Length == 0, "The program of the case does not compile:\n" + string.Join("\n", errors.AsEnumerable()));
        return compilation;
    }
}
