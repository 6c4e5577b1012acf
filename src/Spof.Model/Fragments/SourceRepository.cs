namespace Spof.Model;

/// <summary>One repository of a merged system. The paths of its files begin with its name.</summary>
/// <param name="Name">Its name.</param>
public sealed record SourceRepository(string Name)
{
    public string? Commit { get; init; }

    /// <summary>The owner of most of its files; null if none is declared.</summary>
    public string? Owner { get; init; }

    /// <summary>The files that have another owner, by path in the repository; an empty string means no owner.</summary>
    public ImmutableSortedDictionary<string, string> FileOwners { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}

/// <summary>Tells the repository and the owner of a place in a merged system.</summary>
public sealed class Ownership(SystemModel system)
{
    private readonly Dictionary<string, SourceRepository> _byName = system
        .Repositories.DistinctBy(r => r.Name)
        .ToDictionary(r => r.Name, StringComparer.Ordinal);

    /// <summary>Null for a place in no repository, as all are after the scan of a single one.</summary>
    public (string Repository, string? Owner)? At(SourcePosition? place)
    {
        for (
            var end = _byName.Count == 0 || place is null ? -1 : place.Path.LastIndexOf('/');
            end > 0;
            end = place!.Path.LastIndexOf('/', end - 1)
        )
        {
            if (_byName.TryGetValue(place!.Path[..end], out var found))
            {
                return (
                    found.Name,
                    found.FileOwners.TryGetValue(place.Path[(end + 1)..], out var own)
                        ? own.Length == 0
                            ? null
                            : own
                        : found.Owner
                );
            }
        }

        return null;
    }

    /// <summary>Those of the line that declares a component; null for an outside host.</summary>
    public (string Repository, string? Owner)? OfComponent(Component component) =>
        component.Repository is null ? null : At(component.Evidence.FirstOrDefault()?.At);
}
