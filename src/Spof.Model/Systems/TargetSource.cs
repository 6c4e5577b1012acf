namespace Spof.Model;

/// <summary>Names a deployment target by its files, as its owner knows it.</summary>
public static class TargetSource
{
    /// <summary>Returns the manifest of a target, or the folder that holds its manifests, or else their format.</summary>
    public static string DescribeSource(this DeploymentTarget target)
    {
        string[] files =
        [
            .. target
                .Components.Where(c => !c.IsExternal)
                .SelectMany(c => c.Evidence)
                .Where(e => e.Layer == EvidenceLayer.Manifest)
                .Select(e => e.At.Path)
                .Distinct(),
        ];
        var manifestPath = files is [var only] ? only : GetCommonFolder(files);
        if (manifestPath.Length == 0 && files.Length > 0)
        {
            manifestPath = files.CountBy(file => file.Split('/')[0]).MaxBy(folder => folder.Value).Key;
        }

        var source = manifestPath switch
        {
            "" => target.Kind.ToString(),
            "templates" => "Helm chart",
            var folder when folder.EndsWith("/templates", StringComparison.Ordinal) => folder[..folder.LastIndexOf('/')],
            var path => path,
        };
        return target.Variant is null || source.EndsWith($"/{target.Variant}", StringComparison.Ordinal)
            ? source
            : $"{source} with {target.Variant}";
    }

    private static string GetCommonFolder(string[] files)
    {
        var common = files.Length == 0 ? [] : files[0].Split('/')[..^1];
        foreach (var file in files)
        {
            common = [.. common.Zip(file.Split('/')).TakeWhile(p => p.First == p.Second).Select(p => p.First)];
        }

        return string.Join('/', common);
    }
}
