using System.Collections.Immutable;
using Spof.Files;

namespace Spof.Tool.LanguageServer;

/// <summary>The text of the files that are open in the editor at one moment, by full path.</summary>
internal sealed class OpenDocuments
{
    private readonly ImmutableDictionary<string, (string Text, bool IsEdited)> _documents;

    private OpenDocuments(ImmutableDictionary<string, (string Text, bool IsEdited)> documents) => _documents = documents;

    public static OpenDocuments None { get; } = new(ImmutableDictionary.Create<string, (string, bool)>(ScanRoot.PathComparer));

    /// <summary>True if a document has been edited since it was opened, whether or not it was saved.</summary>
    public bool HasEdits => _documents.Values.Any(document => document.IsEdited);

    public OpenDocuments Set(string path, string text, bool isEdited) => new(_documents.SetItem(path, (text, isEdited)));

    public OpenDocuments Remove(string path) => new(_documents.Remove(path));

    public bool IsOpen(string path) => _documents.ContainsKey(path);

    public bool IsEdited(string path) => _documents.GetValueOrDefault(path).IsEdited;

    /// <summary>Returns true if each document that was edited in another snapshot has the same text in this one.</summary>
    public bool HasSameEditsAs(OpenDocuments other) =>
        other._documents.All(document => !document.Value.IsEdited || Read(document.Key) == document.Value.Text);

    /// <summary>Returns the text in the editor, or else on disk; null if the file cannot be read.</summary>
    /// <param name="path">A full path that the caller has checked to be inside the root.</param>
    public string? Read(string path)
    {
        const long MaxBytes = 16 * 1024 * 1024;
        if (_documents.TryGetValue(path, out var document))
        {
            return document.Text;
        }

        try
        {
            using var stream = RegularFile.OpenRead(path);
            return stream.Length > MaxBytes ? null : RegularFile.ReadText(stream);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public UnsavedFiles ToUnsavedFiles() => new(_documents.Select(d => KeyValuePair.Create(d.Key, d.Value.Text)));
}
