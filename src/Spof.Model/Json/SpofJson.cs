using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>
/// Reads and writes an assessment as <c>spof.json</c>. The output is deterministic: it has no timestamps or machine paths, and
/// lines end with a line feed.
/// </summary>
public static class SpofJson
{
    /// <summary>The schema version. A reader rejects later major versions; minor versions only add members.</summary>
    public const string SchemaVersion = "1.2";

    /// <summary>The serializer options for single-line output.</summary>
    internal static readonly JsonSerializerOptions CompactOptions = CreateCompactOptions();

    internal static readonly JsonSerializerOptions IndentedOptions = CreateIndentedOptions(CompactOptions);

    private static readonly JsonWriterOptions WriterOptions = new()
    {
        Encoder = IndentedOptions.Encoder,
        Indented = IndentedOptions.WriteIndented,
        IndentSize = IndentedOptions.IndentSize,
        NewLine = IndentedOptions.NewLine,
        SkipValidation = true,
    };

    /// <summary>Writes UTF-8 without a byte order mark, ending with a line feed.</summary>
    public static void Write(Stream stream, Assessment assessment, ImmutableArray<Question>? questions = null) =>
        WriteDocument(stream, ToDocument(assessment) with { Questions = questions });

    internal static void WriteDocument<T>(Stream stream, T document)
    {
        // Use an explicit writer. The serializer's own writer buffers the output of custom converters until the end.
        using (var writer = new Utf8JsonWriter(stream, WriterOptions))
        {
            JsonSerializer.Serialize(writer, document, IndentedOptions.GetJsonTypeInfo<T>());
        }

        stream.WriteByte((byte)'\n');
    }

    /// <inheritdoc cref="Read(ReadOnlySpan{byte})"/>
    public static Assessment Read(Stream stream)
    {
        // Buffer the whole stream. Otherwise the serializer searches for the end of each array again after every chunk.
        using var text = new MemoryStream(stream.CanSeek ? (int)Math.Min(stream.Length - stream.Position, Array.MaxLength) : 0);
        stream.CopyTo(text);
        return Read(text.GetBuffer().AsSpan(0, (int)text.Length));
    }

    /// <summary>Reads the UTF-8 text that <see cref="Write"/> wrote in this or an earlier release.</summary>
    /// <exception cref="JsonException">The text is not valid JSON, lacks a member, or has a later major version.</exception>
    public static Assessment Read(ReadOnlySpan<byte> text)
    {
        var version = StoredFormat.FindVersion(text, "schemaVersion"u8);
        var current = version is null ? text : StoredFormat.Result.Migrate(text, version);
        var document = JsonSerializer.Deserialize(current, IndentedOptions.GetJsonTypeInfo<SpofDocument>())
            ?? throw new JsonException("The document is empty.");
        return JsonValidation.CheckReferences(FromDocument(document, [.. document.Projects.Select(CallPathTable.Unpack)]));
    }

    private static JsonSerializerOptions CreateCompactOptions()
    {
        var compact = new JsonSerializerOptions
        {
            PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            IgnoreReadOnlyProperties = true,
            RespectNullableAnnotations = true,
            Encoder = ReadableJsonEncoder.Instance,
            Converters = { new ImmutableArrayConverter(), new FiniteNumberConverter() },
            TypeInfoResolver = SpofJsonTypes.Default.WithAddedModifier(JsonValidation.AddChecks),
        };
        foreach (var enumConverter in SpofJsonTypes.EnumConverters)
        {
            compact.Converters.Add(enumConverter);
        }

        compact.MakeReadOnly();
        return compact;
    }

    private static JsonSerializerOptions CreateIndentedOptions(JsonSerializerOptions compact)
    {
        return new JsonSerializerOptions(compact)
        {
            WriteIndented = true,
            IndentSize = 1,
            NewLine = "\n",
            Converters =
            {
                new OneLineConverter<Premise>(compact),
                new OneLineConverter<RuleTraits>(compact),
                new OneLineConverter<ProgramDocument>(compact),
                new OneLineConverter<AvailabilityShare>(compact),
                new OneLineConverter<CallHop>(compact),
                new OneLineConverter<Count>(compact),
                new OneLineConverter<CutSet>(compact),
                new OneLineConverter<CutSetCount>(compact),
                new OneLineConverter<DomainShare>(compact),
                new OneLineConverter<EndpointAddress>(compact),
                new OneLineConverter<Evidence>(compact),
                new OneLineConverter<Failover>(compact),
                new OneLineConverter<FailureModeRow>(compact),
                new OneLineConverter<Gap>(compact),
                new OneLineConverter<InputFile>(compact),
                new OneLineConverter<CommonCauseFailure>(compact),
                new OneLineConverter<BaselineAddress>(compact),
                new OneLineConverter<ProjectPackages>(compact),
                new OneLineConverter<BaselineComponent>(compact),
                new OneLineConverter<BaselineEntryPoint>(compact),
                new OneLineConverter<BaselineFinding>(compact),
                new OneLineConverter<BaselineTarget>(compact),
                new OneLineConverter<TimeoutInversion>(compact),
                new OneLineConverter<SkippedAnalysis>(compact),
                new OneLineConverter<Overload>(compact),
                new OneLineConverter<SettingRemark>(compact),
                new OneLineConverter<RequiredObject>(compact),
                new OneLineConverter<SourceRepository>(compact),
                new OneLineConverter<SurvivorLoad>(compact),
                new OneLineConverter<UnknownFact>(compact),
            },
        };
    }

