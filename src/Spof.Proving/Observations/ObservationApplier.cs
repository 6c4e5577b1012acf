namespace Spof.Proving.Observations;

/// <summary>Lets observations decide the dependencies that the code analysis left unknown. It changes no other dependency.</summary>
internal static class ObservationApplier
{
    private static readonly SourcePosition FilePosition = new(ObservationFile.FileName, 1);

    /// <summary>Applies <c>.spof/observed.json</c>, if it exists. An invalid file changes nothing.</summary>
    /// <param name="code">The result of the code analysis.</param>
    /// <param name="readFile">Returns the text of a scanned file, or null.</param>
    /// <returns>The changed model, and remarks about an invalid file and about expired observations.</returns>
    public static (CodeModel Code, List<SettingRemark> Remarks) Apply(CodeModel code, Func<string, string?> readFile)
    {
        try
        {
            return readFile(ObservationFile.FileName) is { } text
                ? Apply(code, ObservationFile.Parse(text), readFile)
                : (code, []);
        }
        catch (SettingsException error)
        {
            return (code, [new(error.At, error.Problem)]);
        }
    }

    /// <summary>Returns false for a call under a condition too, because the local settings differ from those in production.</summary>
    public static bool IsUndecided(ProgramEntryDependency need) => need is { Level: DependencyStrength.Unknown, When: null };

    private static (CodeModel, List<SettingRemark>) Apply(
        CodeModel code,
        Observation[] observations,
        Func<string, string?> readFile
    )
    {
        var entries = observations
            .Select(item => (Observation: item, Entry: ObservationFile.FindEntry(code.Projects, item, readFile)))
            .ToList();
        var applied = entries
            .Where(item => item.Entry?.Needs.Any(need => CanDecide(need, item.Observation)) == true)
            .Select(item => item.Observation)
            .ToList();
        var remarks = new List<SettingRemark>();
        if (entries.Count(item => item.Entry is null) is > 0 and var expired)
        {
            remarks.Add(
                new(
                    FilePosition,
                    $"{Phrases.FormatCount(expired, "observation has", "observations have")} expired because the code changed",
                    IsError: false
                )
            );
        }

        var changed = code with
        {
            Projects = [.. code.Projects.Select(project => ApplyToProject(project, applied))],
            Assumptions =
            [
                .. code.Assumptions,
                .. applied.Select(item => new Premise(PremiseKind.Dependency, Describe(item) + ".", PremiseBasis.Confirmed)),
            ],
        };
        return (changed, remarks);
    }

    private static bool CanDecide(ProgramEntryDependency need, Observation observation) =>
        IsUndecided(need) && need.Dependency == observation.Client;

    private static string Describe(Observation observation) =>
        $"Observed by spof prove: {observation.Route} {(observation.IsRequired ? "fails" : "works")} without {observation.Dependency}";

    private static CodeProject ApplyToProject(CodeProject project, List<Observation> observations)
    {
        // A route depends on a client at most as strongly as its program does.
        var clients = project.Dependencies.Select(client =>
            client.Strength == DependencyStrength.Unknown
            && observations.Exists(item => item.IsRequired && item.Client == client.Id)
                ? client with
                {
                    Strength = DependencyStrength.Hard,
                }
                : client
        );
        var entries = project.Entries.Select(entry =>
        {
            var own = observations.FindAll(item => item.Project == project.Id && item.Route == entry.Name);
            return entry with { Needs = [.. entry.Needs.Select(need => ApplyToNeed(need, own))] };
        });
        return project with { Dependencies = [.. clients], Entries = [.. entries] };
    }

    private static ProgramEntryDependency ApplyToNeed(ProgramEntryDependency need, List<Observation> observations)
    {
        if (observations.Find(item => CanDecide(need, item)) is not { } observation)
        {
            return need;
        }

        var marked = need with { Chain = need.Chain.Add(new(EvidenceLayer.Code, FilePosition, Describe(observation))) };
        return observation.IsRequired
            ? marked with
            {
                Level = DependencyStrength.Hard,
                Reason = null,
            }
            : marked with
            {
                Level = DependencyStrength.Soft,
                Reason = "spof prove observed that it works without it",
            };
    }
}
