using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>
/// Writes an assessment as <c>spof.json</c> and reads it back. The same assessment always gives the same bytes: no clock, no
/// machine path, lines end with a line feed.
/// </summary>
public static class SpofJson
{
    /// <summary>Version of the layout. A reader refuses another major version; a minor version only adds.</summary>
    public const string SchemaVersion = "1.0";

    /// <summary>For one line.</summary>
    internal static readonly JsonSerializerOptions Compact = CreateCompact();

    internal static readonly JsonSerializerOptions Options = CreateIndented(Compact);

    private static readonly JsonWriterOptions WriterOptions = new()
    {
        Encoder = Options.Encoder,
        Indented = Options.WriteIndented,
        IndentSize = Options.IndentSize,
        NewLine = Options.NewLine,
        SkipValidation = true,
    };

    /// <summary>Writes UTF-8 without a byte order mark, ending with a line feed.</summary>
    public static void Write(Stream stream, Assessment assessment) => WriteDocument(stream, ToDocument(assessment));

    internal static void WriteDocument<T>(Stream stream, T document)
    {
        // Through a writer of our own, because that of the serializer keeps whatever our converters write until the end.
        using (var writer = new Utf8JsonWriter(stream, WriterOptions))
        {
            JsonSerializer.Serialize(writer, document, Options.TypeInfo<T>());
        }

        stream.WriteByte((byte)'\n');
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="JsonException">The text is no JSON, lacks a member, or has another major schema version.</exception>
    public static Assessment Read(Stream stream)
    {
        // At once: from a stream the serializer looks for the end of the arrays anew with every part that comes in.
        using var text = new MemoryStream(stream.CanSeek ? (int)Math.Min(stream.Length - stream.Position, Array.MaxLength) : 0);
        stream.CopyTo(text);
        var bytes = text.GetBuffer().AsSpan(0, (int)text.Length);

        // The version is the first member. Checking it first gives a better message than a member that another version lacks.
        var reader = new Utf8JsonReader(bytes, isFinalBlock: false, state: default);
        var startsWithVersion =
            reader.Read()
            && reader.Read()
            && reader.TokenType == JsonTokenType.PropertyName
            && reader.ValueTextEquals("schemaVersion"u8);
        if (startsWithVersion && reader.Read())
        {
            CheckVersion(Encoding.UTF8.GetString(reader.ValueSpan));
        }

        var document = JsonSerializer.Deserialize(bytes, Options.TypeInfo<SpofDocument>())
            ?? throw new JsonException("The document is empty.");
        CheckVersion(document.SchemaVersion);
        return JsonValidation.CheckReferences(FromDocument(document));
    }

    private static void CheckVersion(string version)
    {
        if (version.Split('.')[0] != SchemaVersion.Split('.')[0])
        {
            throw new JsonException(
                $"The document has schema version {version}; this version of the tool reads {SchemaVersion}."
            );
        }
    }

    private static JsonSerializerOptions CreateCompact()
    {
        var compact = new JsonSerializerOptions
        {
            PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            IgnoreReadOnlyProperties = true,
            RespectNullableAnnotations = true,
            Encoder = VisibleJson.Encoder,
            Converters = { new ImmutableArrayConverter(), new FiniteNumberConverter() },
            TypeInfoResolver = SpofJsonTypes.Default.WithAddedModifier(JsonValidation.AddChecks),
        };
        foreach (var names in SpofJsonTypes.EnumerationNames)
        {
            compact.Converters.Add(names);
        }

        compact.MakeReadOnly();
        return compact;
    }

    private static JsonSerializerOptions CreateIndented(JsonSerializerOptions compact)
    {
        return new JsonSerializerOptions(compact)
        {
            WriteIndented = true,
            IndentSize = 1,
            NewLine = "\n",
            Converters =
            {
                new OneLineConverter<Assumption>(compact),
                new OneLineConverter<AvailabilityShare>(compact),
                new OneLineConverter<CallHop>(compact),
                new OneLineConverter<Count>(compact),
                new OneLineConverter<CutSet>(compact),
                new OneLineConverter<CutSetCount>(compact),
                new OneLineConverter<DomainShare>(compact),
                new OneLineConverter<EndpointAddress>(compact),
                new OneLineConverter<Evidence>(compact),
                new OneLineConverter<Failover>(compact),
                new OneLineConverter<Gap>(compact),
                new OneLineConverter<InputFile>(compact),
                new OneLineConverter<JointLoss>(compact),
                new OneLineConverter<KnownAddress>(compact),
                new OneLineConverter<KnownComponent>(compact),
                new OneLineConverter<KnownEntryPoint>(compact),
                new OneLineConverter<KnownFinding>(compact),
                new OneLineConverter<KnownTarget>(compact),
                new OneLineConverter<LateAnswer>(compact),
                new OneLineConverter<LeftOut>(compact),
                new OneLineConverter<Overload>(compact),
                new OneLineConverter<Remark>(compact),
                new OneLineConverter<RequiredObject>(compact),
                new OneLineConverter<SourceRepository>(compact),
                new OneLineConverter<SurvivorLoad>(compact),
                new OneLineConverter<Unknown>(compact),
            },
        };
    }

    private static SpofDocument ToDocument(Assessment assessment)
    {
        var system = assessment.System;
        var answers = assessment.Targets.ToDictionary(t => t.TargetId, StringComparer.Ordinal);
        return new SpofDocument
        {
            SchemaVersion = SchemaVersion,
            Tool = new ToolDocument("spof", ToolVersion()),
            System = system.Name,
            Environment = system.Environment,
            Repositories = system.Repositories.IsEmpty ? null : system.Repositories,
            Inputs = system.Inputs,
            Gaps = system.Gaps,
            Remarks = system.Remarks,
            Variants = system.Variants,
            Assumptions = system.Assumptions,
            Projects = system.Projects,
            CodeFindings = system.CodeFindings,
            Targets =
            [
                .. system.Targets.Select(t => new TargetDocument
                {
                    Id = t.Id,
                    Name = t.Name,
                    Kind = t.Kind,
                    Platform = t.Platform,
                    Role = t.Role,
                    Variant = t.Variant,
                    StandsInFor = t.StandsInFor,
                    IsUnpublished = t.IsUnpublished,
                    Components = t.Components,
                    Dependencies = t.Dependencies,
                    Domains = t.Domains,
                    EntryPoints = t.EntryPoints,
                    Unlinked = t.Unlinked,
                    Unknowns = t.Unknowns,
                    Unreached = t.Unreached,
                    Coverage = t.Coverage,
                    Assessment = answers.GetValueOrDefault(t.Id)?.EntryPoints,
                    OpenCalls = answers.GetValueOrDefault(t.Id)?.OpenCalls is { IsEmpty: false } open ? open : null,
                    Capacity = answers.GetValueOrDefault(t.Id)?.Capacity,
                    Requests = answers.GetValueOrDefault(t.Id)?.Requests,
                    JointLosses = answers.GetValueOrDefault(t.Id)?.JointLosses,
                    Advice = answers.GetValueOrDefault(t.Id)?.Advice,
                    Availability = answers.GetValueOrDefault(t.Id)?.Availability,
                    HigherOrders = answers.GetValueOrDefault(t.Id)?.HigherOrders is { IsEmpty: false } sets ? sets : null,
                    LeftOut = answers.GetValueOrDefault(t.Id)?.LeftOut is { IsEmpty: false } missing ? missing : null,
                }),
            ],
            Findings = assessment.Findings,
            Coverage = CoverageOf(assessment),
        };
    }

    private static Assessment FromDocument(SpofDocument document) =>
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
                Assumptions = document.Assumptions,
                Projects = document.Projects,
                CodeFindings = document.CodeFindings,
                Targets =
                [
                    .. document.Targets.Select(t => new DeploymentTarget
                    {
                        Id = t.Id,
                        Name = t.Name,
                        Kind = t.Kind,
                        Platform = t.Platform,
                        Role = t.Role,
                        Variant = t.Variant,
                        StandsInFor = t.StandsInFor,
                        IsUnpublished = t.IsUnpublished,
                        Components = t.Components,
                        Dependencies = t.Dependencies,
                        Domains = t.Domains,
                        EntryPoints = t.EntryPoints,
                        Unlinked = t.Unlinked,
                        Unknowns = t.Unknowns,
                        Unreached = t.Unreached,
                        Coverage = t.Coverage,
                    }),
                ],
            },
            Targets =
            [
                .. from target in document.Targets
                where target.Assessment is not null
                select new TargetAssessment
                {
                    TargetId = target.Id,
                    EntryPoints = target.Assessment ?? [],
                    OpenCalls = target.OpenCalls ?? [],
                    Capacity = target.Capacity,
                    Requests = target.Requests ?? [],
                    HigherOrders = target.HigherOrders ?? [],
                    JointLosses = target.JointLosses ?? [],
                    Advice = target.Advice ?? [],
                    Availability = target.Availability,
                    LeftOut = target.LeftOut ?? [],
                },
            ],
            Findings = document.Findings,
            LeastCoverage = document.Coverage.Least,
        };

    private static CoverageDocument CoverageOf(Assessment assessment)
    {
        var sum = assessment.System.Coverage;
        return new(
            sum.EndpointsResolved,
            sum.Endpoints,
            sum.ValuesKnown,
            sum.Values,
            sum.InputsNotRead,
            sum.Share,
            assessment.LeastCoverage,
            assessment.Basis
        );
    }

    private static string ToolVersion() =>
        typeof(SpofJson).Assembly.GetName().Version is { } version ? version.ToString(3) : "0.0.0";
}
