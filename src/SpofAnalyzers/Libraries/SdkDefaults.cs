namespace Spof.Libraries;

/// <summary>What a library does by itself about a server that refuses, answers 503 or is silent. Run, not read, unless it says so: another version may do otherwise.</summary>
/// <param name="Seen">The library and the version that was run, on Linux with .NET 10.</param>
/// <param name="Retries">How often it repeats a request.</param>
/// <param name="ChangedBy">Names by which code sets something else.</param>
internal sealed record SdkDefaults(string Seen, int Retries, params string[] ChangedBy)
{
    /// <summary>Seconds that one attempt waits for a silent server, infinite where nothing ends it; null where nobody has tried it.</summary>
    public double? AttemptSeconds { get; init; }

    /// <summary>True where no code of the program may set anything else.</summary>
    public bool HoldIn(FactContext context, CancellationToken cancellationToken) =>
        !context
            .Compilation.SyntaxTrees.Concat(context.Sources.Others.SelectMany(o => o.SyntaxTrees))
            .Any(tree => Array.Exists(ChangedBy, word => TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention(word)));
}
