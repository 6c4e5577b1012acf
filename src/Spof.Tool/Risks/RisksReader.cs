using System.Collections.Immutable;
using Spof.Analysis.Acceptances;
using Spof.Manifests.Yaml;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Risks;

/// <summary>Parses <c>.spof/risks.yml</c>. An invalid entry accepts nothing and produces a remark that names the field.</summary>
internal static class RisksReader
{
    private const int LeastFingerprint = 8;

    /// <param name="path">The path to show in messages.</param>
    /// <param name="text">The text of the file.</param>
    /// <param name="today">The date of the scan.</param>
    /// <exception cref="SettingsException">The text is not a YAML list.</exception>
    public static AcceptedRisks Read(string path, string text, DateOnly today)
    {
        var entries = ImmutableArray.CreateBuilder<RiskEntry>();
        var remarks = ImmutableArray.CreateBuilder<Remark>();
        foreach (var item in ItemsOf(ReadOne(path, text), "the file"))
        {
            try
            {
                entries.Add(Entry(item, today));
            }
            catch (SettingsException problem)
            {
                remarks.Add(AcceptedRisks.Void(problem));
            }
        }

        return new AcceptedRisks(entries.ToImmutable(), remarks.ToImmutable());
    }

    private static RiskEntry Entry(YamlNode node, DateOnly today)
    {
        CheckKeys(node, "an entry", "finding", "rule", "node", "entryPoints", "owner", "reason", "until", "ticket");
        var entry = new RiskEntry
        {
            Finding = OptionalText(node, "finding"),
            Rule = OptionalText(node, "rule"),
            Node = OptionalText(node, "node"),
            EntryPoints = Texts(node, "entryPoints"),
            Owner = Required(node, "owner"),
            Reason = Required(node, "reason"),
            Until = RiskEntry.LastDay(Required(node, "until"), node["until"]!.At, today),
            Ticket = OptionalText(node, "ticket"),
            At = node.At,
        };
        if (entry.Finding is { } finding && (finding.Length < LeastFingerprint || !finding.All(char.IsAsciiHexDigit)))
        {
            throw new SettingsException(
                node["finding"]!.At,
                $"'finding' must be a fingerprint of {LeastFingerprint} or more hex digits"
            );
        }

        if (entry.Finding is null && (entry.Rule is null || entry.Node is null))
        {
            throw new SettingsException(node.At, "an entry needs either 'finding', or 'rule' and 'node'");
        }

        return entry.Rule is { } rule && RuleBook.Find(rule) is null
            ? throw new SettingsException(
                node["rule"]!.At,
                $"'rule': there is no rule '{rule}'{Suggestion(rule, RuleBook.All.Select(p => p.Id))}"
            )
            : entry;
    }
}
