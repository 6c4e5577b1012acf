using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace Spof.Code.Projects;

/// <summary>Reads untrusted XML with a size limit and without DTDs, entities or external resources.</summary>
internal static class SafeXml
{
    /// <summary>The maximum document size. The largest known project files are less than a tenth of this size.</summary>
    public const int MaxCharacters = 8_000_000;

    // .NET knows an encoding such as Windows-1252, which a file may declare, only through this provider.
    static SafeXml() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>Loads an XML file and keeps the line numbers of its elements.</summary>
    /// <exception cref="XmlException">The text is not well-formed, too large, or declares a document type.</exception>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    public static XDocument Load(string path)
    {
        var settings = new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Prohibit,
            XmlResolver = null,
            MaxCharactersInDocument = MaxCharacters,
            MaxCharactersFromEntities = 1,
            IgnoreComments = true,
            IgnoreProcessingInstructions = true,
        };
        using var stream = RegularFile.OpenRead(path);
        using var reader = XmlReader.Create(stream, settings);
        try
        {
            return XDocument.Load(reader, LoadOptions.SetLineInfo);
        }
        catch (XmlException e)
            when (stream.Length <= MaxCharacters && MergeConflict.FindLine(RegularFile.ReadText(path)) is { } line)
        {
            throw new XmlException(MergeConflict.Description + ".", e, line, linePosition: 1);
        }
    }

    /// <summary>Loads a file. If it cannot be read, adds a gap and returns null.</summary>
    public static XDocument? LoadOrReport(ScanRoot root, string path, ICollection<Gap> gaps)
    {
        try
        {
            return Load(path);
        }
        catch (Exception e) when (e is XmlException or IOException or UnauthorizedAccessException)
        {
            var line = e is XmlException { LineNumber: > 0 } xmlError ? xmlError.LineNumber : 1;
            gaps.Add(
                new Gap(root.CreatePosition(path, line), $"File cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error)
            );
            return null;
        }
    }

    /// <summary>Returns the one-based line number of an element or attribute.</summary>
    public static int GetLineNumber(XObject node) => ((IXmlLineInfo)node).HasLineInfo() ? ((IXmlLineInfo)node).LineNumber : 1;

    public static int GetColumnNumber(XObject node) => ((IXmlLineInfo)node).HasLineInfo() ? ((IXmlLineInfo)node).LinePosition : 1;

    /// <summary>Returns the value of an attribute, or null. As in MSBuild, the name is not case-sensitive.</summary>
    public static string? GetAttributeValue(this XElement element, string name)
    {
        foreach (var attribute in element.Attributes())
        {
            if (attribute.Name.LocalName.Equals(name, StringComparison.OrdinalIgnoreCase))
            {
                return attribute.Value;
            }
        }

        return null;
    }

    /// <summary>Returns item metadata that is written as an attribute or as a child element, or null if there is none.</summary>
    public static string? GetItemMetadata(this XElement element, string name)
    {
        if (element.GetAttributeValue(name) is { } attribute)
        {
            return attribute;
        }

        foreach (var child in element.Elements())
        {
            if (child.Name.LocalName.Equals(name, StringComparison.OrdinalIgnoreCase))
            {
                return child.Value;
            }
        }

        return null;
    }
}
