using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;

namespace SpofAnalyzers.Tests.Harness;

#pragma warning disable RS1036 // No compiler loads them.
/// <summary>Runs a single fact-based rule, so that a test sees only that rule's diagnostics.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class Spof1001Analyzer() : CatalogAnalyzer([new Spof1001()]);

/// <inheritdoc cref="Spof1001Analyzer" />
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class Spof2001Analyzer() : CatalogAnalyzer([new Spof2001()]);

/// <inheritdoc cref="Spof1001Analyzer" />
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class Spof3001Analyzer() : CatalogAnalyzer([new UnprotectedClientRule()]);

/// <inheritdoc cref="Spof1001Analyzer" />
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class Spof4001Analyzer() : CatalogAnalyzer([new Spof4001()]);
