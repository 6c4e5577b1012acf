using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Model.Json;

namespace Spof.Model.Tests;

public sealed class PackedEntriesTests
{
    private static readonly Evidence Mapping = new(
        EvidenceLayer.Code,
        new("src/Program.cs", 300, 9),
        "app.MapGet(\"/größen\", Sizes);",
        Certainty.Inferred
    );
    private static readonly Evidence Call = new(
        EvidenceLayer.Config,
        new("src/Sizes.cs", 7, 200),
        "await store.ReadAsync();",
        Certainty.Resolved
    );

    private static readonly EntryNeed Need = new(
        "code:Shop/Sizes",
        NeedLevel.Unknown,
        Access.Write,
        "a setting decides",
        [Mapping, Call]
    )
    {
        When = new("Sizes:Store", ["sql", ""], IsOneOf: true) { And = new("Sizes:Cached", ["true"], IsOneOf: false) },
        Route = "GET /sizes",
        IsOfIntegration = true,
        IsFallback = true,
    };

    private static readonly ProgramEntry Entry = new(
        EntryKind.Job,
        "job Sizes",
        [Need],
        Mapping,
        [new("needs", "it was not found", Call.At)]
    )
    {
        When = [new("Sizes:Enabled", ["true"], IsOneOf: true)],
    };

    private static ImmutableArray<ProgramEntry> Kept(params ImmutableArray<ProgramEntry> entries) =>
        CodeModelJson.Read<ProgramWork>(new MemoryStream(CodeModelJson.ToBytes(new ProgramWork { Entries = entries }))).Entries;

    private static string Json(ImmutableArray<ProgramEntry> entries) =>
        JsonSerializer.Serialize(new ProgramWork { Entries = entries }, SpofJson.Compact.TypeInfo<ProgramWork>());

    [Fact]
    public void Entries_come_back_from_the_cache_as_a_result_file_shows_them()
    {
        ImmutableArray<ProgramEntry> entries =
        [
            Entry,
            new(
                EntryKind.Route,
                "GET /",
                [new("code:Shop/Sizes", NeedLevel.Hard, Access.Both, null, [Call]), Need],
                null,
                [new("needs", "too much")]
            ),
            Entry,
        ];

        Assert.Equal(Json(entries), Json(Kept(entries)));
    }

    /// <summary>Else a new member would be lost in the cache, and the test above would not notice.</summary>
    [Fact]
    public void The_example_sets_every_member_that_is_written()
    {
        foreach (var part in new object[] { Entry, Need, Need.When!, Entry.Unknowns[0], Call, Call.At })
        {
            var written = part.GetType()
                .GetProperties()
                .Where(p => p.CanWrite && p.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition != JsonIgnoreCondition.Always);
            Assert.All(written, p =>
                Assert.False(
                    Equals(p.PropertyType.IsValueType ? Activator.CreateInstance(p.PropertyType) : null, p.GetValue(part))
                )
            );
        }
    }

    [Fact]
    public void A_hop_that_many_chains_pass_is_kept_once()
    {
        var kept = Kept(Entry, Entry with { Name = "job Colours" });

        Assert.Same(kept[0].At, kept[1].Needs[0].Chain[0]);
    }

    [Fact]
    public void A_line_that_was_cut_in_the_middle_of_a_sign_is_kept() =>
        Assert.StartsWith(
            "Ship",
            Kept(Entry with { At = Call with { Text = "Ship\ud83d…" } })[0].At!.Text,
            StringComparison.Ordinal
        );
}
