namespace SpofAnalyzers.Entries;

/// <summary>What was found out about nodes, for each frame that they were looked at in.</summary>
internal sealed class KnownInFrames<T>
{
    private readonly Dictionary<Frame, Dictionary<SyntaxNode, T>> _known = [];
    private (Frame? Frame, Dictionary<SyntaxNode, T>? Known) _last;

    public Dictionary<SyntaxNode, T> In(Frame frame)
    {
        if (!ReferenceEquals(frame, _last.Frame))
        {
            _last = (frame, _known.GetOrAdd(frame, static _ => []));
        }

        return _last.Known!;
    }

    /// <summary>Few ask again about a body that has been read, and to keep its answers costs the collector more than to find them anew.</summary>
    public void Forget(Frame frame)
    {
        _known.Remove(frame);
        _last = default;
    }
}
