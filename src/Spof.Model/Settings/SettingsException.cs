namespace Spof.Model;

/// <summary>The exception that is thrown for an invalid entry in a settings file. The message includes file and line.</summary>
public sealed class SettingsException(SourcePosition at, string problem) : Exception($"{at}: {problem}")
{
    public SourcePosition At { get; } = at;

    /// <summary>The message without the location.</summary>
    public string Problem { get; } = problem;
}
