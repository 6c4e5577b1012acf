namespace Spof.Manifests.Pipelines;

/// <summary>Traces the files that a job deploys back to the repository, through artifacts and through commands that copy or fill them.</summary>
internal sealed class FileCopies(IReadOnlyList<PipelineStep> steps, PipelinePaths paths)
{
    private readonly ILookup<(string Pipeline, string Name), string> _foldersByArtifact = (
        from step in steps
        where step.Task?.Contains("artifact", StringComparison.OrdinalIgnoreCase) == true
        where !step.Task!.Contains("download", StringComparison.OrdinalIgnoreCase)
        let name = step.FindInput("artifact", "artifactName", "name")
        let path = step.FindInput("publish", "targetPath", "pathToPublish", "path")
        where name is not null && path is not null
        select (Key: (step.Job.Pipeline, name), Folder: PipelinePaths.Combine("", path))
    ).ToLookup(artifact => artifact.Key, artifact => artifact.Folder);

    private ILookup<string, (string Source, string Destination)> CopiesByPipeline =>
        field ??= (
            from step in steps
            from copy in ListCopies(step)
            let source = PipelinePaths.Combine(step.WorkingFolder, copy.Source.TrimEnd('*'))
            where paths.Exists(source)
            select (step.Job.Pipeline, Copy: (source, PipelinePaths.Combine(step.WorkingFolder, copy.Destination)))
        )
            .Distinct()
            .ToLookup(found => found.Pipeline, found => found.Copy);

    /// <summary>Returns where a path in a downloaded artifact, such as <c>${Pipeline.Workspace}/manifests</c>, was published from.</summary>
    public IEnumerable<string> FindInArtifact(PipelineStep step, string path)
    {
        var combined = PipelinePaths.Combine(step.WorkingFolder, path);
        var segments = PipelineTokens.IsKnown(combined) ? [] : combined.Split('/');
        return from segment in segments.Index()
            from folder in _foldersByArtifact[(step.Job.Pipeline, segment.Item)]
            select string.Join('/', [folder, .. segments[(segment.Index + 1)..]]);
    }

    /// <summary>Returns the scanned files and folders from which the pipeline of a step makes a file, or the files of a folder.</summary>
    public IEnumerable<string> FindSources(PipelineStep step, string path) =>
        from made in FindInArtifact(step, path).Append(PipelinePaths.Combine(step.WorkingFolder, path))
        where made.Length > 0
        from copy in CopiesByPipeline[step.Job.Pipeline]
        let source = FindSource(made, copy.Source, copy.Destination)
        where source is not null
        select source;

    /// <summary>Returns the source of a copy that lies in a folder, or the original of a file inside a copied folder.</summary>
    private string? FindSource(string made, string source, string destination)
    {
        if ($"{destination}/".StartsWith(made + "/", StringComparison.Ordinal))
        {
            return source;
        }

        var original = made.StartsWith(destination + "/", StringComparison.Ordinal) ? source + made[destination.Length..] : "";
        return paths.Exists(original) ? original : null;
    }

    private static IEnumerable<(string Source, string Destination)> ListCopies(PipelineStep step)
    {
        if (step.Words is ["cp" or "mv" or "rsync", .. var sources, var destination])
        {
            return sources.Where(word => !word.StartsWith('-')).Select(source => (source, destination));
        }

        if (step.IsTask("CopyFiles") && (step.FindInput("sourceFolder"), step.FindInput("targetFolder")) is ({ } from, { } to))
        {
            return [(from, to)];
        }

        var input = step.Streams.InputFile ?? (step.Words is ["sed" or "cat" or "yq", .., var file] ? file : null);
        return input is not null && step.Streams.Output is { } output and not CommandStreams.Pipe ? [(input, output)] : [];
    }
}
