namespace Spof.Model;

/// <summary>Specifies what an edit changes in the declaration of a workload.</summary>
public enum EditKind
{
    /// <summary>Run a second instance of a program, or a standby of a managed data store.</summary>
    AddInstance,

    SpreadOverHosts,

    SpreadOverZones,

    /// <summary>Let an existing standby replace the primary automatically.</summary>
    EnableFailover,

    /// <summary>Let a PodDisruptionBudget evict one instance.</summary>
    AllowEviction,

    /// <summary>Add or extend a startup probe.</summary>
    AllowLongerStartup,
    IsolateLiveness,

    /// <summary>Send all requests of a client to the same instance.</summary>
    EnableAffinity,
}

/// <summary>The whole text of a file before and after an edit. It may contain secrets.</summary>
/// <param name="Path">The path relative to the scanned folder, with forward slashes.</param>
/// <param name="Before">The text before the edit. A byte order mark is its first character.</param>
/// <param name="After">The text after the edit.</param>
public sealed record FileChange(string Path, string Before, string After)
{
    private const char ByteOrderMark = '\uFEFF';

    /// <summary>True if the change creates the file.</summary>
    /// <remarks>Its text comes from a template, so it cannot hold a secret.</remarks>
    public bool IsNewFile { get; init; }

    /// <summary>The lines of <see cref="Before"/> that hold a declared secret, trimmed. They are not part of the equality.</summary>
    public ImmutableHashSet<string> SecretLines { get; init; } = [];

    /// <summary>
    /// Makes the same change to a text in which other edits touch its lines, or returns null. Null if the change depends on
    /// those lines. It is not part of the equality.
    /// </summary>
    public Func<string, string?>? Redo { get; init; }

    public bool Equals(FileChange? other) =>
        other is not null && (Path, Before, After, IsNewFile) == (other.Path, other.Before, other.After, other.IsNewFile);

    public override int GetHashCode() => HashCode.Combine(Path, Before, After, IsNewFile);

    /// <summary>Edits the text of a file, and keeps its byte order mark.</summary>
    /// <param name="path">The path of the file.</param>
    /// <param name="text">The current text; null if the file cannot be read.</param>
    /// <param name="edit">Receives the text without the mark. Returns the new text, or null if it does not apply.</param>
    /// <returns>The change; null if there is no text or the edit does not apply.</returns>
    public static FileChange? Create(string path, string? text, Func<string, string?> edit)
    {
        if (text is null || edit(text.TrimStart(ByteOrderMark)) is not { } edited)
        {
            return null;
        }

        return new(path, text, text.StartsWith(ByteOrderMark) ? ByteOrderMark + edited : edited);
    }

    /// <summary>Combines consecutive changes into one change per file, ordered by path. Omits unchanged files.</summary>
    public static ImmutableArray<FileChange> Combine(IEnumerable<FileChange> changes) =>
        [
            .. changes
                .GroupBy(change => change.Path, (_, steps) => steps.Aggregate(Chain))
                .Where(change => change.Before != change.After)
                .OrderBy(change => change.Path, StringComparer.Ordinal),
        ];

    private static FileChange Chain(FileChange first, FileChange next) =>
        first with
        {
            After = next.After,
            SecretLines = first.SecretLines.Union(next.SecretLines),
            Redo = (first.Redo, next.Redo) is ({ } earlier, { } later)
                ? text => earlier(text) is { } edited ? later(edited) : null
                : null,
        };
}

/// <summary>The reason why an edit is not made.</summary>
/// <param name="Reason">One or more sentences.</param>
/// <param name="At">The line that causes the refusal; null if there is none.</param>
public sealed record Refusal(string Reason, SourcePosition? At = null);

/// <summary>An edit that may resolve a finding. It is offered only after a scan of the edited files confirms that.</summary>
/// <param name="Summary">The change as a short imperative phrase, such as "run 2 replicas".</param>
public sealed record ProposedEdit(string Summary)
{
    public ImmutableArray<FileChange> Changes { get; init; } = [];

    /// <summary>The names of the <see cref="RenderedObject"/> items that the edit may change, or the paths of the projects that it affects; empty for any.</summary>
    public ImmutableArray<string> ObjectNames { get; init; } = [];

    /// <summary>The values of <see cref="RenderedObject.Source"/> that read a changed file; empty for any.</summary>
    public ImmutableHashSet<string> Sources { get; init; } = [];

    /// <summary>The number of existing values that the edit may change or remove in one of those objects.</summary>
    public int MaxChangedValues { get; init; }

    /// <summary>True if it gives a component a second instance, which may rely on all earlier edits.</summary>
    public bool AddsInstance { get; init; }

    /// <summary>True if it raises a maximum of one instance, which the owner may have set on purpose.</summary>
    public bool RaisesMaximum { get; init; }

    /// <summary>True if it costs nothing and is right for every environment, so that it may change all of them.</summary>
    public bool SuitsAllEnvironments { get; init; }

    /// <summary>The obstacle to a second instance that the edit removes; null for any other edit.</summary>
    public ScaleOutBlocker? RemovedBlocker { get; init; }

    /// <summary>True if the edit changes an input of the C# analysis.</summary>
    public bool ChangesCode { get; init; }

    /// <summary>The findings for which code fixes made the edit, if it can be combined with other such edits; otherwise empty.</summary>
    public ImmutableArray<CodeFindingKey> BulkFixOf { get; init; } = [];

    /// <summary>The cost or risk to know about, in sentences; null if there is none.</summary>
    public string? Caution { get; init; }

    /// <summary>The reason why the edit needs the user's explicit consent, in sentences; null if it does not.</summary>
    public string? UnsafeReason { get; init; }

    /// <summary>What the scan has ruled out for this edit, as a sentence; null if it needs no such check.</summary>
    public string? Checked { get; init; }

    /// <summary>The reason why the edit would do harm or is impossible; null if it can be tried.</summary>
    public Refusal? Refusal { get; init; }

    /// <summary>Returns false if a chart, overlay or root module reads none of the changed files.</summary>
    public bool MayAffect(string source) => Sources.IsEmpty || Sources.Contains(source);

    /// <summary>Creates an edit that is refused.</summary>
    public static ProposedEdit Refuse(string reason, SourcePosition? at) => new("") { Refusal = new(reason, at) };
}

/// <summary>
/// A Kubernetes object or cloud resource as one environment deploys it. Comparing these shows what an edit changes.
/// </summary>
/// <param name="Environment">The name of the environment; empty for the default values of a chart or template.</param>
/// <param name="Source">The chart, overlay or root module, with the place that selects it.</param>
/// <param name="Name">The kind and name of the object, or the address of the resource.</param>
/// <param name="IsWorkload">True if the object runs programs or is billed.</param>
/// <param name="Values">Its scalar values, by path. They may be secrets.</param>
public sealed record RenderedObject(
    string Environment,
    string Source,
    string Name,
    bool IsWorkload,
    ImmutableSortedDictionary<string, string> Values
)
{
    public bool Equals(RenderedObject? other) =>
        (Environment, Source, Name) == (other?.Environment, other?.Source, other?.Name) && Values.SequenceEqual(other!.Values);

    public override int GetHashCode() => HashCode.Combine(Environment, Source, Name);
}
