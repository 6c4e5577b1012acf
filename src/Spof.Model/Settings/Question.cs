using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Represents a multiple-choice question about a fact that no scanned file shows.</summary>
/// <param name="Id">Its kind and subject, such as "program:Shop.Web".</param>
/// <param name="Text">The question.</param>
/// <param name="Evidence">What the files show, with its location.</param>
/// <param name="Choices">The possible answers. The last is "I don't know", and exactly one is the default.</param>
public sealed record Question(string Id, string Text, string Evidence, ImmutableArray<Choice> Choices)
{
    /// <summary>The number of questions that one command asks or prints by default.</summary>
    public const int MaxCountPerRun = 5;

    /// <summary>True if choices other than the default can be combined.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AllowsSeveral { get; init; }
}

/// <summary>Represents one answer to a <see cref="Question"/>.</summary>
/// <param name="Text">The answer.</param>
/// <param name="Settings">The entries of <c>spof.yml</c> that record it.</param>
public sealed record Choice(string Text, ImmutableArray<SettingEntry> Settings)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDefault { get; init; }

    /// <summary>The check box whose change selects this choice; null unless the question allows several choices.</summary>
    [JsonIgnore]
    public (string Label, bool IsChecked)? CheckBox { get; init; }

    /// <summary>The settings as YAML with one line for each section; empty if there are none.</summary>
    public string Yaml =>
        string.Join(
            '\n',
            Settings.GroupBy(s => s.Section, s => s.Entry, (section, entries) => $"{section}: [{string.Join(", ", entries)}]")
        );

    public override string ToString() => IsDefault ? $"{Text} (default)" : Text;
}

/// <summary>Represents one item of a list in <c>spof.yml</c>.</summary>
/// <param name="Section">The top-level key, such as "nodes".</param>
/// <param name="Entry">The item as one line of YAML in flow style.</param>
public sealed record SettingEntry(string Section, string Entry)
{
    /// <summary>Returns the section with this one item, as a line of YAML.</summary>
    public override string ToString() => $"{Section}: [{Entry}]";

    /// <summary>Formats untrusted text as a single-line YAML string.</summary>
    public static string Quote(string text) => $"'{SafeText.MakeSafe(text, 1000).Replace("'", "''", StringComparison.Ordinal)}'";
}
