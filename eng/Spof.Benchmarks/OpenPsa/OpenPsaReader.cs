using System.Xml;

namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>Reads fault trees in the Open-PSA Model Exchange Format (version 2.0d; A. Epstein and A. Rauzy, 2008).</summary>
/// <remarks>
/// A model may span several files. Unsupported elements are errors, because ignoring them would change the result. DTDs are
/// ignored, so no entities are expanded.
/// </remarks>
internal static class OpenPsaReader
{
    private const long MaxInputCharacters = 256L << 20;

    public static FaultTreeModel Read(Stream input) => Read([input]);

    /// <summary>Reads one model that spans several files.</summary>
    /// <param name="inputs">The files of one model. <see cref="FaultTreeLocation.InputIndex"/> is an index into this list.</param>
    /// <exception cref="FaultTreeException">An input is not XML, or contains an invalid or unsupported element.</exception>
    public static FaultTreeModel Read(IReadOnlyList<Stream> inputs)
    {
        var definitions = new OpenPsaModelBuilder();
        for (var inputIndex = 0; inputIndex < inputs.Count; inputIndex++)
        {
            definitions.CollectDefinitions(LoadRootElement(inputs[inputIndex], inputIndex));
        }

        return definitions.BuildModel();
    }

    private static OpenPsaElement LoadRootElement(Stream input, int inputIndex)
    {
        var settings = new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Ignore,
            XmlResolver = null,
            IgnoreComments = true,
            IgnoreProcessingInstructions = true,
            MaxCharactersInDocument = MaxInputCharacters,
        };
        using var reader = XmlReader.Create(input, settings);
        try
        {
            return LoadRootElement(reader, inputIndex);
        }
        catch (XmlException problem)
        {
            throw new FaultTreeException(
                $"this is no XML that can be read: {GetMessageWithoutPosition(problem)}",
                new FaultTreeLocation(inputIndex, problem.LineNumber)
            );
        }
    }

    private static OpenPsaElement LoadRootElement(XmlReader reader, int inputIndex)
    {
        var unclosedElements = new Stack<OpenPsaElement>();
        OpenPsaElement? root = null;
        while (reader.Read())
        {
            if (reader.NodeType == XmlNodeType.EndElement)
            {
                unclosedElements.Pop();
            }
            else if (reader.NodeType == XmlNodeType.Element)
            {
                var element = new OpenPsaElement(
                    reader.LocalName,
                    new FaultTreeLocation(inputIndex, ((IXmlLineInfo)reader).LineNumber)
                );
                root ??= element;
                if (unclosedElements.TryPeek(out var parent))
                {
                    parent.AddChild(element);
                }

                if (!reader.IsEmptyElement)
                {
                    unclosedElements.Push(element);
                }

                while (reader.MoveToNextAttribute())
                {
                    element.SetAttribute(reader.LocalName, reader.Value);
                }
            }
        }

        return root!;
    }

    // XmlException appends the position to its message. Remove it, because the location is reported separately.
    private static string GetMessageWithoutPosition(XmlException problem)
    {
        var end = problem.Message.LastIndexOf(" Line ", StringComparison.Ordinal);
        return (end > 0 ? problem.Message[..end] : problem.Message).TrimEnd('.');
    }
}
