using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Shared;

namespace Spof.Manifests.Scanning;

/// <summary>Computes <see cref="Gap.ContentHash"/>. Paths, spaces, blank lines and comment lines do not affect it.</summary>
internal sealed partial class GapContentHasher(ScannedFiles files, string environment)
{
    private const int MaxCharactersPerFile = 1 << 20;
    private const int HashLength = 8;

    private readonly Dictionary<string, string[]> _linesByPath = [];
    private readonly Dictionary<(string Path, Range Lines), (string Content, string? MajorVersion)> _hashesByBlock = [];

    [GeneratedRegex(@"\b(?:var|local)\.([\w-]+)")]
    private static partial Regex VariableReference { get; }

    [GeneratedRegex(@"\b(?:name|alias): *[""']?([\w-]+)")]
    private static partial Regex DependencyName { get; }

    [GeneratedRegex(@"(?<![\w./-])[\w./-]+\.(?:ya?ml|json)\b")]
    private static partial Regex FileReference { get; }

    /// <summary>Matches what follows the major part of a version. Before 1.0, the minor part counts as major.</summary>
    [GeneratedRegex(@"(?<=^[\s-]*(?:version|targetRevision)\s*[:=][\s""'~^>=v]*(?:0\.\d+|[1-9]\d*))\.[\dx*.]+")]
    private static partial Regex MinorVersion { get; }

    /// <summary>Adds the hash to each gap about a deployment file that was not read, or is invalid.</summary>
    public ManifestModel AddHashes(ManifestModel model) =>
        model with
        {
            Gaps = [.. model.Gaps.Select(AddHash)],
            Targets = [.. model.Targets.Select(target => target with { Gaps = [.. target.Gaps.Select(AddHash)] })],
        };

    /// <summary>Returns the hash of whole files.</summary>
    public string HashFiles(IEnumerable<string> paths) =>
        HashLines(paths.Select(path => HashLines(ReadLines(path))).Order(StringComparer.Ordinal));

    private static bool IsSignificant(string line) => line.AsSpan().TrimStart() is not ([] or ['#', ..] or ['/', '/', ..]);

    private static int GetIndentation(string line) => line.Length - line.AsSpan().TrimStart().Length;

    private static string HashLines(IEnumerable<string> lines)
    {
        var text = string.Join(
            '\n',
            lines.Where(IsSignificant).Select(line => line.Replace(" ", "", StringComparison.Ordinal).TrimEnd('\r', ','))
        );
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, HashLength);
    }

    /// <summary>Returns the block that a line opens with a brace, or else the indented block that contains it.</summary>
    private static Range FindBlock(string[] lines, int index)
    {
        var opensBlock = lines[index].TrimEnd().EndsWith('{');
        var minIndentation = GetIndentation(lines[index]) + (opensBlock ? 1 : 0);
        var start = opensBlock ? index : Array.FindLastIndex(lines, index, IsOutside) + 1;
        var end = Array.FindIndex(lines, index + 1, IsOutside);
        return start..(end < 0 ? lines.Length : end);

        bool IsOutside(string line) => IsSignificant(line) && GetIndentation(line) < minIndentation;
    }

    private Gap AddHash(Gap gap)
    {
        var hidesDeployment =
            gap is { IsError: true } or { Kind: GapKind.Unread } and ({ Deploys: not null } or { FetchCommand: not null });
        if (!hidesDeployment || gap.ContentHash is not null || !files.Contains(gap.At.Path))
        {
            return gap;
        }

        var lines = _linesByPath.GetOrAdd(gap.At.Path, ReadLines);
        var block = gap.IsError ? Range.All : FindBlock(lines, Math.Clamp(gap.At.Line, 1, lines.Length) - 1);
        var hashes = _hashesByBlock.GetOrAdd((gap.At.Path, block), _ => HashBlock(gap.At.Path, lines[block]));
        return gap with { ContentHash = hashes.Content, MajorVersionHash = gap.IsError ? null : hashes.MajorVersion };
    }

    private (string Content, string? MajorVersion) HashBlock(string path, string[] block)
    {
        var inputs = FindInputs(path, block);
        var general = Array.ConvertAll(block, line => MinorVersion.Replace(line, ".*"));
        return (HashLines([.. block, .. inputs]), general.SequenceEqual(block) ? null : HashLines([.. general, .. inputs]));
    }

    /// <summary>Returns the values of a Helm dependency, or the variables, locals and files that another block uses.</summary>
    private List<string> FindInputs(string path, string[] block)
    {
        var folder = RepositoryPath.GetFolder(path);
        var fileName = RepositoryPath.GetFileName(path);
        if (fileName == "Chart.yaml")
        {
            return FindAssignments(folder, "values", [.. FindNames(DependencyName, block)]);
        }

        List<string> inputs = [];
        HashSet<string> seenNames = [];
        while (FindNames(VariableReference, [.. block, .. inputs]).Where(seenNames.Add).ToHashSet() is { Count: > 0 } names)
        {
            inputs.AddRange(FindAssignments(folder, ".tf", names));
        }

        // The other resources of a kustomization are read, but its patches can apply to the one that is not.
        var references = fileName.StartsWith("kustomization", StringComparison.OrdinalIgnoreCase)
            ? GetPatchLines(_linesByPath[path])
            : [.. block, .. inputs];
        var paths = references
            .SelectMany(line => FileReference.Matches(line))
            .Select(match => RepositoryPath.Join(folder, match.Value.TrimStart('.', '/')));
        return [.. inputs, .. references, .. paths.Where(files.Contains).SelectMany(ReadLines)];
    }

    private static IEnumerable<string> FindNames(Regex pattern, string[] lines) =>
        lines.SelectMany(line => pattern.Matches(line)).Select(match => match.Groups[1].Value);

    private static List<string> GetPatchLines(string[] lines) =>
        [
            .. from key in lines.Index()
            where
                key.Item.StartsWith("patches", StringComparison.Ordinal)
                || key.Item.StartsWith("replicas", StringComparison.Ordinal)
            from line in lines.Skip(key.Index + 1).TakeWhile(next => !char.IsLetter(next.FirstOrDefault())).Prepend(key.Item)
            select line,
        ];

    /// <summary>Returns the lines that assign or declare names in the files of the analyzed environment.</summary>
    private List<string> FindAssignments(string folder, string fileNamePart, HashSet<string> names) =>
        [
            .. from file in files.GetPathsInFolder(folder)
            where RepositoryPath.GetFileName(file).Contains(fileNamePart, StringComparison.Ordinal)
            where
                EnvironmentNames.AreEquivalent(
                    EnvironmentNames.FindEnvironmentName(file, environment) ?? environment,
                    environment
                )
            let lines = _linesByPath.GetOrAdd(file, ReadLines)
            from key in lines.Index()
            where
                names.Contains(key.Item.Split(':', '=', '{')[0].Replace("variable ", "", StringComparison.Ordinal).Trim(' ', '"'))
            from line in lines
                .Skip(key.Index + 1)
                .TakeWhile(next => !IsSignificant(next) || GetIndentation(next) > GetIndentation(key.Item))
                .Prepend(key.Item)
            select line,
        ];

    private string[] ReadLines(string path)
    {
        try
        {
            using var reader = new StreamReader(files.OpenBytes(path));
            var text = new char[Math.Min(reader.BaseStream.Length, MaxCharactersPerFile)];
            return new string(text, 0, reader.ReadBlock(text)).Split('\n');
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // The gap already reports the file.
            return [""];
        }
    }
}
