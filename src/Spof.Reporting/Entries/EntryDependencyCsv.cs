namespace Spof.Reporting;

/// <summary>Writes the dependencies of routes, consumers and jobs as CSV, with one dependency per line.</summary>
public static class EntryDependencyCsv
{
    public static void Write(TextWriter output, ImmutableArray<EntryDependencyRow> rows)
    {
        output.WriteRow("program", "entry", "dependency", "answer", "reason", "way");
        foreach (var row in rows)
        {
            output.WriteRow(row.Program, row.Entry, row.Dependency, row.Strength, row.Reason, string.Join(' ', row.CallPath));
        }
    }
}
