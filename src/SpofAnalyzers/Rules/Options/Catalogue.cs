using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Represents a catalog file, in which a company or a package describes hosts, methods and types for the projects that use it.
/// The analyzers ignore invalid entries; the <c>spof</c> tool lists them.
/// </summary>
internal sealed class Catalogue
{
    /// <summary>
    /// The name of a catalog file. A package can also use it as a suffix, as in <c>Contoso.spof.catalogue.json</c>.
    /// </summary>
    public const string FileName = CatalogueFormat.FileName;

    private static readonly ConditionalWeakTable<SourceText, Catalogue> Read = new();

    private readonly List<KeyValuePair<string, string>> _thirdPartyHosts = [];
    private readonly List<string> _resilienceMethods = [];
    private readonly List<string> _critical = [];
    private readonly List<string> _ignored = [];
    private readonly List<Library> _libraries = [];
    private readonly List<JsonError> _problems = [];

    private Catalogue(string text)
    {
        if (CatalogueFormat.Parse(text, _problems) is { } root)
        {
            Topics(root);
            _libraries.AddRange(LibraryReader.Read(root, text, _problems));
            HasDeploymentModels = (root[CatalogueFormat.Operators] ?? root[CatalogueFormat.TerraformModules]) is not null;
        }
    }

    /// <summary>Gets the host suffixes of third parties, each paired with its category.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> ThirdPartyHosts => _thirdPartyHosts;

    /// <summary>Gets the names of the methods that add resilience to a client.</summary>
    public IReadOnlyList<string> ResilienceMethods => _resilienceMethods;

    /// <summary>Gets the names of the types that SPOF4001 always reports.</summary>
    public IReadOnlyList<string> CriticalStateTypes => _critical;

    /// <summary>Gets the names of the types that SPOF4001 never reports.</summary>
    public IReadOnlyList<string> IgnoredStateTypes => _ignored;

    /// <summary>Gets the library models that were read without errors.</summary>
    public IReadOnlyList<Library> Libraries => _libraries;

    /// <summary>True if the file has models of operators or Terraform modules, which only the manifest reader uses.</summary>
    public bool HasDeploymentModels { get; }

    /// <summary>Gets the errors in the file, ordered by position.</summary>
    public IReadOnlyList<JsonError> Problems => [.. _problems.OrderBy(problem => problem.At.Offset)];

    public static bool IsCatalogue(string path)
    {
        var name = path.Substring(path.LastIndexOfAny(['/', '\\']) + 1);
        return name.Equals(FileName, StringComparison.OrdinalIgnoreCase)
            || name.EndsWith("." + FileName, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns the catalog for a source text. Each text is parsed once and cached.</summary>
    public static Catalogue FromText(SourceText text) => Read.GetValue(text, t => new Catalogue(t.ToString()));

    /// <summary>
    /// Reads the catalogs among the files, highest precedence first. Company catalogs come before package catalogs, and
    /// catalogs nearer to the project come before those in parent directories.
    /// </summary>
    public static IReadOnlyList<Catalogue> In(IEnumerable<(string Path, SourceText Text)> files) =>
        [
            .. files
                .Where(f => IsCatalogue(f.Path))
                .OrderBy(f => IsCompanyCatalog(f.Path) ? 0 : 1)
                .ThenByDescending(f => f.Path.Length)
                .ThenBy(f => f.Path, StringComparer.Ordinal)
                .Select(f => FromText(f.Text)),
        ];

    /// <summary>Returns true if the file name of a catalog has no package prefix.</summary>
    private static bool IsCompanyCatalog(string path) =>
        path.Length == FileName.Length || path[path.Length - FileName.Length - 1] is '/' or '\\';

    private void Topics(JsonValue root)
    {
        foreach (var member in root.Members)
        {
            switch (member.Name)
            {
                case "thirdPartyHosts":
                    foreach (var host in Members(member.Value, "'thirdPartyHosts'"))
                    {
                        if (Text(host.Value, "the category of a host") is { } category)
                        {
                            _thirdPartyHosts.Add(new KeyValuePair<string, string>(host.Name, category));
                        }
                    }

                    break;
                case "resilienceMethods":
                    Names(member, _resilienceMethods);
                    break;
                case "stateTypes":
                    StateTypes(member.Value);
                    break;
            }
        }
    }

    private void StateTypes(JsonValue value)
    {
        foreach (var member in Members(value, "'stateTypes'"))
        {
            switch (member.Name)
            {
                case "critical":
                    Names(member, _critical);
                    break;
                case "ignored":
                    Names(member, _ignored);
                    break;
                default:
                    Unknown(member);
                    break;
            }
        }
    }

    private IReadOnlyList<JsonMember> Members(JsonValue value, string what)
    {
        if (value.Kind != JsonKind.Object)
        {
            _problems.Add(new JsonError(what + " must be an object", value.At));
        }

        return value.Members;
    }

    private void Names(JsonMember member, List<string> names)
    {
        if (member.Value.Kind != JsonKind.Array)
        {
            _problems.Add(new JsonError("'" + member.Name + "' must be an array", member.Value.At));
        }

        names.AddRange(member.Value.Items.Select(i => Text(i, "an item of '" + member.Name + "'")).OfType<string>());
    }

    private string? Text(JsonValue value, string what)
    {
        if (value.Kind == JsonKind.String && value.Text.Trim().Length > 0)
        {
            return value.Text.Trim();
        }

        _problems.Add(new JsonError(what + " must be a non-empty string", value.At));
        return null;
    }

    private void Unknown(JsonMember member) =>
        _problems.Add(new JsonError("'" + member.Name + "' is not a known property", member.At));
}
