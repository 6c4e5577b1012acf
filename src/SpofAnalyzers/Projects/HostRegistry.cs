namespace SpofAnalyzers.Projects;

/// <summary>Reads the links that compiled hosts leave in the <c>obj/spof</c> folder of each of their projects.</summary>
internal static class HostRegistry
{
    /// <summary>The file that an editor watches. It changes whenever a host is analyzed.</summary>
    public const string StampFileName = "spof.stamp";

    /// <summary>The extension of a file that has the manifest path of one host.</summary>
    public const string LinkExtension = ".host";

    /// <summary>Returns the hosts that used a project when they were last built, each with the project's manifest from that build.</summary>
    /// <param name="folder">The <see cref="ProjectManifest.RegistryFolder"/> of the project.</param>
    /// <param name="read">Returns the manifest at a path, or null.</param>
    public static IEnumerable<(ProjectManifest Host, ProjectManifest Project)> FindCompiledHosts(
        string folder,
        Func<string, ProjectManifest?> read
    ) =>
        from host in BuildFiles
            .FindFiles(folder, "*" + LinkExtension)
            .Select(BuildFiles.ReadText)
            .OfType<string>()
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .Select(read)
        where host is { Role: ProjectRole.Host } && File.Exists(host.ProjectPath)
        from project in host.ReadAnalyzedProjects(read)
        where BuildFiles.IsSamePath(project.RegistryFolder, folder)
        orderby host.AssemblyName
        select (host, project);

    /// <summary>Returns the sentence that ends a message about a library with several hosts; empty if there are no hosts.</summary>
    public static string FormatAffectedHosts(IEnumerable<ProjectManifest> hosts)
    {
        var names = hosts.Select(host => Path.GetFileNameWithoutExtension(host.ProjectPath)).Distinct().ToList();
        return names.Count == 0 ? "" : $" Affects '{string.Join("', '", names)}'.";
    }
}
