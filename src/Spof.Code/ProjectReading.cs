using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Mapping;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Rules;

namespace Spof.Code;

/// <summary>What is known of one project on its way from file to model.</summary>
internal sealed class ProjectReading(ProjectFile file)
{
    public ProjectFile File { get; } = file;

    public ResolvedReferences References { get; set; } = new();

    public ProjectSources Sources { get; set; } = new([], [], []);

    public ProjectConfiguration Configuration { get; set; } = new([], [], []);

    public ProjectAnalyzerConfig? AnalyzerConfig { get; set; }

    public ProjectCatalogues Catalogues { get; set; } = ProjectCatalogues.None;

    /// <summary>The library models that apply to the project. They include those of its catalogs after its facts are extracted.</summary>
    public LibraryModels Models { get; private set; } = LibraryModels.BuiltIn;

    public CSharpCompilation? Compilation { get; set; }

    public CompilationFacts Facts { get; set; } = new();

    public ImmutableArray<CodeDependency> Dependencies { get; private set; } = [];

    public ImmutableArray<StateHolder> State { get; private set; } = [];

    /// <summary>What starts work in it, and what each needs.</summary>
    public ProgramWork Work { get; set; } = ProgramWork.None;

    public ImmutableArray<CodeFinding> Findings { get; private set; } = [];

    public ImmutableArray<OpenFinding> OpenFindings { get; private set; } = [];

    /// <summary>Rule ids of findings that the code suppresses or a configuration switches off, one for each.</summary>
    public ImmutableArray<string> Suppressed { get; private set; } = [];

    /// <summary>The domains that the project lists in <c>spof.internal_domains</c>.</summary>
    public IReadOnlyList<string> InternalDomains { get; private set; } = [];

    /// <summary>True when a web or worker project is this project or references it.</summary>
    public bool RunsInServer { get; set; }

    /// <summary>Tests depend on nothing that a system in production would miss, and the rules about an app host need its library.</summary>
    public bool HasFacts =>
        File.Kind != ProjectKind.Test
        && (
            File.Kind != ProjectKind.AppHost
            || References.References.Any(r => Path.GetFileName(r.Display) == "Aspire.Hosting.dll")
        );

    /// <summary>Calls that may name an endpoint and could neither be bound to a symbol nor told by their name.</summary>
    public int UnknownCalls => Facts.Candidates - Facts.Bound - Facts.MatchedByName;

    /// <summary>Returns what could not be read. An AppHost is evaluated without its packages.</summary>
    public IEnumerable<Gap> GetGaps(ScanRoot root) =>
        [
            .. File.Gaps,
            .. File.Kind == ProjectKind.AppHost ? [] : References.Gaps.Concat(GetPackageGaps(root)),
            .. Sources.Gaps,
            .. Configuration.Gaps,
            .. AnalyzerConfig?.Gaps ?? [],
            .. Catalogues.Gaps,
            .. Work.Gaps,
        ];

    /// <summary>Reports the missing packages that can make a remote call.</summary>
    private IEnumerable<Gap> GetPackageGaps(ScanRoot root)
    {
        var packages = string.Join(", ", References.PackagesMissing.Where(id => !Models.IsLocalPackage(id)));
        if (packages.Length > 0)
        {
            yield return new(
                root.At(File.Path),
                $"Packages not found, so calls into them can only be matched by name: {packages}."
            )
            {
                Subject = GapSubject.Packages,
            };
        }
    }

    public void Compile(IEnumerable<CSharpCompilation> referenced) =>
        Compilation = CSharpCompilation.Create(
            File.AssemblyName,
            Sources.All,
            References.References.Concat(referenced.Select(r => r.ToMetadataReference())),
            new CSharpCompilationOptions(
                File.OutputKind,
                allowUnsafe: File.AllowsUnsafe,
                specificDiagnosticOptions: File.NoWarn.Select(id => KeyValuePair.Create(id, ReportDiagnostic.Suppress)),
                concurrentBuild: false,
                nullableContextOptions: File.IsNullable ? NullableContextOptions.Enable : NullableContextOptions.Disable
            ).WithSyntaxTreeOptionsProvider(AnalyzerConfig?.Severities)
        );

