namespace Spof.Analysis.Graphs;

/// <summary>
/// Determines whether the background dependencies of a component (such as those of a hosted service) can take down its entry
/// points. They never fail a request, so they count only for consumers, scheduled jobs and root workloads.
/// </summary>
internal static class BackgroundWork
{
    internal enum BackgroundRole
    {
        /// <summary>Background work is incidental to the entry points of the component.</summary>
        Incidental,

        /// <summary>The user declared the entry point, and it may or may not rely on background work.</summary>
        Unknown,

        /// <summary>Background work is the purpose of an entry point.</summary>
        Essential,
    }

    public static BackgroundRole[] GetRolesByComponent(DeploymentTarget target, TargetIndex index)
    {
        var roles = new BackgroundRole[index.Components.Length];
        foreach (var entryPoint in target.EntryPoints)
        {
            var component = index.IndexOf(entryPoint.ComponentId);
            if (component < 0)
            {
                continue;
            }

            var role = entryPoint.Kind switch
            {
                EntryPointKind.Consumer or EntryPointKind.ScheduledJob or EntryPointKind.Root => BackgroundRole.Essential,
                EntryPointKind.Declared => BackgroundRole.Unknown,
                _ => BackgroundRole.Incidental,
            };
            roles[component] = role > roles[component] ? role : roles[component];
        }

        return roles;
    }
}
