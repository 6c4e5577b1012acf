namespace Spof.Manifests.Yaml;

/// <summary>Represents the result of parsing a YAML file.</summary>
/// <param name="Documents">The root nodes of the documents, in order. Empty documents are omitted.</param>
/// <param name="Errors">The parse errors. The documents before and after an invalid document are kept.</param>
public sealed record YamlFile(IReadOnlyList<YamlNode> Documents, IReadOnlyList<YamlError> Errors)
{
    /// <summary>The first error that prevented a document from being read; null if all documents were read.</summary>
    public YamlError? FirstFatalError => Errors.FirstOrDefault(e => e.IsFatal);
}

/// <summary>Represents an error in a YAML file.</summary>
/// <param name="At">The position of the error.</param>
/// <param name="Message">A one-sentence description that does not quote the file.</param>
/// <param name="IsFatal">True if the error prevented the document from being read.</param>
public sealed record YamlError(SourcePosition At, string Message, bool IsFatal = false)
{
    public const string DuplicateKeyMessage = "YAML: a mapping has a duplicate key; the last value is used.";

    /// <summary>Returns the error for a JSON file, which the YAML parser reads too.</summary>
    internal YamlError ForJson() => this with { Message = Message.Replace("YAML: ", "JSON: ", StringComparison.Ordinal) };

    public Gap ToGap() => new(At, Message, GapKind.Error);
}
