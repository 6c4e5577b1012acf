using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Represents one possible resolution of the paths in a script command.</summary>
/// <param name="Variables">The value that is assumed for each variable.</param>
/// <param name="Places">The scanned file or folder that each argument refers to.</param>
internal sealed record PathReading(ImmutableDictionary<string, string> Variables, ImmutableDictionary<string, string> Places)
{
    public static PathReading None { get; } = new([], []);
}

/// <summary>
/// Represents a script or pipeline and resolves its paths to scanned files. A variable in a path takes the values that the file
/// assigns to it. If those match nothing, it is a wildcard: <c>values-$STAGE.yaml</c> matches every file with such a name.
/// </summary>
internal sealed partial class Script
{
    public const int MaxReadings = 200;

    private const int MaxVariables = 6;
    private const int MaxPath = 500;

    private readonly string _text;
    private readonly ILookup<string, string> _assigned;

    private Script(ManifestFile file)
    {
        (File, _text) = (file, BreakBeforeOption().Replace(WithPlainVariables(file.Text), " \\\n"));
        _assigned = Assignment()
            .Matches(_text)
            .Select(m => (Name: m.Groups["name"].Value, m.Groups["value"].Value))
            .Distinct()
            .ToLookup(a => a.Name, a => a.Value);
    }

    public ManifestFile File { get; }

    /// <summary>Gets the commands. A line that starts with an option continues the previous line, as in folded YAML.</summary>
    public IEnumerable<(string[] Words, SourcePosition At)> Commands =>
        from command in ScriptCommands.CommandsInFile(new(File.Path, _text, () => _text))
        select (
            CommandWords.Split(command.Text).TakeWhile(word => word is not (['#' or '>' or '&', ..] or ['2', '>', ..])).ToArray(),
            command.At
        );

    /// <summary>Returns the scripts and pipelines that contain any of the specified words.</summary>
    public static IEnumerable<Script> With(FileSet files, params string[] words) =>
        from path in files.Paths
        let file = ScriptCommands.IsScript(RootedPath.FileName(path)) || ScriptCommands.IsPipeline(path) ? files.Open(path) : null
        where file is not null && words.Any(word => file.Text.Contains(word, StringComparison.OrdinalIgnoreCase))
        select new Script(file);

    /// <summary>
    /// Rewrites pipeline expressions and shell substitutions as <c>${name}</c>. Their spaces and brackets would otherwise end the
    /// word or the command.
    /// </summary>
    public static string WithPlainVariables(string text) =>
        Expression().Replace(text, match => $"${{{NoWord().Replace(match.Groups["name"].Value.Trim(), "_")}}}");

    /// <summary>Replaces each variable with <c>$VARIABLE</c>, because braces have a meaning in Helm values.</summary>
    public static string WithNamelessVariables(string word) => Variable().Replace(word, "$$VARIABLE");

    public static string Fill(string word, PathReading known)
    {
        for (var round = 0; round < MaxVariables && word.Length < MaxPath; round++)
        {
            word = Variable().Replace(word, match => known.Variables.GetValueOrDefault(match.Groups["name"].Value, match.Value));
        }

        return word;
    }

    /// <summary>Returns whether a word can consist only of unknown variables after the file's assignments are applied.</summary>
    public bool IsOpen(string word, PathReading known) => Assigned(word, known).Exists(form => SaysNothing(Fill(word, form)));

    /// <summary>Returns a resolution for each path that a word can refer to; none if it matches no path or every path.</summary>
    public List<PathReading> Read(string word, PathReading known, Func<string, bool> isPlace, IEnumerable<string> candidates)
    {
        return Assigned(word, known).SelectMany(Fitting).Take(MaxReadings).ToList() is [_, ..] found
            ? found
            : [.. Fitting(known).Take(MaxReadings)];

        IEnumerable<PathReading> Fitting(PathReading form) =>
            Fill(word, form).Replace('\\', '/') is var path && path.Contains('$')
                ? Matching(word, path, form, candidates)
                : new[] { File.Folder, "" }
                    .Select(start => RootedPath.Resolve(start, path))
                    .OfType<string>()
                    .Where(isPlace)
                    .Take(1)
                    .Select(place => form with { Places = form.Places.SetItem(word, place) });
    }

