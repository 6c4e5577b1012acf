using System.Collections.Immutable;
using Spof.Analysis.Acceptances;
using Spof.Manifests.Yaml;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Risks;

/// <summary>Parses <c>.spof/risks.yml</c>. An invalid entry accepts nothing and produces a remark that names the field.</summary>
internal static class RisksReader
{
    private const int MinFingerprintLength = 8;

    /// <summary>Parses the text of a risks file.</summary>
    /// <param name="path">The path to show in messages.</param>
    /// <param name="text">The text of the file.</param>
    /// <param name="today">The date of the scan.</param>
    /// <exception cref="SettingsException">The text is not a YAML list.</exception>
    public static AcceptedRisks Read(string path, string text, DateOnly today)
    {
        var entries = ImmutableArray.CreateBuilder<RiskEntry>();
        var remarks = ImmutableArray.CreateBuilder<SettingRemark>();
        foreach (var item in RequireList(ParseSingleDocument(path, text), "the file"))
        {
            try
            {
                entries.Add(ParseEntry(item, today));
            }
            catch (SettingsException problem)
            {
                remarks.Add(AcceptedRisks.CreateInvalidEntryRemark(problem));
            }
        }

        return new AcceptedRisks(entries.ToImmutable(), remarks.ToImmutable());
    }

    private static RiskEntry ParseEntry(YamlNode node, DateOnly today)
    {
        ValidateKeys(node, "an entry", "finding", "rule", "node", "entryPoints", "owner", "reason", "until", "ticket");
        var entry = new RiskEntry
        {
            FingerprintPrefix = GetOptionalString(node, "finding"),
            Rule = GetOptionalString(node, "rule"),
            Node = GetOptionalString(node, "node"),
            EntryPoints = GetStrings(node, "entryPoints"),
            Owner = GetRequiredString(node, "owner"),
            Reason = GetRequiredString(node, "reason"),
            ExpiryDate = RiskEntry.ParseExpiryDate(GetRequiredString(node, "until"), node["until"]!.At, today),
            Ticket = GetOptionalString(node, "ticket"),
            Location = node.At,
        };
        if (
            entry.FingerprintPrefix is { } fingerprint
            && (fingerprint.Length < MinFingerprintLength || !fingerprint.All(char.IsAsciiHexDigit))
        )
        {
            throw new SettingsException(
                node["finding"]!.At,
                $"'finding' must be a fingerprint of {MinFingerprintLength} or more hex digits"
            );
        }

        if (entry.FingerprintPrefix is null && (entry.Rule is null || entry.Node is null))
        {
            throw new SettingsException(node.At, "an entry needs either 'finding', or 'rule' and 'node'");
        }

        if (entry.Rule is { } rule && !RuleBook.StoredIds.Contains(rule, StringComparer.OrdinalIgnoreCase))
        {
            var suggestion = FormatSpellingSuggestion(rule, RuleBook.All.Select(p => p.Id));
            throw new SettingsException(node["rule"]!.At, $"'rule': there is no rule '{rule}'{suggestion}");
        }

        return entry;
    }
}
