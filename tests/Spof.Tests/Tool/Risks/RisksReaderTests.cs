using Spof.Model;
using Spof.Tool.Risks;

namespace Spof.Tool.Tests.Risks;

public sealed class RisksReaderTests
{
    private const string Signed = "owner: team, reason: planned, until: 2027-03-31";
    private static readonly DateOnly Today = new(2026, 11, 24);

    [Fact]
    public void All_fields_of_an_entry_are_read()
    {
        var risks = RisksReader.Read(
            "risks.yml",
            """
            - finding: 7F3a19c2
              owner: team-orders
              reason: Migration in Q1
              until: 2027-03-31
              ticket: OPS-4411
            - { rule: SPOF7001, node: orders-db, entryPoints: [admin], owner: a, reason: b, until: 2026-12-01 }
            """,
            Today
        );

        Assert.Empty(risks.Remarks);
        Assert.Equal(
            ("7F3a19c2", "team-orders", "Migration in Q1", new DateOnly(2027, 3, 31), "OPS-4411", 1),
            (
                risks.Entries[0].FingerprintPrefix,
                risks.Entries[0].Owner,
                risks.Entries[0].Reason,
                risks.Entries[0].ExpiryDate,
                risks.Entries[0].Ticket,
                risks.Entries[0].Location.Line
            )
        );
        Assert.Equal(
            ("SPOF7001", "orders-db", "admin"),
            (risks.Entries[1].Rule, risks.Entries[1].Node, Assert.Single(risks.Entries[1].EntryPoints))
        );
    }

    [Theory]
    [InlineData("{ finding: 7f3a19c2, reason: b, until: 2027-03-31 }", "'owner' is missing")]
    [InlineData("{ finding: 7f3a19c2, owner: a, until: 2027-03-31 }", "'reason' is missing")]
    [InlineData("{ finding: 7f3a19c2, owner: a, reason: b }", "'until' is missing")]
    [InlineData("{ finding: 7f3a19c2, owner: a, reason: b, until: 31.3.2027 }", "'until' is not a date; write it as 2027-03-31")]
    [InlineData("{ finding: 7f3a19c2, owner: a, reason: b, until: 2027-11-25 }", "'until' is more than 365 days away")]
    [InlineData("{ finding: 7f3a19c2, owner: a, reason: b, untill: 2027-03-31 }", "unknown key 'untill'; did you mean 'until'?")]
    [InlineData("{ finding: 7f3a, " + Signed + " }", "'finding' must be a fingerprint of 8 or more hex digits")]
    [InlineData("{ finding: orders-db, " + Signed + " }", "'finding' must be a fingerprint of 8 or more hex digits")]
    [InlineData("{ rule: SPOF7001, " + Signed + " }", "an entry needs either 'finding', or 'rule' and 'node'")]
    [InlineData("{ rule: SPOF7091, node: db, " + Signed + " }", "'rule': there is no rule 'SPOF7091'; did you mean 'SPOF7001'?")]
    [InlineData("{ finding: 7f3a19c2, owner: [a], reason: b, until: 2027-03-31 }", "'owner' must be a string")]
    [InlineData(
        "just a text",
        "an entry must be a mapping with the keys finding, rule, node, entryPoints, owner, reason, until, ticket"
    )]
    public void An_invalid_field_invalidates_the_entry_and_is_reported_with_its_line(string entry, string message)
    {
        var risks = RisksReader.Read("risks.yml", "# risks\n- " + entry, Today);
        Assert.Empty(risks.Entries);
        var remark = Assert.Single(risks.Remarks);
        Assert.Equal(
            ("risks.yml:2", "the acceptance is invalid: " + message, true),
            (remark.At.ToString(), remark.Text, remark.IsError)
        );
    }

    [Fact]
    public void An_invalid_entry_does_not_affect_the_others() =>
        Assert.Single(
            RisksReader.Read("risks.yml", $"- {{ finding: x, {Signed} }}\n- {{ finding: 7f3a19c2, {Signed} }}", Today).Entries
        );

    [Fact]
    public void An_expiry_date_one_year_ahead_is_allowed() =>
        Assert.Single(
            RisksReader.Read("risks.yml", "- { finding: 7f3a19c2, owner: a, reason: b, until: 2027-11-24 }", Today).Entries
        );

    [Theory]
    [InlineData("")]
    [InlineData("# none yet")]
    [InlineData("[]")]
    public void An_empty_file_accepts_nothing(string text) =>
        Assert.Equal(
            (0, 0),
            (RisksReader.Read("r", text, Today).Entries.Length, RisksReader.Read("r", text, Today).Remarks.Length)
        );

    [Theory]
    [InlineData("risks: []", "risks.yml:1: the file must be a list")]
    [InlineData("- a: b: c", "risks.yml:1: ")]
    public void A_file_that_is_not_a_list_is_an_error(string text, string message) =>
        Assert.StartsWith(
            message,
            Assert.Throws<SettingsException>(() => RisksReader.Read("risks.yml", text, Today)).Message,
            StringComparison.Ordinal
        );
}
