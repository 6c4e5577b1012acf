using System.Globalization;
using System.Text;
using System.Xml;

namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>Writes a fault tree in the Open-PSA Model Exchange Format, so that other tools can verify the results.</summary>
public static class OpenPsaWriter
{
    /// <summary>
    /// Writes the tree. A name that the format does not allow is rewritten, and the original is kept as a label.
    /// </summary>
    public static void Write(FaultTree tree, Stream output)
    {
        var settings = new XmlWriterSettings
        {
            Indent = true,
            Encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
            NewLineChars = "\n",
        };
        using var xml = XmlWriter.Create(output, settings);
        var names = new OpenPsaNames(tree);
        xml.WriteStartElement("opsa-mef");
        xml.WriteStartElement("define-fault-tree");
        xml.WriteAttributeString("name", OpenPsaNames.ToValidName(tree.Name));

        // Write the top event first, because other tools treat the first gate as the top.
        for (var gate = tree.Gates.Length - 1; gate >= 0; gate--)
        {
            WriteGate(xml, tree, names, tree.Events.Length + gate);
        }

        xml.WriteEndElement();
        xml.WriteStartElement("model-data");
        for (var e = 0; e < tree.Events.Length; e++)
        {
            WriteDefinitionStart(xml, "define-basic-event", names[e], tree.Events[e].Name);
            if (tree.Events[e].Probability is { } probability)
            {
                WriteEmptyElement(xml, "float", "value", probability.ToString("R", CultureInfo.InvariantCulture));
            }

            xml.WriteEndElement();
        }

        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void WriteGate(XmlWriter xml, FaultTree tree, OpenPsaNames names, int node)
    {
        var gate = tree.GetGate(node);
        WriteDefinitionStart(xml, "define-gate", names[node], gate.Name);
        if (gate.Children.Length == 0)
        {
            WriteEmptyElement(xml, "constant", "value", gate.IsAlwaysFailed ? "true" : "false");
            xml.WriteEndElement();
            return;
        }

        if (gate.Children is [var only])
        {
            // An operator needs at least two arguments.
            WriteReference(xml, tree, names, only);
            xml.WriteEndElement();
            return;
        }

        var operatorName = gate switch
        {
            { IsOr: true } => "or",
            { IsAnd: true } => "and",
            _ => "atleast",
        };
        xml.WriteStartElement(operatorName);
        if (!gate.IsOr && !gate.IsAnd)
        {
            xml.WriteAttributeString("min", gate.Threshold.ToString(CultureInfo.InvariantCulture));
        }

        foreach (var child in gate.Children)
        {
            WriteReference(xml, tree, names, child);
        }

        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void WriteReference(XmlWriter xml, FaultTree tree, OpenPsaNames names, int node) =>
        WriteEmptyElement(xml, tree.IsEvent(node) ? "basic-event" : "gate", "name", names[node]);

    private static void WriteDefinitionStart(XmlWriter xml, string element, string name, string original)
    {
        xml.WriteStartElement(element);
        xml.WriteAttributeString("name", name);
        if (name != original)
        {
            xml.WriteElementString("label", OpenPsaNames.ReplaceInvalidXmlCharacters(original));
        }
    }

    private static void WriteEmptyElement(XmlWriter xml, string element, string attribute, string value)
    {
        xml.WriteStartElement(element);
        xml.WriteAttributeString(attribute, value);
        xml.WriteEndElement();
    }
}
