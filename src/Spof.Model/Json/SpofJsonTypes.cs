using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>Provides source-generated JSON metadata for the model, because Native AOT cannot create it at run time.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(SpofDocument))]
[JsonSerializable(typeof(BaselineDocument))]
[JsonSerializable(typeof(CodeModel))]
[JsonSerializable(typeof(ProgramWork))]
[JsonSerializable(typeof(FragmentHead))]
[JsonSerializable(typeof(FragmentBody))]
internal sealed partial class SpofJsonTypes : JsonSerializerContext
{
    /// <summary>The converters that write each enum by name.</summary>
    public static IReadOnlyList<JsonConverter> EnumerationNames { get; } =
    [
        Names<Access>(),
        Names<AcceptanceState>(),
        Names<AddressOrigin>(),
        Names<AnswerBasis>(),
        Names<AnswerPart>(),
        Names<Certainty>(),
        Names<ComponentKind>(),
        Names<ComponentUsage>(),
        Names<Confidence>(),
        Names<DomainKind>(),
        Names<EntryKind>(),
        Names<EntryPointKind>(),
        Names<EvidenceLayer>(),
        Names<ExposureKind>(),
        Names<FailoverKind>(),
        Names<FailureClass>(),
        Names<FallbackKind>(),
        Names<FigureGrade>(),
        Names<FindingLevel>(),
        Names<FixKind>(),
        Names<GapKind>(),
        Names<GapSubject>(),
        Names<JointCause>(),
        Names<LoadSource>(),
        Names<LoadVerdict>(),
        Names<Mode>(),
        Names<NameKind>(),
        Names<NeedLevel>(),
        Names<Phase>(),
        Names<ProjectKind>(),
        Names<Relocation>(),
        Names<ReplicationStyle>(),
        Names<SelfRepair>(),
        Names<SharedPartKind>(),
        Names<Strength>(),
        Names<TargetKind>(),
        Names<TargetRole>(),
        Names<UpdateStyle>(),
        Names<Verdict>(),
        Names<WeaknessKind>(),
    ];

    private static JsonStringEnumConverter<T> Names<T>()
        where T : struct, Enum => new(JsonNamingPolicy.CamelCase, allowIntegerValues: false);
}

internal static class JsonOptionsExtensions
{
    /// <summary>Returns the strongly typed serialization metadata for a type.</summary>
    public static JsonTypeInfo<T> TypeInfo<T>(this JsonSerializerOptions options) =>
        (JsonTypeInfo<T>)options.GetTypeInfo(typeof(T));
}
