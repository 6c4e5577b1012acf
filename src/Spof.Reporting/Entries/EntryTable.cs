namespace Spof.Reporting;

/// <summary>Entries and their needs for people: a block a program, a line an entry and kind of need.</summary>
public static class EntryTable
{
    private const int Width = 110;
    private const int LongestEntry = 44;

    private static readonly (string Answer, string Words)[] Answers =
    [
        ("hard", "needs "),
        ("unknown", "perhaps needs "),
        ("soft", "goes on without "),
        ("start", "asked once, then kept: "),
        ("none", "asks nobody"),
    ];

    public static void Write(TextWriter output, ImmutableArray<EntryRow> rows)
    {
        foreach (var program in rows.GroupBy(r => r.Program))
        {
            output.WriteLine(SafeText.MakeSafe(program.Key));
            var width = Math.Min(LongestEntry, program.Max(r => r.Entry.Length));
            foreach (var entry in program.GroupBy(r => r.Entry))
            {
                var name = "  " + SafeText.MakeSafe(entry.Key, width).PadRight(width) + "  ";
                foreach (var (answer, words) in Answers.Where(a => entry.Any(r => r.Answer == a.Answer)))
                {
                    var needed = entry
                        .Where(r => r.Answer == answer && r.Dependency != EntryRow.None)
                        .Select(r => r.Dependency == EntryRow.Any ? $"anything: {r.Reason}" : r.Dependency)
                        .Distinct();
                    output.WriteFilled(name, words + string.Join(", ", needed), Width);
                    name = new string(' ', name.Length);
                }
            }

            output.WriteLine();
        }
    }
}
