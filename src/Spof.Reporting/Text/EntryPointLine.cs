namespace Spof.Reporting;

/// <summary>What stops one entry point, in the groups in which a line tells it.</summary>
/// <param name="Name">Name of the entry point, or of several that stop with the same.</param>
/// <param name="Parts">Words before the names, and the names, such as "stops without" and "edge", "orders-db"; empty where nothing alone stops it.</param>
/// <param name="IsJudged">False where its losses were not tried out, as of a system that is too large.</param>
internal sealed record EntryPointLine(
    string Name,
    IReadOnlyList<(string Words, IReadOnlyList<string> Names)> Parts,
    bool IsJudged
)
{
    /// <summary>True when something is known to stop it alone.</summary>
    public bool Stops => Parts.Any(p => p.Words != NotKnown);

    /// <summary>True when no single loss stops it, as far as can be known.</summary>
    public bool Survives => IsJudged && Parts.Count == 0;

    /// <summary>True when more is told than that nobody knows how often it runs, as of all that nothing deploys.</summary>
    public bool SaysSomething => !Survives && Parts is not [(NotKnown, [ItsInstances])];

    /// <summary>True where something runs of which nobody knows who needs it: it may be this one.</summary>
    public bool MayNeedMore { get; init; }

    /// <summary>The routes that the name ends with; empty for an entry point that stands for a whole program.</summary>
    public ImmutableArray<string> Routes { get; init; } = [];

    public const string ItsInstances = "its instances";

    public const string NotKnown = "not known";

    /// <summary>In so many columns, with as many names as fit: what stops it comes before what may.</summary>
    public string Text(int width)
    {
        if (Parts.Count == 0)
        {
            return !IsJudged
                ? "was not judged"
                : "survives the loss of any one part" + (MayNeedMore ? " that it is known to need" : "");
        }

        var open = Parts.Where(p => p.Words == NotKnown).SelectMany(p => p.Names).ToArray();
        string[] forms =
            open.Length == 0
                ? [""]
                :
                [
                    .. Enumerable.Range(1, open.Length).Reverse().Select(most => $"{NotKnown}: {Words.List(open, most)}"),
                    $"{open.Length} {NotKnown}",
                ];
        var sure = Parts.Where(p => p.Words != NotKnown).ToArray();
        for (var most = sure.Select(p => p.Names.Count).DefaultIfEmpty(1).Max(); ; most--)
        {
            var known = string.Join("; ", sure.Select(p => $"{p.Words} {Words.List(p.Names, most)}"));
            var between = known.Length > 0 && open.Length > 0 ? "; " : "";
            if (most == 1 || known.Length + between.Length + forms[^1].Length <= width)
            {
                return known + between + (Array.Find(forms, f => known.Length + between.Length + f.Length <= width) ?? forms[^1]);
            }
        }
    }

    /// <summary>The same for all entry points that stop with the same.</summary>
    public string Losses =>
        string.Join(
            '\n',
            Parts.Select(p => $"{p.Words}\t{string.Join('\t', p.Names)}").Prepend(IsJudged ? "judged" : "not judged")
        );
}
