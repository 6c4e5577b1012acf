using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies whether a program runs a line of code.</summary>
public enum Reachability
{
    /// <summary>The call graph does not contain the line, but a library may call it.</summary>
    Unknown,

    Reached,

    Unreached,
}

/// <summary>The code that the call graph of a program contains.</summary>
/// <param name="RangesByPath">For each file, relative to the root: the evaluated methods, and their dead branches.</param>
/// <param name="IsComplete">True if nothing can call the other methods.</param>
public sealed record ReachedCode(IReadOnlyDictionary<string, ImmutableArray<CodeRange>> RangesByPath, bool IsComplete)
{
    /// <summary>The value for a program without a call graph.</summary>
    public static ReachedCode Unknown { get; } = new(new Dictionary<string, ImmutableArray<CodeRange>>(), IsComplete: false);

    /// <summary>Returns a copy that can answer only for the specified files.</summary>
    public ReachedCode LimitTo(IReadOnlySet<string> paths) =>
        this with
        {
            RangesByPath = RangesByPath.Where(file => paths.Contains(file.Key)).ToDictionary(),
        };

    /// <summary>Returns whether the program runs a statement.</summary>
    public Reachability GetReachability(SourcePosition at) =>
        FindRange(at) switch
        {
            null => IsComplete ? Reachability.Unreached : Reachability.Unknown,
            { IsDead: true } => Reachability.Unreached,
            _ => Reachability.Reached,
        };

    /// <summary>Returns the innermost range that contains a statement; null if the call graph does not contain it.</summary>
    public CodeRange? FindRange(SourcePosition at) => FindAnalyzedRange(at.GetAnalyzedPosition());

    private CodeRange? FindAnalyzedRange(SourcePosition at) =>
        RangesByPath
            .GetValueOrDefault(at.Path, [])
            .Where(range => range.First <= at.Line && at.Line <= range.Last)
            .MinBy(range => (range.StartsAfter(at), range.Last - range.First, range.IsDead));
}

/// <summary>The lines of a method or branch.</summary>
/// <param name="First">The first line, starting at 1.</param>
/// <param name="Last">The last line, inclusive.</param>
public sealed record CodeRange(int First, int Last)
{
    /// <summary>The column at which the code starts in its first line, starting at 1.</summary>
    public int FirstColumn { get; init; }

    /// <summary>True if the lines never run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDead { get; init; }

    /// <summary>True if the deployment is known to satisfy <see cref="When"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSelected { get; init; }

    /// <summary>The alternative settings under which the lines run; null if they do not depend on settings.</summary>
    public ImmutableArray<SettingCondition>? When { get; init; }

    /// <summary>Returns true if the code starts later in the line of a position, as a lambda does in the line of its call.</summary>
    public bool StartsAfter(SourcePosition at) => at.Line == First && at.Column < FirstColumn;
}
