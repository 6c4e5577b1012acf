using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace Spof.Code.Projects;

/// <summary>Reads a file-based app: a C# file whose <c>#:</c> directives take the place of a project file.</summary>
internal static class FileBasedApp
{
    /// <summary>The number of characters at the start of a file that are searched for directives.</summary>
    private const int HeaderLength = 32 * 1024;

    private const string DefaultPropertyGroupXml =
        "<PropertyGroup><OutputType>Exe</OutputType><ImplicitUsings>enable</ImplicitUsings><Nullable>enable</Nullable>"
        + "<EnableDefaultCompileItems>false</EnableDefaultCompileItems></PropertyGroup>";

    /// <summary>Returns true for the path of a C# file. As the path of a project, it denotes a file-based app.</summary>
    public static bool IsSourcePath(string path) => path.EndsWith(".cs", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns true if the file starts with a directive or a shebang line.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    public static bool HasDirectives(string path) => ReadDirectives(path).Count > 0;

    /// <summary>
    /// Creates the project that the SDK derives from the file. Each element has the line number of its directive.
    /// </summary>
    /// <param name="root">The scanned root.</param>
    /// <param name="path">The full path of the file.</param>
    /// <param name="gaps">Receives the directives that are not supported.</param>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="XmlException">A directive contains a name or a character that a project file cannot contain.</exception>
    public static XDocument CreateProject(ScanRoot root, string path, ICollection<Gap> gaps)
    {
        var directives = ReadDirectives(path);
        var text = new StringBuilder(
            directives.Exists(d => d.Kind == "sdk") ? "<Project>" : "<Project Sdk=\"Microsoft.NET.Sdk\">"
        );
        text.Append(DefaultPropertyGroupXml).Append(CreateItem("Compile", MSBuildEscaping.Escape(Path.GetFileName(path))));
        var line = 1;
        foreach (var directive in directives.Where(d => d.Kind != Directive.Shebang))
        {
            text.Append('\n', directive.Line - line);
            line = directive.Line;
            if (ConvertDirectiveToXml(root, directive, Path.GetDirectoryName(path)!) is { } element)
            {
                text.Append(element);
            }
            else
            {
                gaps.Add(
                    new Gap(
                        root.CreatePosition(path, line),
                        $"Directive '#:{ProjectEvaluation.TruncateAndRedact(directive.Kind)}' is invalid or not supported; it is ignored."
                    )
                );
            }
        }

        return XDocument.Parse(text.Append("</Project>").ToString(), LoadOptions.SetLineInfo);
    }

    private static string? ConvertDirectiveToXml(ScanRoot root, Directive directive, string folder)
    {
        var parts = directive.Value.Split(directive.Kind == "property" ? '=' : '@', 2, StringSplitOptions.TrimEntries);
        return (directive.Kind, parts) switch
        {
            (_, ["", ..]) => null,
            ("sdk", [var name, ..]) => Format(new XElement("Sdk", new XAttribute("Name", name))),
            ("package", [var id]) => CreateItem("PackageReference", id),
            ("package", [var id, var version]) => CreateItem("PackageReference", id, new XAttribute("Version", version)),
            ("property", [var name, var value]) => Format(new XElement("PropertyGroup", new XElement(name, value))),
            ("project", _) => CreateItem("ProjectReference", FindProject(root, directive.Value, folder)),
            ("include", _) => CreateItem("Compile", directive.Value),
            ("exclude", _) => Format(
                new XElement("ItemGroup", new XElement("Compile", new XAttribute("Remove", directive.Value)))
            ),
            _ => null,
        };
    }

    /// <summary>
    /// Returns the project file for a <c>#:project</c> directive, which can also name the folder of the project.
    /// </summary>
    private static string FindProject(ScanRoot root, string specifiedPath, string folder)
    {
        var path = root.MatchCase(ScanRoot.Combine(folder, specifiedPath));
        if (!root.Contains(path) || !Directory.Exists(path))
        {
            return specifiedPath;
        }

        return Directory.GetFiles(path, "*.csproj") is [var only]
            ? Path.Join(specifiedPath, Path.GetFileName(only))
            : specifiedPath;
    }

    private static string CreateItem(string type, string include, XAttribute? metadata = null) =>
        Format(new XElement("ItemGroup", new XElement(type, new XAttribute("Include", include), metadata)));

    private static string Format(XElement element) => element.ToString(SaveOptions.DisableFormatting);

    /// <summary>Reads the directives, which must precede the first C# token. The compiler is not loaded for this.</summary>
    private static List<Directive> ReadDirectives(string path)
    {
        using var reader = RegularFile.OpenText(path);
        var buffer = new char[HeaderLength];
        var directives = new List<Directive>();
        var lineNumber = 0;
        var isInComment = false;
        foreach (var text in buffer.AsSpan(0, reader.ReadBlock(buffer)).EnumerateLines())
        {
            lineNumber++;
            var line = text.Trim();
            if (isInComment || line.StartsWith("/*"))
            {
                isInComment = !line.Contains("*/", StringComparison.Ordinal);
            }
            else if (line.StartsWith("#:"))
            {
                var parts = line[2..].ToString().Split([' ', '\t'], 2, StringSplitOptions.TrimEntries);
                directives.Add(new Directive(lineNumber, parts[0], parts.ElementAtOrDefault(1) ?? ""));
            }
            else if (line.StartsWith("#!"))
            {
                directives.Add(new Directive(lineNumber, Directive.Shebang, ""));
            }
            else if (line is not ([] or ['#', ..] or ['/', '/', ..]))
            {
                break;
            }
        }

        return directives;
    }

    private sealed record Directive(int Line, string Kind, string Value)
    {
        public const string Shebang = "!";
    }
}
