namespace Spof.Model;

/// <summary>One repository of a merged system. The paths of its files begin with its name.</summary>
/// <param name="Name">The name of the repository.</param>
public sealed record SourceRepository(string Name)
{
    /// <summary>The scanned commit; null if it is unknown.</summary>
    public string? Commit { get; init; }

    /// <summary>The owner of most of its files; null if none is declared.</summary>
    public string? Owner { get; init; }

    /// <summary>The files that have another owner, by path in the repository; an empty string means no owner.</summary>
    public ImmutableSortedDictionary<string, string> FileOwners { get; init; } = ImmutableSortedDictionary<string, string>.Empty;
}

/// <summary>Finds the repository and the owner of a location in a merged system.</summary>
public sealed class OwnershipResolver(SystemModel system)
{
    private readonly Dictionary<string, SourceRepository> _repositoriesByName = system
        .Repositories.DistinctBy(r => r.Name)
        .ToDictionary(r => r.Name, StringComparer.Ordinal);

    /// <summary>
    /// Returns the repository and owner of a position; null if it is in none, as after a single-repository scan.
    /// </summary>
    public (string Repository, string? Owner)? FindByPosition(SourcePosition? position)
    {
        if (_repositoriesByName.Count == 0 || position is null)
        {
            return null;
        }

        for (var end = position.Path.LastIndexOf('/'); end > 0; end = position.Path.LastIndexOf('/', end - 1))
        {
            if (_repositoriesByName.TryGetValue(position.Path[..end], out var repository))
            {
                return (repository.Name, GetFileOwner(repository, position.Path[(end + 1)..]));
            }
        }

        return null;
    }

    private static string? GetFileOwner(SourceRepository repository, string path)
    {
        if (!repository.FileOwners.TryGetValue(path, out var owner))
        {
            return repository.Owner;
        }

        return owner.Length == 0 ? null : owner;
    }

    /// <summary>Returns the repository and owner of a component's declaration; null for an external host.</summary>
    public (string Repository, string? Owner)? FindByComponent(Component component) =>
        component.Repository is null ? null : FindByPosition(component.Evidence.FirstOrDefault()?.At);
}
