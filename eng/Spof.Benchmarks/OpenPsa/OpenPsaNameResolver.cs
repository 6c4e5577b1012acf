namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>
/// Resolves references to definitions. A public definition is visible everywhere by its name. A private one needs its path, from
/// which the containers that it shares with the reference may be omitted.
/// </summary>
internal sealed class OpenPsaNameResolver
{
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);

    /// <summary>Registers a definition in the container with the given path.</summary>
    /// <returns>The name in the model: the simple name for a public definition, and the full path for a private one.</returns>
    public string DeclareName(string path, string name, bool isPrivate)
    {
        var fullPath = JoinPath(path, name);
        var unique = isPrivate ? fullPath : name;
        _names.TryAdd(fullPath, unique);
        if (!isPrivate)
        {
            // A public name takes precedence over a path with the same text.
            _names[name] = unique;
        }

        return unique;
    }

    /// <summary>Looks up a reference in the container with the given path, then in each enclosing container.</summary>
    /// <returns>The name in the model, or the reference itself if no definition matches.</returns>
    public string Resolve(string path, string reference)
    {
        for (var container = path; container.Length > 0; container = GetParentPath(container))
        {
            if (_names.TryGetValue(JoinPath(container, reference), out var inner))
            {
                return inner;
            }
        }

        return _names.GetValueOrDefault(reference, reference);
    }

    public static string JoinPath(string path, string name) => path.Length == 0 ? name : path + "." + name;

    private static string GetParentPath(string path) => path.LastIndexOf('.') is var dot and > 0 ? path[..dot] : "";
}
