namespace Spof.Analysis.Findings;

/// <summary>Provides the phrases that several rules use.</summary>
internal static class Messages
{
    /// <summary>Returns a short list of names, with a count of the rest.</summary>
    public static string FormatNames(IReadOnlyList<string> names) => Phrases.FormatList(names, maxShown: 2);

    /// <summary>Returns "1 instance" or "3 instances".</summary>
    public static string FormatInstanceCount(int count) => Phrases.FormatCount(count, "instance", "instances");
}
