using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Adds package references to a project, whose files a host passes as additional documents.</summary>
/// <param name="project">The project. It has the central file only if that manages its versions.</param>
internal sealed class ProjectFiles(Project project)
{
    /// <summary>The name of the file that manages versions centrally.</summary>
    public const string CentralFileName = "Directory.Packages.props";

    private readonly TextDocument? _file = project.AdditionalDocuments.FirstOrDefault(file => file.FilePath == project.FilePath);
    private readonly TextDocument? _central = project.AdditionalDocuments.FirstOrDefault(file => file.Name == CentralFileName);

    /// <summary>True if the host lets a fix change the project file.</summary>
    public bool CanChange => _file is not null;

    /// <summary>Returns the solution in which the project references a package; unchanged if the host cannot apply that.</summary>
    public Solution Add(NewPackage package)
    {
        var version = $" Version=\"{package.Version}\"";
        var solution = Insert(project.Solution, _file, "PackageReference", package.Id, _central is null ? version : "");
        return package.HasCentralVersion ? solution : Insert(solution, _central, "PackageVersion", package.Id, version);
    }

    /// <summary>Returns the text of a file; empty for null.</summary>
    public static string Read(TextDocument? file) => $"{file?.GetTextAsync().GetAwaiter().GetResult()}";

    private static bool HasItem(string text, string itemType, string id) =>
        Regex.IsMatch(text, $"""<{itemType}\s+Include="{Regex.Escape(id)}["]""", RegexOptions.IgnoreCase);

    /// <summary>Changes the document of each project that has the file, because the host writes them one after another.</summary>
    private static Solution Insert(Solution solution, TextDocument? file, string itemType, string id, string attributes)
    {
        if (file is null || HasItem(Read(file), itemType, id))
        {
            return solution;
        }

        var encoding = file.GetTextAsync().GetAwaiter().GetResult().Encoding;
        var text = SourceText.From(InsertItem(Read(file), itemType, id, attributes), encoding);
        return solution
            .GetDocumentIdsWithFilePath(file.FilePath)
            .Aggregate(solution, (changed, document) => changed.WithAdditionalDocumentText(document, text));
    }

    /// <summary>Inserts an item in alphabetical order into the first group of its kind without a condition, or into a new group.</summary>
    private static string InsertItem(string text, string itemType, string id, string attributes)
    {
        const string Group = """(?m)^[ \t]*<ItemGroup( Label="[^"]*")?>\r?\n(?<items>(?:.*\n)*?)[ \t]*</ItemGroup>""";
        var newLine = text.Contains("\r\n") ? "\r\n" : "\n";
        var item = $"<{itemType} Include=\"{id}\"{attributes} />{newLine}";
        foreach (var items in Regex.Matches(text, Group).Cast<Match>().Select(group => group.Groups["items"]))
        {
            var siblings = Regex.Matches(items.Value, $"""(?m)^(?<indent>[ \t]*)<{itemType} +Include="(?<id>[^"]*)""");
            if (siblings.Count > 0)
            {
                var next = siblings
                    .Cast<Match>()
                    .FirstOrDefault(other => StringComparer.OrdinalIgnoreCase.Compare(other.Groups["id"].Value, id) > 0);
                return text.Insert(items.Index + (next?.Index ?? items.Length), siblings[0].Groups["indent"].Value + item);
            }
        }

        var end = text.LastIndexOf("</Project>", StringComparison.Ordinal);
        return end < 0 ? text : text.Insert(end, $"  <ItemGroup>{newLine}    {item}  </ItemGroup>{newLine}{newLine}");
    }
}
