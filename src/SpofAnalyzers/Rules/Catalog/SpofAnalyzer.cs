using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>
/// The base class of all analyzers. It enables concurrency, skips generated code and tests, and creates the shared context.
/// </summary>
public abstract class SpofAnalyzer : DiagnosticAnalyzer
{
    public sealed override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(start =>
        {
            if (FactContexts.GetOrCreate(start.Compilation, start.Options) is { } facts)
            {
                RegisterActions(start, facts);
            }
        });
    }

    /// <summary>Registers the analysis actions that apply to the compilation.</summary>
    private protected abstract void RegisterActions(CompilationStartAnalysisContext context, FactContext facts);
}