    /// <param name="defaults">Settings that hold where the project's own files say nothing.</param>
    /// <param name="environment">The environment asked for, whose files are evidence whatever else is said.</param>
    /// <param name="users">Projects that run this one, where it is a library, with all that runs together with them.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public void Extract(
        FactOptions defaults,
        string? environment,
        IEnumerable<ProjectReading> users,
        CancellationToken cancellationToken
    )
    {
        if (!HasFacts || Compilation is null)
        {
            return;
        }

        var options = OptionsOf(defaults with { ApplicationKind = FactMap.ApplicationKindOf(File.Kind, RunsInServer) });
        InternalDomains = options.Hosts.OwnDomains;
        Models = options.Models;
        var ignored = options
            .IgnoredEnvironments.Where(e => !e.Equals(environment, StringComparison.OrdinalIgnoreCase))
            .ToArray();
        var context = new FactContext(
            Compilation,
            ConfigurationView.FromFiles(Configuration.Texts, ignored),
            options with
            {
                IgnoredEnvironments = ignored,
            },
            [.. users.Select(u => u.Compilation).OfType<CSharpCompilation>()]
        )
        {
            PackagesReferenced = References.PackagesReferenced,
            MajorsAskedFor = References.MajorsAskedFor,
            WrittenTrees = Sources.Written.ToHashSet(),
        };
        Facts = FactExtractor.Extract(context, Sources.Written, cancellationToken);
        State = FactMap.StateOf(Facts, File);
        var judged = CatalogueJudge
            .JudgeCompilation(context, Facts, Sources.Written, Configuration.Texts.Select(t => t.Path), cancellationToken)
            .Select(f => f.In(Compilation))
            .OfType<RuleFinding>()
            .ToArray();
        var shown = judged.Select(f => Suppressions.Apply(f, Compilation)).ToArray();
        Suppressed = [.. judged.Where((f, i) => shown[i] is null && !f.IsOpen).Select(f => f.Rule.Id)];
        var mapped = shown
            .OfType<RuleFinding>()
            .Select(f =>
                (
                    Said: f,
                    Finding: FindingMap.ToCodeFinding(f, File.LogicalName) with
                    {
                        Stated = FindingMap.StatedOf(
                            AcceptanceInCode.AcceptanceAt(f.Rule.Id, f.Location, Compilation, context.Model, cancellationToken)
                        ),
                    }
                )
            )
            .OrderBy(f => f.Finding.RuleId, StringComparer.Ordinal)
            .ThenBy(f => f.Finding.Evidence.FirstOrDefault()?.At)
            .ToArray();
        var open = new OpenFindingMap(Compilation, cancellationToken);
        Findings = [.. mapped.Where(f => !f.Said.IsOpen).Select(f => f.Finding)];
        OpenFindings = [.. mapped.Select(f => open.ToOpenFinding(f.Said, f.Finding)).OfType<OpenFinding>()];
    }

    private FactOptions OptionsOf(FactOptions defaults) =>
        AnalyzerConfig is null
            ? defaults
            : FactOptionsReader.Read(
                new OptionReader(AnalyzerConfig.Options, Sources.Written.FirstOrDefault()),
                Catalogues.Catalogues,
                defaults
            );

    /// <summary>Once it is known what the other projects use.</summary>
    public void Map() => Dependencies = FactMap.DependenciesOf(Facts, File);

    /// <summary>
    /// Once its entries are known: a library registers what any of its programs may need, and a client that no work of this one leads to is no
    /// finding of this one.
    /// </summary>
    public void LeaveOutIdleClients()
    {
        if (Work.Entries.All(e => e.Kind == EntryKind.Startup) || Work.Entries.Any(e => !e.Unknowns.IsEmpty))
        {
            return;
        }

        var needed = Work.Entries.SelectMany(e => e.Needs).Select(n => n.Dependency).ToHashSet();
        var idle = Facts
            .Clients.Where(c => c.Registration is not null && !Dependencies.Any(d => d.Name == c.Name && needed.Contains(d.Id)))
            .Select(c => c.Name)
            .ToHashSet();
        Findings = Findings.RemoveAll(f => f.Properties.TryGetValue("clientName", out var client) && idle.Contains(client));
    }
}
