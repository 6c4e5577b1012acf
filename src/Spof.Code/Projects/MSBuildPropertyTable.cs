namespace Spof.Code.Projects;

/// <summary>Represents the result of expanding MSBuild property references in a string.</summary>
/// <param name="Escaped">The expanded text with its <c>%XX</c> escapes, without the expressions that could not be evaluated.</param>
/// <param name="UnsupportedExpression">The first expression that could not be evaluated, or null if there is none.</param>
internal readonly record struct ExpandedText(string Escaped, string? UnsupportedExpression = null)
{
    public bool IsFullyExpanded => UnsupportedExpression is null;

    /// <summary>Gets the value, in which the escapes are replaced.</summary>
    public string Text => MSBuildEscaping.Unescape(Escaped);

    /// <summary>Creates text in which no character is a separator, a wildcard or the start of an escape.</summary>
    public static ExpandedText FromLiteral(string text) => new(MSBuildEscaping.Escape(text));

    /// <summary>Returns the entries of a semicolon-separated list, with their escapes.</summary>
    public string[] SplitEscaped() => Escaped.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}

/// <summary>Holds the properties of a project during evaluation. As in MSBuild, global properties are read-only.</summary>
internal sealed class MSBuildPropertyTable
{
    private readonly Dictionary<string, ExpandedText> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _globalPropertyNames = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Gets the value of a property, or empty text if it is not set. Environment variables are ignored so that the result
    /// does not depend on the machine.
    /// </summary>
    public ExpandedText this[string name] => _values.TryGetValue(name, out var value) ? value : new ExpandedText("");

    public bool IsSet(string name) =>
        _values.TryGetValue(name, out var value) && (value.Text.Length > 0 || !value.IsFullyExpanded);

    public void Set(string name, ExpandedText value)
    {
        if (!_globalPropertyNames.Contains(name))
        {
            _values[name] = value;
        }
    }

    public void Set(string name, string value) => Set(name, ExpandedText.FromLiteral(value));

    public void SetDefault(string name, string value)
    {
        if (!IsSet(name))
        {
            Set(name, value);
        }
    }

    /// <summary>Sets a value that the project cannot change, such as the target framework of a multi-target build.</summary>
    public void SetGlobalProperty(string name, string value)
    {
        _values[name] = ExpandedText.FromLiteral(value);
        _globalPropertyNames.Add(name);
    }

    public bool IsTrue(string name) => this[name].Text.Trim().Equals("true", StringComparison.OrdinalIgnoreCase);
}
