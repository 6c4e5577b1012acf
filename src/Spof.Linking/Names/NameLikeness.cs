namespace Spof.Linking;

/// <summary>Normalizes names so that similar names compare equal. Used for suggestions and inferred links.</summary>
internal static class NameLikeness
{
    private static readonly string[] Fillers = ["service", "api", "svc", "app", "web", "server", "host", "worker", "deployment"];

    /// <summary>Returns the name in lowercase with only its letters and digits.</summary>
    public static string Normalise(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    /// <summary>
    /// Removes generic suffixes, so that <c>Orders.Api</c> and <c>orders-service</c> both become <c>orders</c>.
    /// </summary>
    public static string Core(string name) => Without(Fillers, name);

    /// <summary>Normalizes a connection name and removes generic suffixes such as "connection" and "db".</summary>
    public static string Stem(string name) => Without(["string", "connection", "context", "database", "db"], name);

    private static string Without(string[] fillers, string name)
    {
        var core = Normalise(name);
        for (var changed = true; changed; )
        {
            changed = false;
            foreach (var filler in fillers)
            {
                if (core.Length > filler.Length && core.EndsWith(filler, StringComparison.Ordinal))
                {
                    core = core[..^filler.Length];
                    changed = true;
                }
            }
        }

        return core;
    }
}
