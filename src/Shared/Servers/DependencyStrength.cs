// Spof.Model compiles this file too. Spof.Code sees both copies, so their names must differ.
#if SPOF_MODEL
namespace Spof.Model;

#else
namespace SpofAnalyzers.Interpreter;

#endif

/// <summary>Specifies the effect of an unavailable dependency, weakest first. A path is as strong as its weakest edge.</summary>
#if SPOF_MODEL
public enum DependencyStrength
#else
internal enum CallDependencyStrength
#endif
{
    /// <summary>The dependency is called once, and the result is kept. In the graph, this is a hard edge of the startup phase.</summary>
    Start,

    /// <summary>The caller continues with reduced function, as with a local fallback, fire-and-forget or telemetry.</summary>
    Soft,

    /// <summary>It is unknown whether the call is made or how its failure is handled.</summary>
    Unknown,

    /// <summary>The caller fails.</summary>
    Hard,
}
