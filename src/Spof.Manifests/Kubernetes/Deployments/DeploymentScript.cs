using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Represents one possible resolution of the paths in a script command.</summary>
/// <param name="Variables">The value that is assumed for each variable.</param>
/// <param name="PathsByArgument">The scanned file or folder that each argument refers to.</param>
internal sealed record ScriptPathResolution(
    ImmutableDictionary<string, string> Variables,
    ImmutableDictionary<string, string> PathsByArgument
)
{
    public static ScriptPathResolution Empty { get; } = new([], []);
}

/// <summary>
/// Represents a script or pipeline and resolves its paths to scanned files. A variable in a path takes the values that the file
/// assigns to it. If those match nothing, it is a wildcard: <c>values-$STAGE.yaml</c> matches every file with such a name.
/// </summary>
internal sealed partial class DeploymentScript
{
    public const int MaxResolutions = 200;

    private const int MaxVariables = 6;
    private const int MaxPathLength = 500;

    private readonly string _text;
    private readonly ILookup<string, string> _assignedValues;

    private DeploymentScript(ManifestFile file)
    {
        (File, _text) = (file, LineBreakBeforeOptionRegex().Replace(NormalizeVariables(file.Text), " \\\n"));
        _assignedValues = AssignmentRegex()
            .Matches(_text)
            .Select(m => (Name: m.Groups["name"].Value, m.Groups["value"].Value))
            .Distinct()
            .ToLookup(a => a.Name, a => a.Value);
    }

    public ManifestFile File { get; }

    /// <summary>Gets the commands. A line that starts with an option continues the previous line, as in folded YAML.</summary>
    public IEnumerable<(string[] Words, SourcePosition At)> Commands =>
        from command in ScriptCommandParser.ReadCommands(new(File.Path, _text, () => _text))
        select (
            CommandLineTokenizer
                .Split(command.Text)
                .TakeWhile(word => word is not (['#' or '>' or '&', ..] or ['2', '>', ..]))
                .ToArray(),
            command.At
        );

    /// <summary>Returns the scripts and pipelines that contain any of the specified words.</summary>
    public static IEnumerable<DeploymentScript> FindContaining(ScannedFiles files, params string[] words) =>
        from path in files.Paths
        let file = ScriptCommandParser.IsScript(RepositoryPath.GetFileName(path)) || ScriptCommandParser.IsPipeline(path)
            ? files.Open(path)
            : null
        where file is not null && words.Any(word => file.Text.Contains(word, StringComparison.OrdinalIgnoreCase))
        select new DeploymentScript(file);

    /// <summary>
    /// Rewrites pipeline expressions and shell substitutions as <c>${name}</c>. Their spaces and brackets would otherwise end the
    /// word or the command.
    /// </summary>
    public static string NormalizeVariables(string text) =>
        ExpressionRegex()
            .Replace(text, match => $"${{{NonWordCharacterRegex().Replace(match.Groups["name"].Value.Trim(), "_")}}}");

    /// <summary>Replaces each variable with <c>$VARIABLE</c>, because braces have a meaning in Helm values.</summary>
    public static string MaskVariables(string word) => VariableRegex().Replace(word, "$$VARIABLE");

    public static string ExpandVariables(string word, ScriptPathResolution resolution)
    {
        for (var round = 0; round < MaxVariables && word.Length < MaxPathLength; round++)
        {
            word = VariableRegex()
                .Replace(word, match => resolution.Variables.GetValueOrDefault(match.Groups["name"].Value, match.Value));
        }

        return word;
    }

    /// <summary>Returns whether a word can consist only of unknown variables after the file's assignments are applied.</summary>
    public bool IsUnresolved(string word, ScriptPathResolution resolution) =>
        EnumerateAssignments(word, resolution).Exists(candidate => HasOnlyVariables(ExpandVariables(word, candidate)));

    /// <summary>Returns a resolution for each path that a word can refer to; none if it matches no path or every path.</summary>
    public List<ScriptPathResolution> ResolvePath(
        string word,
        ScriptPathResolution resolution,
        Func<string, bool> isValidPath,
        IEnumerable<string> candidates
    )
    {
        var matches = EnumerateAssignments(word, resolution).SelectMany(FindMatches).Take(MaxResolutions).ToList();
        if (matches.Count > 0)
        {
            return matches;
        }

        return [.. FindMatches(resolution).Take(MaxResolutions)];

        IEnumerable<ScriptPathResolution> FindMatches(ScriptPathResolution assignment)
        {
            var path = ExpandVariables(word, assignment).Replace('\\', '/');
            if (path.Contains('$'))
            {
                return MatchPathWithVariables(word, path, assignment, candidates);
            }

            string[] baseFolders = [File.Folder, ""];
            var validPaths = baseFolders
                .Select(folder => RepositoryPath.Resolve(folder, path))
                .OfType<string>()
                .Where(isValidPath);
            return validPaths
                .Take(1)
                .Select(candidate => assignment with { PathsByArgument = assignment.PathsByArgument.SetItem(word, candidate) });
        }
    }

