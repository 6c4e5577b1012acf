namespace Spof.Analysis.Graphs;

/// <summary>
/// Determines whether the background dependencies of a component (such as those of a hosted service) can take down its entry
/// points. They never fail a request, so they count only for consumers, scheduled jobs and root workloads.
/// </summary>
internal static class BackgroundWork
{
    internal enum Role
    {
        /// <summary>Background work is incidental to the entry points of the component.</summary>
        Aside,

        /// <summary>The user declared the entry point, and it may or may not rely on background work.</summary>
        Unknown,

        /// <summary>Background work is the purpose of an entry point.</summary>
        Purpose,
    }

    public static Role[] RolesInBackground(DeploymentTarget target, TargetIndex index)
    {
        var roles = new Role[index.Components.Length];
        foreach (var entryPoint in target.EntryPoints)
        {
            var component = index.IndexOf(entryPoint.ComponentId);
            if (component < 0)
            {
                continue;
            }

            var role = entryPoint.Kind switch
            {
                EntryPointKind.Consumer or EntryPointKind.ScheduledJob or EntryPointKind.Root => Role.Purpose,
                EntryPointKind.Declared => Role.Unknown,
                _ => Role.Aside,
            };
            roles[component] = role > roles[component] ? role : roles[component];
        }

        return roles;
    }
}
