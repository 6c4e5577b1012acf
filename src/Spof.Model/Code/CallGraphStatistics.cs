namespace Spof.Model;

/// <summary>Counts the work of one program's analysis. The counts are the same on every machine.</summary>
/// <param name="Bodies">The methods, lambdas and initializers that were evaluated.</param>
/// <param name="Contexts">The calling contexts in which they were evaluated.</param>
/// <param name="Steps">The steps that count toward the scan's limit.</param>
/// <param name="FailurePasses">The evaluations of a body in which a call fails.</param>
public sealed record CallGraphStatistics(int Bodies, int Contexts, long Steps, int FailurePasses);
