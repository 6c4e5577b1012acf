using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Represents a catalog file, in which a company or a package describes hosts, methods and types for the projects that use it.
/// Invalid entries are skipped, and listed in <see cref="Problems"/>.
/// </summary>
internal sealed class ParsedCatalog
{
    /// <summary>
    /// The name of a catalog file. A package can also use it as a suffix, as in <c>Contoso.spof.catalog.json</c>.
    /// </summary>
    public const string FileName = CatalogFormat.FileName;

    private static readonly ConditionalWeakTable<SourceText, ParsedCatalog> CatalogsByText = new();

    private readonly List<KeyValuePair<string, string>> _thirdPartyHosts = [];
    private readonly List<string> _resilienceMethods = [];
    private readonly List<string> _criticalStateTypes = [];
    private readonly List<string> _ignoredStateTypes = [];
    private readonly List<Library> _libraries = [];
    private readonly List<JsonError> _problems = [];

    private ParsedCatalog(string text)
    {
        if (CatalogFormat.Parse(text, _problems) is { } root)
        {
            ReadSections(root);
            _libraries.AddRange(LibraryReader.Read(root, text, _problems));
            HasDeploymentModels =
                (root[CatalogFormat.OperatorsSection] ?? root[CatalogFormat.TerraformModulesSection]) is not null;
        }
    }

    /// <summary>Gets the host suffixes of third parties, each paired with its category.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> ThirdPartyHosts => _thirdPartyHosts;

    /// <summary>Gets the names of the methods that add resilience to a client.</summary>
    public IReadOnlyList<string> ResilienceMethods => _resilienceMethods;

    /// <summary>Gets the names of the types that SPOF4001 always reports.</summary>
    public IReadOnlyList<string> CriticalStateTypes => _criticalStateTypes;

    /// <summary>Gets the names of the types that SPOF4001 never reports.</summary>
    public IReadOnlyList<string> IgnoredStateTypes => _ignoredStateTypes;

    /// <summary>Gets the library models that were read without errors.</summary>
    public IReadOnlyList<Library> Libraries => _libraries;

    /// <summary>True if the file has models of operators or Terraform modules, which only the manifest reader uses.</summary>
    public bool HasDeploymentModels { get; }

    /// <summary>Gets the errors in the file, ordered by position.</summary>
    public IReadOnlyList<JsonError> Problems => [.. _problems.OrderBy(problem => problem.Position.Offset)];

    public static bool IsCatalogPath(string path)
    {
        var name = path.Substring(path.LastIndexOfAny(['/', '\\']) + 1);
        return name.Equals(FileName, StringComparison.OrdinalIgnoreCase)
            || name.EndsWith("." + FileName, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns the catalog for a source text. Each text is parsed once and cached.</summary>
    public static ParsedCatalog FromText(SourceText text) => CatalogsByText.GetValue(text, t => new ParsedCatalog(t.ToString()));

    /// <summary>
    /// Reads the catalogs among the files, highest precedence first. Company catalogs come before package catalogs, and
    /// catalogs nearer to the project come before those in parent directories.
    /// </summary>
    public static IReadOnlyList<ParsedCatalog> ReadInPrecedenceOrder(IEnumerable<(string Path, SourceText Text)> files)
    {
        var orderedFiles = files
            .Where(file => IsCatalogPath(file.Path))
            .OrderByDescending(file => IsCompanyCatalog(file.Path))
            .ThenByDescending(file => file.Path.Length)
            .ThenBy(file => file.Path, StringComparer.Ordinal);
        return [.. orderedFiles.Select(file => FromText(file.Text))];
    }

    /// <summary>Returns true if the file name of a catalog has no package prefix.</summary>
    private static bool IsCompanyCatalog(string path) =>
        path.Length == FileName.Length || path[path.Length - FileName.Length - 1] is '/' or '\\';

    private void ReadSections(JsonValue root)
    {
        foreach (var member in root.Members)
        {
            switch (member.Name)
            {
                case "thirdPartyHosts":
                    foreach (var host in ReadObjectMembers(member.Value, "'thirdPartyHosts'"))
                    {
                        if (ReadNonEmptyString(host.Value, "the category of a host") is { } category)
                        {
                            _thirdPartyHosts.Add(new KeyValuePair<string, string>(host.Name, category));
                        }
                    }

                    break;
                case "resilienceMethods":
                    ReadStringArrayInto(member, _resilienceMethods);
                    break;
                case "stateTypes":
                    ReadStateTypes(member.Value);
                    break;
            }
        }
    }

    private void ReadStateTypes(JsonValue value)
    {
        foreach (var member in ReadObjectMembers(value, "'stateTypes'"))
        {
            switch (member.Name)
            {
                case "critical":
                    ReadStringArrayInto(member, _criticalStateTypes);
                    break;
                case "ignored":
                    ReadStringArrayInto(member, _ignoredStateTypes);
                    break;
                default:
                    ReportUnknownProperty(member);
                    break;
            }
        }
    }

    private IReadOnlyList<JsonMember> ReadObjectMembers(JsonValue value, string description)
    {
        if (value.Kind != JsonKind.Object)
        {
            _problems.Add(new JsonError(description + " must be an object", value.Position));
        }

        return value.Members;
    }

    private void ReadStringArrayInto(JsonMember member, List<string> names)
    {
        if (member.Value.Kind != JsonKind.Array)
        {
            _problems.Add(new JsonError("'" + member.Name + "' must be an array", member.Value.Position));
        }

        names.AddRange(
            member.Value.Items.Select(i => ReadNonEmptyString(i, "an item of '" + member.Name + "'")).OfType<string>()
        );
    }

    private string? ReadNonEmptyString(JsonValue value, string description)
    {
        if (value.Kind == JsonKind.String && value.Text.Trim().Length > 0)
        {
            return value.Text.Trim();
        }

        _problems.Add(new JsonError(description + " must be a non-empty string", value.Position));
        return null;
    }

    private void ReportUnknownProperty(JsonMember member) =>
        _problems.Add(new JsonError("'" + member.Name + "' is not a known property", member.Position));
}
