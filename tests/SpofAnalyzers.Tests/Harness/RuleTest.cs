using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Tests.Harness;

/// <summary>
/// Runs one analyzer on a small, complete program and compares its diagnostics with the marked spans. The program must compile. A
/// program without markup must have no diagnostics.
/// </summary>
internal sealed class RuleTest
{
    public required DiagnosticAnalyzer Analyzer { get; init; }

    /// <summary>Additional analyzers to run.</summary>
    public ImmutableArray<DiagnosticAnalyzer> Others { get; init; } = [];

    /// <summary>The rule to verify if the analyzer supports several, or null to verify all.</summary>
    public string? Rule { get; init; }

    /// <summary>Suppresses some of the analyzer's diagnostics.</summary>
    public DiagnosticSuppressor? Suppressor { get; init; }

    public string AssemblyName { get; init; } = "Shop";

    /// <summary>The start of the name of each source file. Its index follows.</summary>
    public string FileName { get; init; } = "File";

    public OutputKind OutputKind { get; init; } = OutputKind.ConsoleApplication;

    public ImmutableArray<MetadataReference> References { get; init; } = ReferenceBag.All;

    /// <summary>References in addition to the framework: project references, as in the IDE, or assemblies.</summary>
    public ImmutableArray<MetadataReference> More { get; init; } = [];

    /// <summary>
    /// Stubs for libraries that no registry has, each with its assembly name and the declarations that the test needs.
    /// </summary>
    public IReadOnlyList<(string Assembly, string Declarations)> Libraries { get; init; } = [];

    /// <summary>
    /// True if the program does not compile because a library is missing, as when the tool reads a project that was not restored.
    /// </summary>
    public bool LacksLibrary { get; init; }

    /// <summary>Additional files, such as ("appsettings.json", "{ … }").</summary>
    public IReadOnlyList<(string Path, string Text)> AdditionalFiles { get; init; } = [];

    /// <summary>Lines of a global analyzer configuration, such as "spof.allowed_hosts = a.example".</summary>
    public IReadOnlyList<string> Options { get; init; } = [];

