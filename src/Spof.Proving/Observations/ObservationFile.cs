using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Proving.Planning;
using Spof.Proving.Running;

namespace Spof.Proving.Observations;

/// <summary>The observed effect of an outage on a route whose dependency the scan could not classify.</summary>
/// <param name="Project">The ID of the program's project.</param>
/// <param name="Route">The route.</param>
/// <param name="Client">The ID of the client in the code.</param>
/// <param name="Dependency">The name of the component that was unavailable.</param>
/// <param name="IsRequired">True if the route failed; false if it called the dependency and worked in every outage.</param>
/// <param name="Fingerprint">The hash of the files on the call paths of the route.</param>
internal sealed record Observation(
    string Project,
    string Route,
    string Client,
    string Dependency,
    bool IsRequired,
    string Fingerprint
);

/// <summary>Reads, creates and formats the content of <c>.spof/observed.json</c>.</summary>
internal static class ObservationFile
{
    public const string FileName = ProofSettings.Folder + "/observed.json";

    /// <exception cref="SettingsException">The text is not a list of observations.</exception>
    public static Observation[] Parse(string text)
    {
        try
        {
            var observations = JsonSerializer.Deserialize(text, ObservationJson.Default.ObservationArray);
            return observations?.Contains(null) == false ? observations : throw new JsonException();
        }
        catch (JsonException error)
        {
            var line = (int)(error.LineNumber ?? 0) + 1;
            throw new SettingsException(
                new(FileName, line),
                "the file is not a list of observations; run 'spof prove' to replace it"
            );
        }
    }

    public static string Format(IEnumerable<Observation> observations)
    {
        var sorted = observations.OrderBy(item => $"{item.Project} {item.Route} {item.Client}", StringComparer.Ordinal);
        return JsonSerializer.Serialize([.. sorted], ObservationJson.Default.ObservationArray) + "\n";
    }

    /// <summary>Returns the observations of a run, and the earlier ones that the run did not repeat and that have not expired.</summary>
    /// <param name="earlier">The content of the file.</param>
    /// <param name="plan">The plan of the run.</param>
    /// <param name="result">The result of the run.</param>
    /// <param name="readFile">Returns the text of a scanned file, or null.</param>
    public static List<Observation> Update(
        Observation[] earlier,
        ProofPlan plan,
        ProofResult result,
        Func<string, string?> readFile
    )
    {
        var observed =
            from program in plan.Programs
            from entry in program.Project.Entries
            from need in entry.Needs
            let dependency = program.DependenciesByClient.GetValueOrDefault(need.Dependency)?.Name
            let claims = result.Claims.Where(c => (c.Program, c.Subject, c.Dependency) == (program.Name, entry.Name, dependency))
            let isRequired = DecideIfRequired([.. claims.Where(claim => claim.Phase is ProofPhase.Refused or ProofPhase.Silent)])
            where ObservationApplier.IsUndecided(need) && isRequired is not null
            select new Observation(
                program.Project.Id,
                entry.Name,
                need.Dependency,
                dependency,
                isRequired.Value,
                ComputeFingerprint(entry, readFile)
            );
        var current = earlier.Where(item => FindEntry(plan.System.Projects, item, readFile) is not null);
        return [.. observed.Concat(current).DistinctBy(item => (item.Project, item.Route, item.Client))];
    }

    /// <summary>Returns the route of an observation; null if it no longer exists or its code has changed.</summary>
    public static ProgramEntry? FindEntry(
        IEnumerable<CodeProject> projects,
        Observation observation,
        Func<string, string?> readFile
    ) =>
        projects
            .Where(project => project.Id == observation.Project)
            .SelectMany(project => project.Entries)
            .FirstOrDefault(entry =>
                entry.Name == observation.Route && ComputeFingerprint(entry, readFile) == observation.Fingerprint
            );

    /// <summary>
    /// One request that fails decides it. Otherwise every request must have been tested, and the user must have
    /// written it, because a default request may return before the call that matters.
    /// </summary>
    private static bool? DecideIfRequired(List<Claim> claims)
    {
        if (claims.Exists(claim => claim is { Verdict: ClaimVerdict.Observed, Outcome.IsSuccess: false }))
        {
            return true;
        }

        return
            claims.Count > 0
            && claims.TrueForAll(claim =>
                claim is { Verdict: ClaimVerdict.Observed, Calls: CallFrequency.Always, RequestAt: not null }
            )
            ? false
            : null;
    }

    private static string ComputeFingerprint(ProgramEntry entry, Func<string, string?> readFile) =>
        SourceFingerprint.Compute(ChangedRoutes.GetFiles(entry).Distinct().Order(StringComparer.Ordinal).Select(readFile));
}

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    WriteIndented = true,
    NewLine = "\n",
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(Observation[]))]
[JsonSerializable(typeof(InstanceRunFile))]
internal sealed partial class ObservationJson : JsonSerializerContext;