    private static bool HasOnlyVariables(string path) =>
        path.Contains('$') && VariableRegex().Replace(path, "").Trim('.', '/', '\\') is "" or "yaml" or "yml" or "json";

    /// <summary>Matches a path that contains variables against the candidates. A leading variable represents a folder.</summary>
    /// <remarks>The working directory of the command is unknown, so only the end of a candidate must match.</remarks>
    private static IEnumerable<ScriptPathResolution> MatchPathWithVariables(
        string word,
        string path,
        ScriptPathResolution resolution,
        IEnumerable<string> candidates
    )
    {
        var segments = path.Split('/').Where(step => step is not ("" or ".")).ToList();
        var folderVariable = FindLeadingFolderVariable(segments);
        var firstMatchedSegment = Math.Max(folderVariable is null ? 0 : 1, segments.LastIndexOf("..") + 1);

        // Literal text is at the even indexes, and variable names are at the odd ones.
        var parts = VariableRegex().Split(string.Join('/', segments.Skip(firstMatchedSegment)));
        if (HasOnlyVariables(path) || parts.Length > MaxVariables * 2 || path.Length > MaxPathLength)
        {
            return [];
        }

        var suffixPattern = string.Concat(parts.Select((part, i) => i % 2 == 0 ? Regex.Escape(part) : "([^/]+)"));
        var pattern = new Regex($"^(?:(.*)/)?{suffixPattern}$", RegexOptions.NonBacktracking);
        return from candidate in candidates
            let match = pattern.Match(candidate)
            where match.Success
            select CreateResolution(candidate, match.Groups);

        ScriptPathResolution CreateResolution(string candidate, GroupCollection groups)
        {
            var names = parts.Where((_, i) => i % 2 == 1);
            var variables = resolution.Variables.SetItems(
                names.Select((name, i) => KeyValuePair.Create(name, groups[i + 2].Value))
            );
            if (folderVariable is not null && !segments.Contains(".."))
            {
                variables = variables.SetItem(folderVariable, "./" + groups[1].Value);
            }

            return new ScriptPathResolution(variables, resolution.PathsByArgument.SetItem(word, candidate));
        }
    }

    private static string? FindLeadingFolderVariable(List<string> segments)
    {
        if (segments is not [var first, _, ..])
        {
            return null;
        }

        var match = VariableRegex().Match(first);
        return match.Length == first.Length ? match.Groups["name"].Value : null;
    }

    /// <summary>
    /// Returns each combination of assigned values for a word's variables. Pipeline jobs can assign different ones.
    /// </summary>
    private List<ScriptPathResolution> EnumerateAssignments(string word, ScriptPathResolution resolution)
    {
        List<ScriptPathResolution> combinations = [resolution];
        for (var round = 0; round < MaxVariables; round++)
        {
            combinations = [.. combinations.SelectMany(AssignNextVariable).Take(MaxResolutions)];
        }

        return combinations;

        IEnumerable<ScriptPathResolution> AssignNextVariable(ScriptPathResolution combination)
        {
            var names = VariableRegex().Matches(ExpandVariables(word, combination)).Select(match => match.Groups["name"].Value);
            var next = names.FirstOrDefault(name => _assignedValues.Contains(name) && !combination.Variables.ContainsKey(name));
            if (next is null)
            {
                return [combination];
            }

            return _assignedValues[next].Select(value => combination with { Variables = combination.Variables.Add(next, value) });
        }
    }

    [GeneratedRegex(@"\$\{\{\s*(?:env\.|variables\.)?(?<name>[^{}\n]*)\}\}|\$\((?!helm )(?<name>[^()\n]*)\)")]
    private static partial Regex ExpressionRegex();

    [GeneratedRegex(@"\W")]
    private static partial Regex NonWordCharacterRegex();

    [GeneratedRegex(@"\$\{(?<name>\w+)[^{}]*\}|\$(?:env:)?(?<name>\w+)")]
    private static partial Regex VariableRegex();

    /// <summary>Matches a variable assignment in a shell script, a Makefile or a pipeline's map or list.</summary>
    [GeneratedRegex(
        """^[ \t]*(?:- name: (?<name>\w+)\s+value: |(?:export |readonly |local |\$)?(?<name>\w+)(?: ?:?= ?|: ))["']?(?<value>[^"'\s]{1,200})["']?[ \t\r]*(?:#.*)?$""",
        RegexOptions.Multiline
    )]
    private static partial Regex AssignmentRegex();

    [GeneratedRegex(@"(?<=[^\\`^\s])[ \t\r]*\n(?=[ \t]+(--\w|-[fnk] ))")]
    private static partial Regex LineBreakBeforeOptionRegex();
}
