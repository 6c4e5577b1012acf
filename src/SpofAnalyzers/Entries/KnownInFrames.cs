namespace SpofAnalyzers.Entries;

/// <summary>What was found out about nodes, for each frame that they were looked at in.</summary>
internal sealed class KnownInFrames<T>
{
    /// <summary>A larger table costs more to empty for each small body than a new one does.</summary>
    private const int MostKept = 200;

    private readonly Dictionary<Frame, Dictionary<Identity, T>> _known = [];
    private (Frame? Frame, Dictionary<Identity, T>? Known) _last;
    private Dictionary<Identity, T>? _spare;

    public Dictionary<Identity, T> In(Frame frame)
    {
        if (!ReferenceEquals(frame, _last.Frame))
        {
            if (!_known.TryGetValue(frame, out var known))
            {
                (_known[frame], _spare) = (known = _spare ?? [], null);
            }

            _last = (frame, known);
        }

        return _last.Known!;
    }

    /// <summary>Few ask again about a body that has been read, and to keep its answers costs the collector more than to find them anew.</summary>
    public void Forget(Frame frame)
    {
        if (_known.TryGetValue(frame, out var known) && _known.Remove(frame) && known.Count < MostKept)
        {
            known.Clear();
            _spare = known;
        }

        _last = default;
    }
}
