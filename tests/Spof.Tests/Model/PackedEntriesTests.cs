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
        PremiseBasis.Guessed
    );
    private static readonly Evidence Call = new(
        EvidenceLayer.Config,
        new("src/Sizes.cs", 7, 200) { InPackage = new("Contoso.Sizes", "Contoso.Sizes/Setup", 12, 3) },
        "await store.ReadAsync();",
        PremiseBasis.Confirmed
    );

    private static readonly ProgramEntryDependency Need = new(
        "code:Shop/Sizes",
        DependencyStrength.Unknown,
        AccessModes.Write,
        "a setting decides",
        [Mapping, Call]
    )
    {
        When = new("Sizes:Store", ["sql", ""], IsOneOf: true)
        {
            IsEnvironmentVariable = true,
            And = new("Sizes:Cached", ["true"], IsOneOf: false),
        },
        Route = "GET /sizes",
        IsOfIntegration = true,
        IsFireAndForget = true,
        IsForwarded = true,
        IsLibraryUse = true,
        IsAlternative = true,
        EndsProcess = true,
        TakesLock = true,
        FailsOnTimeout = true,
        IsFallback = true,
    };

    private static readonly ProgramEntry Entry = new(
        EntryKind.Job,
        "job Sizes",
        [Need],
        Mapping,
        [new("needs", "it was not found", Call.At) { Client = "SizeClient", IsInMissingPackage = true }]
    )
    {
        When = [new("Sizes:Enabled", ["true"], IsOneOf: true)],
        IsRepeated = true,
        WritesAt = Call.At,
    };

    private static ImmutableArray<ProgramEntry> RoundTrip(params ImmutableArray<ProgramEntry> entries) =>
        CodeModelJson
            .Read<ProgramAnalysisResult>(new MemoryStream(CodeModelJson.ToBytes(new ProgramAnalysisResult { Entries = entries })))
            .Entries;

    private static string ToJson(ImmutableArray<ProgramEntry> entries) =>
        JsonSerializer.Serialize(
            new ProgramAnalysisResult { Entries = entries },
            SpofJson.CompactOptions.GetJsonTypeInfo<ProgramAnalysisResult>()
        );

    [Fact]
    public void Cached_entries_serialize_to_the_same_JSON_as_the_originals()
    {
        ImmutableArray<ProgramEntry> entries =
        [
            Entry,
            new(
                EntryKind.Route,
                "GET /",
                [new("code:Shop/Sizes", DependencyStrength.Hard, AccessModes.Both, null, [Call]), Need],
                null,
                [new("needs", "too much")]
            ),
            Entry,
        ];

        Assert.Equal(ToJson(entries), ToJson(RoundTrip(entries)));
    }

    /// <summary>Otherwise, the cache could lose a new member without failing the previous test.</summary>
    [Fact]
    public void The_example_sets_every_serialized_member()
    {
        foreach (var part in new object[] { Entry, Need, Need.When!, Entry.Unknowns[0], Call, Call.At })
        {
            var written = part.GetType()
                .GetProperties()
                // Only a JSON result sets Via. The cache stores whole call paths.
                .Where(p => p.Name != nameof(ProgramEntryDependency.Via))
                .Where(p => p.CanWrite && p.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition != JsonIgnoreCondition.Always);
            Assert.All(written, p =>
                Assert.False(
                    Equals(p.PropertyType.IsValueType ? Activator.CreateInstance(p.PropertyType) : null, p.GetValue(part))
                )
            );
        }
    }

    [Fact]
    public void A_hop_shared_by_many_chains_is_stored_once()
    {
        var kept = RoundTrip(Entry, Entry with { Name = "job Colours" });

        Assert.Same(kept[0].At, kept[1].Needs[0].Chain[0]);
    }

    [Fact]
    public void A_line_truncated_inside_a_surrogate_pair_is_stored() =>
        Assert.StartsWith(
            "Ship",
            RoundTrip(Entry with { At = Call with { Text = "Ship\ud83d…" } })[0].At!.Text,
            StringComparison.Ordinal
        );
}
