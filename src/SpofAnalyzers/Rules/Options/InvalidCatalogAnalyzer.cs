using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Rules;

/// <summary>Reports the errors in catalog files. The rules skip an invalid entry, so their findings can be missing or wrong.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class InvalidCatalogAnalyzer : DiagnosticAnalyzer
{
#pragma warning disable RS2000 // The release files list the rules, from which the presets are generated. This is no rule.
    private static readonly DiagnosticDescriptor Descriptor = new(
        "SPOFBUILD002",
        "Catalog file is not valid",
        "Not a valid catalog: {0}. SpofAnalyzers skips this entry, so warnings can be missing or wrong.",
        "Build",
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        helpLinkUri: ProjectUrls.Repository + "/blob/HEAD/docs/models.md#scope-and-errors"
    );
#pragma warning restore RS2000

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = ImmutableArray.Create(Descriptor);

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterAdditionalFileAction(Analyze);
    }

    private static void Analyze(AdditionalFileAnalysisContext context)
    {
        var file = context.AdditionalFile;
        if (!ParsedCatalog.IsCatalogPath(file.Path) || file.GetText(context.CancellationToken) is not { } text)
        {
            return;
        }

        foreach (var problem in ParsedCatalog.FromText(text).Problems)
        {
            var span = new TextSpan(problem.Position.Offset, length: 0);
            var location = Location.Create(file.Path, span, text.Lines.GetLinePositionSpan(span));
            context.ReportDiagnostic(Diagnostic.Create(Descriptor, location, problem.Reason));
        }
    }
}
