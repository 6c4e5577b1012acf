using System.Globalization;
using System.Xml;
using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>Writes a generated system as an Open-PSA fault tree with a top event for each entry point, for the reference solver.</summary>
internal static class OpenPsaFile
{
    public static void Write(string path, SystemModel system)
    {
        var target = system.Targets[0];
        var needs = target.Dependencies.ToLookup(d => d.From, StringComparer.Ordinal);
        var reached = FindReachable(target, needs);
        var components = target.Components.Where(c => reached.Contains(c.Id)).ToArray();
        using var xml = XmlWriter.Create(path, new XmlWriterSettings { Indent = true });
        xml.WriteStartElement("opsa-mef");
        xml.WriteStartElement("define-fault-tree");
        xml.WriteAttributeString("name", "system");
        foreach (var component in components)
        {
            xml.WriteStartElement("define-gate");
            xml.WriteAttributeString("name", "down-" + component.Id);

            // An OR gate requires at least two arguments.
            var isOr = needs[component.Id].Count() + (component.CanFail ? 1 : 0) > 1;
            if (isOr)
            {
                xml.WriteStartElement("or");
            }

            if (component.CanFail)
            {
                WriteLeaf(xml, "basic-event", component.Id);
            }

            foreach (var dependency in needs[component.Id])
            {
                WriteDependency(xml, dependency);
            }

            if (isOr)
            {
                xml.WriteEndElement();
            }

            xml.WriteEndElement();
        }

        xml.WriteEndElement();
        xml.WriteStartElement("model-data");
        foreach (var component in components.Where(c => c.CanFail))
        {
            WriteLeaf(xml, "define-basic-event", component.Id);
        }

        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static HashSet<string> FindReachable(DeploymentTarget target, ILookup<string, Dependency> needs)
    {
        var open = new Stack<string>(target.EntryPoints.Select(e => e.ComponentId));
        var reached = new HashSet<string>(StringComparer.Ordinal);
        while (open.TryPop(out var id))
        {
            if (reached.Add(id))
            {
                foreach (var next in needs[id].SelectMany(d => d.Targets))
                {
                    open.Push(next);
                }
            }
        }

        return reached;
    }

    private static void WriteDependency(XmlWriter xml, Dependency dependency)
    {
        var down = dependency.Targets.Length - dependency.Needed + 1;
        if (dependency.Targets.Length == 1)
        {
            WriteLeaf(xml, "gate", "down-" + dependency.Targets[0]);
            return;
        }

        xml.WriteStartElement(
            down == dependency.Targets.Length ? "and"
            : down == 1 ? "or"
            : "atleast"
        );
        if (down > 1 && down < dependency.Targets.Length)
        {
            xml.WriteAttributeString("min", down.ToString(CultureInfo.InvariantCulture));
        }

        foreach (var target in dependency.Targets)
        {
            WriteLeaf(xml, "gate", "down-" + target);
        }

        xml.WriteEndElement();
    }

    private static void WriteLeaf(XmlWriter xml, string element, string name)
    {
        xml.WriteStartElement(element);
        xml.WriteAttributeString("name", name);
        xml.WriteEndElement();
    }
}
