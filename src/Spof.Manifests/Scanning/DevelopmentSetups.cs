namespace Spof.Manifests.Scanning;

/// <summary>Collects the AppHosts and Compose projects of developers with their unredacted values, for <c>spof prove</c>.</summary>
/// <param name="findUserSecret">Returns a user secret of a project file by its key, or null.</param>
public sealed class DevelopmentSetups(Func<string, string, string?> findUserSecret)
{
    internal List<DevelopmentSetup> AppHosts { get; } = [];

    internal List<DevelopmentSetup> ComposeProjects { get; } = [];

    /// <summary>Gets the setups, the preferred one first.</summary>
    public ImmutableArray<DevelopmentSetup> All =>
        [.. AppHosts, .. ComposeProjects.OrderBy(setup => (!setup.PublishesServer, setup.Path.Count('/')))];

    internal string? FindUserSecret(string projectFile, string key) => findUserSecret(projectFile, key);

    internal void Clear()
    {
        AppHosts.Clear();
        ComposeProjects.Clear();
    }
}
