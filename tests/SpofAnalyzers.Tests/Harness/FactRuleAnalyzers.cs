using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;

namespace SpofAnalyzers.Tests.Harness;

#pragma warning disable RS1036 // No compiler loads them.
/// <summary>Runs a single fact-based rule, so that a test sees only that rule's diagnostics.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class HardCodedEndpointAnalyzer() : CatalogAnalyzer([new HardCodedEndpointRule()]);

/// <inheritdoc cref="HardCodedEndpointAnalyzer" />
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class DatabaseWithoutFailoverAnalyzer() : CatalogAnalyzer([new DatabaseWithoutFailoverRule()]);

/// <inheritdoc cref="HardCodedEndpointAnalyzer" />
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class UnprotectedClientAnalyzer() : CatalogAnalyzer([new UnprotectedClientRule()]);

/// <inheritdoc cref="HardCodedEndpointAnalyzer" />
[DiagnosticAnalyzer(LanguageNames.CSharp)]
internal sealed class CriticalStateAnalyzer() : CatalogAnalyzer([new CriticalStateRule()]);