    private static bool SaysNothing(string path) =>
        path.Contains('$') && Variable().Replace(path, "").Trim('.', '/', '\\') is "" or "yaml" or "yml" or "json";

    /// <summary>Matches a path that contains variables against the candidates. A leading variable represents a folder.</summary>
    /// <remarks>The working directory of the command is unknown, so only the end of a candidate must match.</remarks>
    private static IEnumerable<PathReading> Matching(string word, string path, PathReading known, IEnumerable<string> candidates)
    {
        var steps = path.Split('/').Where(step => step is not ("" or ".")).ToList();
        var start =
            steps is [var first, _, ..] && Variable().Match(first) is var match && match.Length == first.Length
                ? match.Groups["name"].Value
                : null;
        var parts = Variable().Split(string.Join('/', steps.Skip(Math.Max(start is null ? 0 : 1, steps.LastIndexOf("..") + 1))));
        if (SaysNothing(path) || parts.Length > MaxVariables * 2 || path.Length > MaxPath)
        {
            return [];
        }

        var pattern = new Regex(
            $"^(?:(.*)/)?{string.Concat(parts.Select((part, i) => i % 2 == 0 ? Regex.Escape(part) : "([^/]+)"))}$",
            RegexOptions.NonBacktracking
        );
        return from place in candidates
            let groups = pattern.Match(place).Groups
            where groups[0].Success
            let inner = known.Variables.SetItems(
                parts.Where((_, i) => i % 2 == 1).Select((name, i) => KeyValuePair.Create(name, groups[i + 2].Value))
            )
            select new PathReading(
                start is null || steps.Contains("..") ? inner : inner.SetItem(start, "./" + groups[1].Value),
                known.Places.SetItem(word, place)
            );
    }

    /// <summary>
    /// Returns each combination of assigned values for a word's variables. Pipeline jobs can assign different ones.
    /// </summary>
    private List<PathReading> Assigned(string word, PathReading known)
    {
        List<PathReading> forms = [known];
        for (var round = 0; round < MaxVariables; round++)
        {
            forms = [.. forms.SelectMany(Next).Take(MaxReadings)];
        }

        return forms;

        IEnumerable<PathReading> Next(PathReading form) =>
            Variable()
                .Matches(Fill(word, form))
                .Select(m => m.Groups["name"].Value)
                .FirstOrDefault(n => _assigned.Contains(n) && !form.Variables.ContainsKey(n))
                is { } name
                ? _assigned[name].Select(value => form with { Variables = form.Variables.Add(name, value) })
                : [form];
    }

    [GeneratedRegex(@"\$\{\{\s*(?:env\.|variables\.)?(?<name>[^{}\n]*)\}\}|\$\((?!helm )(?<name>[^()\n]*)\)")]
    private static partial Regex Expression();

    [GeneratedRegex(@"\W")]
    private static partial Regex NoWord();

    [GeneratedRegex(@"\$\{(?<name>\w+)[^{}]*\}|\$(?:env:)?(?<name>\w+)")]
    private static partial Regex Variable();

    /// <summary>Matches a variable assignment in a shell script, a Makefile or a pipeline's map or list.</summary>
    [GeneratedRegex(
        """^[ \t]*(?:- name: (?<name>\w+)\s+value: |(?:export |readonly |local |\$)?(?<name>\w+)(?: ?:?= ?|: ))["']?(?<value>[^"'\s]{1,200})["']?[ \t\r]*(?:#.*)?$""",
        RegexOptions.Multiline
    )]
    private static partial Regex Assignment();

    [GeneratedRegex(@"(?<=[^\\`^\s])[ \t\r]*\n(?=[ \t]+(--\w|-[fnk] ))")]
    private static partial Regex BreakBeforeOption();
}