    /// <summary>The global usings of the web SDK, so that test programs look like real code.</summary>
    internal const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Net.Http.Json;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Microsoft.AspNetCore.Builder;
        global using Microsoft.AspNetCore.Hosting;
        global using Microsoft.AspNetCore.Http;
        global using Microsoft.AspNetCore.Routing;
        global using Microsoft.Extensions.Configuration;
        global using Microsoft.Extensions.DependencyInjection;
        global using Microsoft.Extensions.Hosting;
        global using Microsoft.Extensions.Logging;
        """;

    /// <summary>Runs the analyzer on the sources. Each source is a separate file.</summary>
    public async Task<ImmutableArray<Diagnostic>> RunAsync(params string[] markedSources)
    {
        var sources = markedSources.Select(MarkedSource.Parse).ToArray();
        var parse = new CSharpParseOptions(LanguageVersion.Latest, DocumentationMode.None);
        var trees = sources.Select((s, i) => CSharpSyntaxTree.ParseText(s.Text, parse, path: $"{FileName}{i}.cs")).ToList();
        var hasTopLevel = trees.Any(t =>
            t.GetCompilationUnitRoot().Members.OfType<Microsoft.CodeAnalysis.CSharp.Syntax.GlobalStatementSyntax>().Any()
        );
        var hasMain = sources.Any(s => s.Text.Contains(" Main(", StringComparison.Ordinal));
        var kind =
            OutputKind == OutputKind.ConsoleApplication && !hasTopLevel && !hasMain
                ? OutputKind.DynamicallyLinkedLibrary
                : OutputKind;
        var isWeb = References.Length == ReferenceBag.All.Length;
        var allTrees = isWeb ? trees.Append(CSharpSyntaxTree.ParseText(Usings, parse, path: "Usings.g.cs")) : trees;
        var compilation = CreateEmptyCompilation()
            .AddSyntaxTrees(allTrees)
            .WithOptions(
                new CSharpCompilationOptions(
                    kind,
                    nullableContextOptions: NullableContextOptions.Enable,
                    concurrentBuild: false,
                    specificDiagnosticOptions: GetOptionsEnablingAllRules()
                )
            );

        var options = new AnalyzerOptions(
            [.. AdditionalFiles.Select(f => (AdditionalText)new InMemoryText(f.Path, f.Text))],
            new BuildOptions(Options, kind)
        );
        var exceptions = new List<Exception>();
        var run = new CompilationWithAnalyzers(
            compilation,
            Suppressor is null ? [Analyzer, .. Others] : [Analyzer, .. Others, Suppressor],
            new CompilationWithAnalyzersOptions(
                options,
                (e, _, _) => exceptions.Add(e),
                concurrentAnalysis: false,
                logAnalyzerExecutionTime: false,
                reportSuppressedDiagnostics: false
            )
        );
        var byCompiler = (await run.GetAllDiagnosticsAsync()).ToLookup(d => d.Id.StartsWith("CS", StringComparison.Ordinal));
        var errors = byCompiler[true].Where(d => d.Severity == DiagnosticSeverity.Error).ToArray();
        Assert.True(
            errors.Length == 0 != LacksLibrary,
            (LacksLibrary ? "The program of the case lacks nothing." : "The program of the case does not compile:\n")
                + string.Join("\n", errors.Take(10))
        );

        var found = byCompiler[false];
        Assert.True(exceptions.Count == 0, "The analyzer threw:\n" + string.Join("\n", exceptions));
        Assert.All(found, AssertMessageIsShortAndComplete);
        return
        [
            .. found
                .Where(d => Rule is null || d.Id == Rule)
                .OrderBy(d => d.Location.SourceTree?.FilePath, StringComparer.Ordinal)
                .ThenBy(d => d.Location.SourceSpan),
        ];
    }

    /// <summary>Runs the analyzer and compares the reported spans with the marked ones.</summary>
    public async Task VerifyAsync(params string[] markedSources)
    {
        var found = await RunAsync(markedSources);
        var expected = markedSources.SelectMany(
            (m, i) =>
                MarkedSource.Parse(m).Spans.Select(s => FormatSpan($"{FileName}{i}.cs", MarkedSource.Parse(m).Text, s.Span, s.Id))
        );
        var actual = found.Select(d =>
            d.Location.IsInSource
                ? FormatSpan(
                    d.Location.SourceTree!.FilePath,
                    d.Location.SourceTree.ToString(),
                    d.Location.SourceSpan,
                    ExpectsId(markedSources) ? d.Id : null
                )
                : $"{d.Location.GetLineSpan()} {d.Id}"
        );
        Assert.Equal(string.Join("\n", expected), string.Join("\n", actual));
    }

    /// <summary>
    /// Verifies a positive or negative case. The marked spans are expected only if <paramref name="isReported" /> is true.
    /// </summary>
    public Task VerifyAsync(bool isReported, string markedSource) =>
        VerifyAsync(isReported ? markedSource : MarkedSource.Parse(markedSource).Text);

    private CSharpCompilation CreateEmptyCompilation()
    {
        MetadataReference[] references =
        [
            .. References,
            .. More,
            .. Libraries.Select(l => DeclaredLibrary.CreateReference(l.Assembly, l.Declarations)),
        ];
        return references.SequenceEqual(ReferenceBag.All)
            ? ReferenceBag.EmptyCompilation.WithAssemblyName(AssemblyName)
            : CSharpCompilation.Create(AssemblyName, references: references);
    }

    /// <summary>Enables the rules that are off by default.</summary>
    private IEnumerable<KeyValuePair<string, ReportDiagnostic>> GetOptionsEnablingAllRules() =>
        Others
            .Append(Analyzer)
            .SelectMany(a => a.SupportedDiagnostics)
            .Where(d => !d.IsEnabledByDefault)
            .Distinct()
            .Select(d => KeyValuePair.Create(d.Id, ReportDiagnostic.Info));

    /// <summary>
    /// The recommended action is the last part dropped from a long message, so a single sentence means that the rule's text is
    /// too long.
    /// </summary>
    private static void AssertMessageIsShortAndComplete(Diagnostic diagnostic)
    {
        var message = diagnostic.GetMessage(CultureInfo.InvariantCulture);
        Assert.True(message.Length <= 200, $"{diagnostic.Id} has a message of {message.Length} characters: {message}");
        Assert.True(
            message.Contains(". ", StringComparison.Ordinal) && message.EndsWith('.'),
            $"{diagnostic.Id} does not state a problem and an action: {message}"
        );
    }

    private static bool ExpectsId(string[] sources) => sources.Any(s => s.Contains("{|SPOF", StringComparison.Ordinal));

    private static string FormatSpan(string file, string text, TextSpan span, string? id)
    {
        var line = text.AsSpan(0, span.Start).Count('\n') + 1;
        return $"{file}:{line} {id} {text.Substring(span.Start, span.Length)}";
    }

    internal sealed class InMemoryText(string path, string text) : AdditionalText
    {
        public override string Path => path;

        public override SourceText GetText(CancellationToken cancellationToken = default) => SourceText.From(text);
    }

    private sealed class BuildOptions(IReadOnlyList<string> lines, OutputKind kind) : AnalyzerConfigOptionsProvider
    {
        private readonly DictionaryOptions _values = new(
            lines
                .Append(
                    kind == OutputKind.ConsoleApplication
                        ? "build_property.OutputType = Exe"
                        : "build_property.OutputType = Library"
                )
                .Select(l => l.Split('=', 2))
                .GroupBy(p => p[0].Trim(), StringComparer.OrdinalIgnoreCase)
                .ToDictionary(g => g.Key, g => g.First()[1].Trim(), StringComparer.OrdinalIgnoreCase)
        );

        public override AnalyzerConfigOptions GlobalOptions => _values;

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => _values;

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => _values;

        private sealed class DictionaryOptions(Dictionary<string, string> values) : AnalyzerConfigOptions
        {
            public override bool TryGetValue(string key, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out string? value) =>
                values.TryGetValue(key, out value);
        }
    }
}
