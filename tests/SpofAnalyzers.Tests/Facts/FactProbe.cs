using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Search;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Facts;

/// <summary>
/// Compiles a small program and exposes its operations. Tests inspect the operations that are passed to <c>Sink.Use</c>.
/// </summary>
internal sealed class FactProbe
{
    private const string Prelude = """
        global using System;
        global using System.Collections.Generic;
        global using System.Net.Http;
        global using System.Threading.Tasks;
        global using Microsoft.AspNetCore.Builder;
        global using Microsoft.Extensions.Configuration;
        global using Microsoft.Extensions.DependencyInjection;
        global using Microsoft.Extensions.Hosting;
        global using Microsoft.Extensions.Options;
        internal static class Sink { public static void Use(object? value) { } }
        """;

    public FactProbe(
        string source,
        string[]? symbols = null,
        FactOptions? options = null,
        ConfigurationView? configuration = null,
        params MetadataReference[] libraries
    )
    {
        var parse = new CSharpParseOptions(LanguageVersion.Latest, DocumentationMode.None, preprocessorSymbols: symbols);
        var main = CSharpSyntaxTree.ParseText(source, parse, path: "Program.cs");
        var kind = main.GetCompilationUnitRoot().Members.OfType<GlobalStatementSyntax>().Any()
            ? OutputKind.ConsoleApplication
            : OutputKind.DynamicallyLinkedLibrary;
        var compilation = CSharpCompilation.Create(
            "Shop",
            [main, CSharpSyntaxTree.ParseText(Prelude, parse, path: "Prelude.g.cs")],
            [.. ReferenceBag.All, .. libraries],
            new CSharpCompilationOptions(kind, nullableContextOptions: NullableContextOptions.Enable, concurrentBuild: false)
        );
        var errors = compilation.GetDiagnostics().Where(d => d.Severity == DiagnosticSeverity.Error).ToArray();
        Assert.True(errors.Length == 0, string.Join("\n", errors.Take(10)));
        Context = new FactContext(compilation, configuration ?? ConfigurationView.Empty, options ?? FactOptions.Default);
        Tree = main;
    }

    public FactContext Context { get; }

    public SyntaxTree Tree { get; }

    /// <summary>The operations passed to <c>Sink.Use</c>, in order.</summary>
    public IReadOnlyList<IOperation> Used =>
        [
            .. SyntaxNameIndex
                .Get(Tree, TestContext.Current.CancellationToken)
                .GetCalls("Use")
                .Select(c => ((IInvocationOperation)Context.GetSemanticModel(Tree).GetOperation(c)!).Arguments[0].Value),
        ];

    public IReadOnlyList<ConnectionFact> Connections =>
        ConnectionExtractor.Extract(Context, [Tree], TestContext.Current.CancellationToken).Facts;

    /// <summary>The library table rows that the program's connections match.</summary>
    public IEnumerable<Library> Libraries =>
        Tree.GetRoot()
            .DescendantNodes()
            .Select(n => Context.GetSemanticModel(Tree).GetOperation(n))
            .Select(o =>
                o switch
                {
                    IInvocationOperation call => Context.Options.Models.FindConnectionApi(call.TargetMethod),
                    IObjectCreationOperation { Constructor: { } constructor } => Context.Options.Models.FindConnectionApi(
                        constructor
                    ),
                    _ => null,
                }
            )
            .OfType<ClientApi>()
            .Select(a => a.Library);

    public static AddressFact ResolveAddress(string source)
    {
        var probe = new FactProbe(source);
        return ValueFlow.ResolveAddress(Assert.Single(probe.Used), probe.Context, TestContext.Current.CancellationToken);
    }
}
