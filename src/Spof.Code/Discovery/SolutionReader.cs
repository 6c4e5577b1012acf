using System.Text.Json;
using System.Xml;
using Microsoft.VisualStudio.SolutionPersistence.Model;
using Microsoft.VisualStudio.SolutionPersistence.Serializer;
using Spof.Code.Projects;

namespace Spof.Code.Discovery;

/// <summary>Reads the project list of a solution (<c>.sln</c>, <c>.slnx</c>) or a solution filter (<c>.slnf</c>).</summary>
internal static class SolutionReader
{
    private const long MaxSolutionBytes = 16 * 1024 * 1024;

    private static readonly JsonDocumentOptions FilterJsonOptions = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
        MaxDepth = 16,
    };

    /// <summary>Reads a solution or filter. If that fails, the project list is empty.</summary>
    /// <param name="root">The scanned root.</param>
    /// <param name="path">The full path of the solution or filter.</param>
    /// <param name="gaps">Receives a gap if the file is invalid or cannot be read.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The path of the solution, and the full paths of its projects in any language.</returns>
    public static async Task<(string Solution, ImmutableArray<string> Projects)> ReadAsync(
        ScanRoot root,
        string path,
        ICollection<Gap> gaps,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (new FileInfo(path).Length > MaxSolutionBytes)
            {
                throw new InvalidDataException("it is larger than 16 MB");
            }

            if (path.EndsWith(".slnf", StringComparison.OrdinalIgnoreCase))
            {
                return ReadFilter(root, path, gaps);
            }

            if (path.EndsWith(".slnx", StringComparison.OrdinalIgnoreCase))
            {
                // Rejects DTDs and entities before the solution serializer parses the file.
                SafeXml.Load(path);
            }

            var solution = await OpenSolutionAsync(path, cancellationToken);
            return (path, [.. solution.SolutionProjects.Select(p => ScanRoot.Combine(Path.GetDirectoryName(path)!, p.FilePath))]);
        }
        catch (SolutionException e)
        {
            gaps.Add(
                new Gap(
                    root.CreatePosition(path, e.Line ?? 1, e.Column ?? 1),
                    "Solution cannot be read: it is not well-formed.",
                    GapKind.Error
                )
            );
        }
        catch (Exception e)
            when (e is XmlException or JsonException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            var line = e is XmlException { LineNumber: > 0 } xmlError ? xmlError.LineNumber : 1;
            gaps.Add(
                new Gap(root.CreatePosition(path, line), $"Solution cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error)
            );
        }

        return (path, []);
    }

    private static async Task<SolutionModel> OpenSolutionAsync(string path, CancellationToken cancellationToken)
    {
        using var stream = RegularFile.OpenRead(path);
        if (SolutionSerializers.SlnXml.IsSupported(path))
        {
            return await SolutionSerializers.SlnXml.OpenAsync(stream, cancellationToken);
        }

        return SolutionSerializers.SlnFileV12.IsSupported(path)
            ? await SolutionSerializers.SlnFileV12.OpenAsync(stream, cancellationToken)
            : throw new InvalidDataException("its format is not supported");
    }

    private static (string, ImmutableArray<string>) ReadFilter(ScanRoot root, string path, ICollection<Gap> gaps)
    {
        var text = RegularFile.ReadText(path);
        using var document = JsonDocument.Parse(text, FilterJsonOptions);
        if (
            !TryGetProperty(document.RootElement, "solution", JsonValueKind.Object, out var filter)
            || !TryGetProperty(filter, "path", JsonValueKind.String, out var target)
            || !TryGetProperty(filter, "projects", JsonValueKind.Array, out var projects)
        )
        {
            throw new InvalidDataException("it lists no solution or no projects");
        }

        var solution = root.MatchCase(ScanRoot.Combine(Path.GetDirectoryName(path)!, target.GetString()!));
        if (root.Contains(solution) && !File.Exists(solution))
        {
            gaps.Add(
                new Gap(
                    root.CreatePosition(path, FindPropertyLine(text, "path")),
                    $"Solution '{root.GetRelativePath(solution)}' of the filter does not exist.",
                    GapKind.Error
                )
            );
        }

        var folder = Path.GetDirectoryName(solution)!;
        ImmutableArray<string> listed =
        [
            .. projects
                .EnumerateArray()
                .Where(p => p.ValueKind == JsonValueKind.String)
                .Select(p => ScanRoot.Combine(folder, p.GetString()!)),
        ];
        if (listed.IsEmpty)
        {
            gaps.Add(
                new Gap(
                    root.CreatePosition(path, FindPropertyLine(text, "projects")),
                    "The filter lists no project.",
                    GapKind.Error
                )
            );
        }

        return (solution, listed);
    }

    private static bool TryGetProperty(JsonElement element, string name, JsonValueKind kind, out JsonElement value)
    {
        value = default;
        return element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out value) && value.ValueKind == kind;
    }

    /// <summary>Returns the line of the first property with that name, or 1 if the name is written with escapes.</summary>
    private static int FindPropertyLine(string json, string property) =>
        json.AsSpan(0, Math.Max(0, json.IndexOf($"\"{property}\"", StringComparison.Ordinal))).Count('\n') + 1;
}
