using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>Provides source-generated JSON metadata for the model, because Native AOT cannot create it at run time.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(SpofDocument))]
[JsonSerializable(typeof(BaselineDocument))]
[JsonSerializable(typeof(CodeModel))]
[JsonSerializable(typeof(ProjectFactSummary))]
[JsonSerializable(typeof(ProjectDependencies))]
[JsonSerializable(typeof(ProjectProcessLocalUses))]
[JsonSerializable(typeof(ProjectRuleResult))]
[JsonSerializable(typeof(ProgramAnalysisResult))]
[JsonSerializable(typeof(EncryptedSources))]
[JsonSerializable(typeof(CallClassification))]
[JsonSerializable(typeof(FragmentHeader))]
[JsonSerializable(typeof(FragmentBody))]
internal sealed partial class SpofJsonTypes : JsonSerializerContext
{
    /// <summary>The converters that write each enum by name.</summary>
    public static IReadOnlyList<JsonConverter> EnumConverters { get; } =
    [
        CreateEnumConverter<AccessModes>(),
        CreateEnumConverter<AcceptanceState>(),
        CreateEnumConverter<AddressOrigin>(),
        CreateEnumConverter<AssessmentBasis>(),
        CreateEnumConverter<AnalysisSection>(),
        CreateEnumConverter<PremiseBasis>(),
        CreateEnumConverter<ClientCallers>(),
        CreateEnumConverter<CheckKind>(),
        CreateEnumConverter<ComponentKind>(),
        CreateEnumConverter<ComponentUsage>(),
        CreateEnumConverter<FailureDomainKind>(),
        CreateEnumConverter<FailureModeStatus>(),
        CreateEnumConverter<ScaleOutBlockerKind>(),
        CreateEnumConverter<LossKind>(),
        CreateEnumConverter<LossScope>(),
        CreateEnumConverter<EntryKind>(),
        CreateEnumConverter<EntryPointKind>(),
        CreateEnumConverter<EvidenceLayer>(),
        CreateEnumConverter<ExposureKind>(),
        CreateEnumConverter<FailoverKind>(),
        CreateEnumConverter<DefectKind>(),
        CreateEnumConverter<ExtraEndpoints>(),
        CreateEnumConverter<FailureClass>(),
        CreateEnumConverter<FallbackKind>(),
        CreateEnumConverter<FigureGrade>(),
        CreateEnumConverter<FindingLevel>(),
        CreateEnumConverter<FixKind>(),
        CreateEnumConverter<GapKind>(),
        CreateEnumConverter<GapSubject>(),
        CreateEnumConverter<CommonFailureCause>(),
        CreateEnumConverter<LoadSource>(),
        CreateEnumConverter<LoadOutcome>(),
        CreateEnumConverter<OperationMode>(),
        CreateEnumConverter<PlatformMechanism>(),
        CreateEnumConverter<SharedNameKind>(),
        CreateEnumConverter<UsagePhases>(),
        CreateEnumConverter<ProjectKind>(),
        CreateEnumConverter<RelocationPolicy>(),
        CreateEnumConverter<ReplicationStyle>(),
        CreateEnumConverter<SelfHealingPolicy>(),
        CreateEnumConverter<SharedResourceKind>(),
        CreateEnumConverter<DependencyStrength>(),
        CreateEnumConverter<TargetKind>(),
        CreateEnumConverter<TargetRole>(),
        CreateEnumConverter<UpdateStyle>(),
        CreateEnumConverter<OutageCertainty>(),
        CreateEnumConverter<PremiseKind>(),
        CreateEnumConverter<WeaknessKind>(),
        CreateEnumConverter<RecoveryTrigger>(),
        CreateEnumConverter<RuleSubject>(),
        CreateEnumConverter<RequiredUse>(),
        CreateEnumConverter<ClientCallers>(),
    ];

    private static JsonStringEnumConverter<T> CreateEnumConverter<T>()
        where T : struct, Enum => new(JsonNamingPolicy.CamelCase, allowIntegerValues: false);
}

internal static class JsonOptionsExtensions
{
    /// <summary>Returns the strongly typed serialization metadata for a type.</summary>
    public static JsonTypeInfo<T> GetJsonTypeInfo<T>(this JsonSerializerOptions options) =>
        (JsonTypeInfo<T>)options.GetTypeInfo(typeof(T));
}
