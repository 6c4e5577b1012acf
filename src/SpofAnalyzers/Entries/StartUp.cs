namespace SpofAnalyzers.Entries;

/// <summary>What runs before the program takes work: top-level code or <c>Main</c>, and the methods of a start-up class.</summary>
/// <param name="code">The program.</param>
/// <param name="work">Puts the work together.</param>
/// <param name="own">The files of the project that is the program; another program that it references does not start.</param>
internal sealed class StartUp(ProgramCode code, EntryWork work, IReadOnlyList<SyntaxTree> own) : IEntrySource
{
    private static readonly string[] Methods = ["ConfigureServices", "Configure", "ConfigureContainer"];

    public IEnumerable<Entry> Find()
    {
        var begins =
            own.Select(t => t.GetRoot(code.CancellationToken))
                .OfType<CompilationUnitSyntax>()
                .FirstOrDefault(r => r.Members.Any(m => m is GlobalStatementSyntax)) as SyntaxNode
            ?? code.Declared.All.Where(t => own.Contains(t.Parts[0].SyntaxTree))
                .SelectMany(t => t.MembersNamed("Main"))
                .FirstOrDefault();
        if (begins is null)
        {
            yield break;
        }

        var classes = code
            .Declared.Named("Startup")
            .Where(t => own.Contains(t.Parts[0].SyntaxTree))
            .Select(t => code.Types.Open(t));
        yield return new Entry(
            EntryForm.Startup,
            "start-up",
            begins is CompilationUnitSyntax unit ? unit.Members.First(m => m is GlobalStatementSyntax) : begins,
            [new Work(work.FrameOf(begins)), .. classes.SelectMany(c => Methods.SelectMany(m => work.OfMethods(c, m)))]
        )
        {
            Asks = [.. code.Clients.All.Where(d => d.IsNeededAtStart).Select(d => d.Id)],
        };
    }
}