    private static SpofDocument ToDocument(Assessment assessment)
    {
        var system = assessment.System;
        var resultsByTarget = assessment.Targets.ToDictionary(t => t.TargetId, StringComparer.Ordinal);
        return new SpofDocument
        {
            SchemaVersion = SchemaVersion,
            Tool = new ToolDocument("spof", GetToolVersion()),
            System = system.Name,
            Environment = system.Environment,
            Repositories = system.Repositories.IsEmpty ? null : system.Repositories,
            Inputs = system.Inputs,
            Gaps = system.Gaps,
            Remarks = system.Remarks,
            Variants = system.Variants,
            ProductionCandidates = system.ProductionCandidates,
            Assumptions = system.Assumptions,
            Projects = [.. system.Projects.Select(CallPathTable.Pack)],
            CodeFindings = system.CodeFindings,
            Targets =
            [
                .. system.Targets.Select(target =>
                    ToTargetDocument(target, resultsByTarget.GetValueOrDefault(target.Id), system.Projects)
                ),
            ],
            Findings = assessment.Findings,
            FailureModes = assessment.FailureModes,
            Coverage = CreateCoverageDocument(assessment),
        };
    }

    private static TargetDocument ToTargetDocument(
        DeploymentTarget target,
        TargetAssessment? result,
        ImmutableArray<CodeProject> projects
    ) =>
        new()
        {
            Id = target.Id,
            Name = target.Name,
            Kind = target.Kind,
            Platform = target.Platform,
            Role = target.Role,
            Variant = target.Variant,
            UnreadProductionFormat = target.UnreadProductionFormat,
            IsUnpublished = target.IsUnpublished,
            Components = target.Components,
            Dependencies = target.Dependencies,
            Domains = target.Domains,
            EntryPoints = target.EntryPoints,
            Unlinked = target.Unlinked,
            Unknowns = target.Unknowns,
            Unreached = target.Unreached,
            Programs = [.. target.Programs.Select(program => ProgramDocument.Create(program, projects))],
            Coverage = target.Coverage,
            Assessment = result?.EntryPoints,
            UnresolvedCalls = OmitIfEmpty(result?.UnresolvedCalls),
            Capacity = result?.Capacity,
            Requests = result?.Requests,
            CommonCauseFailures = result?.CommonCauseFailures,
            Advice = result?.Advice,
            Availability = result?.Availability,
            HigherOrders = OmitIfEmpty(result?.HigherOrders),
            SkippedAnalyses = OmitIfEmpty(result?.SkippedAnalyses),
        };

    private static ImmutableArray<T>? OmitIfEmpty<T>(ImmutableArray<T>? items) => items is { IsEmpty: false } ? items : null;

    private static Assessment FromDocument(SpofDocument document, ImmutableArray<CodeProject> projects) =>
        new()
        {
            System = new SystemModel
            {
                Name = document.System,
                Environment = document.Environment,
                Repositories = document.Repositories ?? [],
                Inputs = document.Inputs,
                Gaps = document.Gaps,
                Remarks = document.Remarks,
                Variants = document.Variants,
                ProductionCandidates = document.ProductionCandidates,
                Assumptions = document.Assumptions,
                Projects = projects,
                CodeFindings = document.CodeFindings,
                Targets = [.. document.Targets.Select(target => ToDeploymentTarget(target, projects))],
            },
            Targets = [.. document.Targets.Where(target => target.Assessment is not null).Select(ToTargetAssessment)],
            Findings = document.Findings,
            FailureModes = document.FailureModes ?? FailureModeAnalysis.Empty,
            MinimumCoverage = document.Coverage.Minimum,
        };

    private static DeploymentTarget ToDeploymentTarget(TargetDocument target, ImmutableArray<CodeProject> projects) =>
        new()
        {
            Id = target.Id,
            Name = target.Name,
            Kind = target.Kind,
            Platform = target.Platform,
            Role = target.Role,
            Variant = target.Variant,
            UnreadProductionFormat = target.UnreadProductionFormat,
            IsUnpublished = target.IsUnpublished,
            Components = target.Components,
            Dependencies = target.Dependencies,
            Domains = target.Domains,
            EntryPoints = target.EntryPoints,
            Unlinked = target.Unlinked,
            Unknowns = target.Unknowns,
            Unreached = target.Unreached,
            Programs = [.. target.Programs.Select(program => program.ToProgram(projects))],
            Coverage = target.Coverage,
        };

    private static TargetAssessment ToTargetAssessment(TargetDocument target) =>
        new()
        {
            TargetId = target.Id,
            EntryPoints = target.Assessment ?? [],
            UnresolvedCalls = target.UnresolvedCalls ?? [],
            Capacity = target.Capacity,
            Requests = target.Requests ?? [],
            HigherOrders = target.HigherOrders ?? [],
            CommonCauseFailures = target.CommonCauseFailures ?? [],
            Advice = target.Advice ?? [],
            Availability = target.Availability,
            SkippedAnalyses = target.SkippedAnalyses ?? [],
        };

    private static CoverageDocument CreateCoverageDocument(Assessment assessment)
    {
        var coverage = assessment.System.Coverage;
        return new(
            coverage.EndpointsResolved,
            coverage.Endpoints,
            coverage.ValuesKnown,
            coverage.Values,
            coverage.InputsNotRead,
            coverage.Share,
            assessment.MinimumCoverage,
            assessment.Basis
        );
    }

    private static string GetToolVersion() =>
        typeof(SpofJson).Assembly.GetName().Version is { } version ? version.ToString(3) : "0.0.0";
}
