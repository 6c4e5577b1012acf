namespace Spof.Analysis.Findings;

/// <summary>Decides whether a remote service is required by too few routes to be part of the primary function.</summary>
internal static class MarginalUse
{
    public const string Reason = "only a side path requires it";

    /// <summary>Any number of routes is a side path if the program has this many times as many.</summary>
    private const int RoutesPerMarginalUse = 20;

    /// <summary>So many routes are a side path in a program with <see cref="RoutesPerRareUse"/> times as many.</summary>
    private const int MaxRareUses = 2;

    private const int RoutesPerRareUse = 8;

    /// <summary>The categories of third parties that matter even if only one route, such as the checkout, calls them.</summary>
    private static readonly string[] EssentialCategories = ["payments", "identity"];

    /// <param name="category">The category of a well-known third party, or null.</param>
    /// <param name="uses">For each program that requires the service: its routes that do, and all of its routes.</param>
    public static bool IsMarginal(string? category, IReadOnlyCollection<(int Requiring, int All)> uses) =>
        !EssentialCategories.Contains(category)
        && uses.Count > 0
        && uses.All(use => use.Requiring * (use.Requiring <= MaxRareUses ? RoutesPerRareUse : RoutesPerMarginalUse) <= use.All);
}
