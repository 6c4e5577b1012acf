using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>Reads analyzer options and MSBuild properties. An invalid value is treated as not set.</summary>
internal sealed class OptionReader
{
    private const string DefaultHostCategory = "third party";

    private static readonly char[] ListSeparators = [',', ';', '|', '\n'];

    private readonly AnalyzerConfigOptions _globalOptions;
    private readonly AnalyzerConfigOptions? _firstTreeOptions;

    public OptionReader(AnalyzerConfigOptionsProvider provider, SyntaxTree? firstTree)
    {
        _globalOptions = provider.GlobalOptions;
        // The compiler provides .editorconfig options per file, so the first file represents the whole project.
        _firstTreeOptions = firstTree is null ? null : provider.GetOptions(firstTree);
    }

    public string? GetString(string key)
    {
        if (_firstTreeOptions is not null && _firstTreeOptions.TryGetValue(key, out var treeValue))
        {
            return TrimToNull(treeValue);
        }

        return _globalOptions.TryGetValue(key, out var globalValue) ? TrimToNull(globalValue) : null;
    }

    public string? GetBuildProperty(string name) => GetString("build_property." + name);

    public bool IsBuildPropertyTrue(string buildProperty) =>
        string.Equals(GetBuildProperty(buildProperty), "true", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the items of a list option, or null if the key is not set.</summary>
    public IReadOnlyList<string>? GetList(string key) =>
        GetString(key)?.Split(ListSeparators).Select(i => i.Trim()).Where(i => i.Length > 0).ToList();

    /// <summary>Returns the items of a list of <c>host=category</c> pairs. The default category is "third party".</summary>
    public IReadOnlyList<KeyValuePair<string, string>> GetHostCategories(string key)
    {
        var pairs = new List<KeyValuePair<string, string>>();
        foreach (var item in GetList(key) ?? [])
        {
            var separatorIndex = item.IndexOf('=');
            var name = separatorIndex < 0 ? item : item.Substring(0, separatorIndex).Trim();
            var value = separatorIndex < 0 ? DefaultHostCategory : item.Substring(separatorIndex + 1).Trim();
            if (name.Length > 0)
            {
                pairs.Add(new KeyValuePair<string, string>(name, value.Length == 0 ? DefaultHostCategory : value));
            }
        }

        return pairs;
    }

    public T? GetEnum<T>(string key)
        where T : struct, Enum
    {
        if (GetString(key) is not { } text || !Enum.TryParse<T>(text, ignoreCase: true, out var value))
        {
            return null;
        }

        return Enum.IsDefined(typeof(T), value) && !char.IsDigit(text[0]) ? value : null;
    }

    private static string? TrimToNull(string? value) => string.IsNullOrWhiteSpace(value) ? null : value!.Trim();
}
