using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Represents a recommended change. It supplies the action in the message of a finding, and selects its edit.</summary>
/// <param name="Change">The action to take, in one sentence.</param>
/// <param name="Caution">A caveat; null if there is none.</param>
public sealed record Remedy(string Change, string? Caution = null)
{
    /// <summary>The fix for a primary that requires every one of its standbys.</summary>
    public static Remedy AddSpareStandby { get; } =
        new("Add a standby, or allow writes without one.", "Writes that no standby has confirmed can be lost in a failover.");

    /// <summary>The edit of a deployment file that makes the change; null if there is none. Results do not store it.</summary>
    [JsonIgnore]
    public EditKind? Edit { get; init; }

    /// <summary>The <c>name=value</c> pair that makes the change in a connection string; null if there is none. Results do not store it.</summary>
    [JsonIgnore]
    public string? ConnectionOption { get; init; }

    /// <summary>Creates a remedy without an edit. The first sentence is the change, and the rest is the caveat.</summary>
    public static Remedy FromText(string text) =>
        text.Split(". ", 2) is [var change, var caution] ? new(change + ".", caution) : new(text);

    /// <summary>Returns the remedy with more sentences at the end of its caveat.</summary>
    public Remedy AddCaution(string? text) =>
        string.IsNullOrEmpty(text) ? this : this with { Caution = $"{Caution} {text}".TrimStart() };

    /// <summary>Returns the change, followed by the caveat if there is one.</summary>
    public override string ToString() => Caution is null ? Change : $"{Change} {Caution}";

    /// <summary>Returns the first sentence of the change.</summary>
    public string GetAction() => Phrases.GetFirstSentence(Change);

    /// <summary>Returns the action without the details that follow a colon or a parenthesis.</summary>
    public string GetShortAction()
    {
        var action = GetAction();
        string[] separators = [": ", " ("];
        var end = separators
            .Select(s => action.IndexOf(s, StringComparison.Ordinal))
            .Where(index => index > 0)
            .DefaultIfEmpty(-1)
            .Min();
        return end < 0 ? action : action[..end] + ".";
    }
}
