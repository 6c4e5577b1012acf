using System.Text;
using System.Text.Json.Nodes;
using Spof.Analysis.Changes;
using Spof.Analysis.Tests;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>Facts that earlier versions stored only in sentences have members and IDs.</summary>
public sealed class StoredSentenceTests
{
    private static readonly Gap Unread = new(new("deploy/main.bicep", 3), "a loop was not read.");

    [Fact]
    public void A_result_of_version_1_1_gets_the_parts_of_its_messages_and_the_ids_of_its_premises()
    {
        var stored = SpofJson.Read(Encoding.UTF8.GetBytes(Fixture.ReadText("af013b10/FragileShop.json.gz")));

        var code = stored.System.CodeFindings.First(finding => finding.RuleId == "SPOF3001");
        Assert.Equal(code.Message, $"{code.Problem} {code.Consequence} {code.Action}");
        Assert.StartsWith("no-retries(", stored.Findings.First(finding => finding.RuleId == "SPOF3001").Premises[0].Id);
    }

    [Fact]
    public void An_unread_input_is_not_new_if_its_file_moves_or_its_reason_is_reworded()
    {
        var baseline = BaselineBuilder.Build(new() { System = CreateSystem(Unread) });
        var moved = new Gap(new("infra/main.bicep", 9), "one loop could not be read.");
        var other = new Gap(new("infra/sql.bicep", 1), Unread.Reason);

        Assert.Empty(baseline.FindNewUnreadInputs(CreateSystem(moved)));
        Assert.Equal([other], baseline.FindNewUnreadInputs(CreateSystem(moved, other)));
        Assert.Single(baseline.FindNewUnreadInputs(CreateSystem(moved, Unread)));
    }

    [Fact]
    public void The_sentences_of_a_baseline_of_version_3_still_cover_their_inputs()
    {
        var document = JsonNode.Parse(Fixture.ReadText("af013b10/rates.baseline.json"))!;
        document["unread"] = new JsonArray(Unread.Reason);
        var other = Unread with { Reason = "a module is missing." };

        var baseline = BaselineJson.Read(Encoding.UTF8.GetBytes(document.ToJsonString()))!;

        Assert.Equal([other], baseline.FindNewUnreadInputs(CreateSystem(Unread, other)));
    }

    private static SystemModel CreateSystem(params Gap[] gaps) => new SystemBuilder().Build() with { Gaps = [.. gaps] };
}
