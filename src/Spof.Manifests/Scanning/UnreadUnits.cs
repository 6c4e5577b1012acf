using Spof.Manifests.Containers;

namespace Spof.Manifests.Scanning;

/// <summary>Puts the files that are not read together, so that each thing that somebody deploys is listed once, with the number of its files.</summary>
internal sealed class UnreadUnits(bool hasCluster)
{
    private readonly Dictionary<(UnreadFormat Format, string? Aside, string Folder), (string First, int Files)> _found = [];

    public void AddFile(string path, UnreadFormat format)
    {
        var aside = SideFolders.ReasonToLeaveOut(path)
            ?? (format.IsLocal && hasCluster ? "a cluster is declared, so this is assumed to be for development" : null);
        var key = (format, aside, RootedPath.Folder(path));
        _found[key] = _found.TryGetValue(key, out var met) ? (met.First, met.Files + 1) : (path, 1);
    }

    public IEnumerable<Gap> Gaps()
    {
        foreach (var key in _found.Keys.Where(k => k.Format.IsTree).OrderByDescending(k => k.Folder.Length).ToList())
        {
            for (var above = key.Folder; above.Length > 0; )
            {
                above = RootedPath.Folder(above);
                if (_found.TryGetValue(key with { Folder = above }, out var whole))
                {
                    var part = _found[key];
                    _found[key with { Folder = above }] = (whole.First, whole.Files + part.Files);
                    _found.Remove(key);
                    break;
                }
            }
        }

        foreach (var ((format, aside, folder), (first, files)) in _found)
        {
            var place =
                files > 1 || format.IsFolder
                    ? folder.Length == 0
                        ? "."
                        : folder
                    : first;
            yield return format.ToGap(new SourcePosition(place, 1), files, aside);
        }
    }
}
