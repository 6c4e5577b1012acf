using SpofAnalyzers.Code;
using SpofAnalyzers.Facts;

namespace Spof.Code;

/// <summary>Holds the facts of one project, before those of other projects refine them.</summary>
/// <param name="Context">The options and the cached searches, which the rules reuse.</param>
/// <param name="Facts">The clients, connections and addresses.</param>
internal sealed record ProjectFacts(FactContext Context, CompilationFacts Facts);
