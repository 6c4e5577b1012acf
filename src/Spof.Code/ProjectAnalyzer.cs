using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Caching;
using Spof.Code.Mapping;
using Spof.Text;
using SpofAnalyzers.Code;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Rules;
using SpofAnalyzers.State;

namespace Spof.Code;

/// <summary>
/// Extracts the facts of a compiled project and runs the code rules on them, each once and on demand. This type is thread-safe.
/// </summary>
/// <param name="project">The project.</param>
/// <param name="scanOptions">The options of the scan.</param>
/// <param name="consumers">The compilations that can call the project, if it is a library.</param>
internal sealed class ProjectAnalyzer(ProjectAnalysisState project, CodeReaderOptions scanOptions, Compilation[] consumers)
{
    private readonly CSharpCompilation _compilation = project.Compilation!;
    private readonly Lock _factsLock = new();
    private readonly Lock _rulesLock = new();
    private CompilationFacts? _facts;
    private RuleRun? _ruleRun;

    /// <summary>The cached searches of the extraction, which are kept until the rules have used them.</summary>
    private FactContext? _context;

    public FactOptions Options => LazyInitializer.EnsureInitialized(ref field, ReadFactOptions);

    /// <summary>A hash of everything that the analysis reads.</summary>
    public string Fingerprint =>
        field ??= Fingerprints.HashTexts([
            HashSettings(),
            .. consumers.Prepend(_compilation).Select(Fingerprints.HashCompilation),
        ]);

    /// <summary>Returns the same inputs with compilations compared by identity, because facts refer to their syntax trees.</summary>
    public object?[] GetInputs() => [HashSettings(), _compilation, .. consumers];

    /// <summary>Returns the facts that the call graph requires.</summary>
    public CompilationFacts GetFacts(CancellationToken cancellationToken)
    {
        lock (_factsLock)
        {
            if (_facts is null)
            {
                _context = CreateContext();
                _facts = FactExtractor.Extract(_context, project.Sources.HandwrittenTrees, cancellationToken);
            }

            return _facts;
        }
    }

    /// <summary>Returns the in-memory state, and the findings of all rules.</summary>
    public ProjectRuleResult GetRuleResult(CancellationToken cancellationToken) => GetRuleRun(cancellationToken).Result;

    /// <summary>Returns the findings in the form that code fixes need, including those that depend on the deployment.</summary>
    public ImmutableArray<RuleFinding> GetRuleFindings(CancellationToken cancellationToken) =>
        GetRuleRun(cancellationToken).Findings;

    /// <summary>Runs only the rules that need no facts, on one file.</summary>
    public ProjectRuleResult AnalyzeFile(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var context = CreateContext();
        var findings = CatalogRuleRunner.AnalyzeFiles(context, [tree], [], cancellationToken);
        return MapFindings(findings, context, cancellationToken).Result;
    }

    private string HashSettings()
    {
        IEnumerable<string>[] settings =
        [
            [project.File.LogicalName, $"{project.File.Kind} {project.IsServerCode} {scanOptions.Environment}"],
            scanOptions.InternalDomains,
            scanOptions.ResilienceMethods,
            project.File.NoWarn,
            project.Sources.HandwrittenTrees.Select(tree => tree.FilePath),
            project.References.ReferencedPackageIds,
            project.References.RequestedMajorVersions.Select(package => $"{package.Id} {package.Major}"),
            project.AnalyzerConfig?.Inputs ?? [],
            project.Catalogs.Texts.Select(file => $"{file.Path}\0{file.Text}"),
            project.Configuration.Texts.Select(file => $"{file.Path}\0{file.Text}"),
        ];
        return Fingerprints.HashTexts(settings.Select(Fingerprints.HashTexts));
    }

    private RuleRun GetRuleRun(CancellationToken cancellationToken)
    {
        var facts = GetFacts(cancellationToken);
        lock (_rulesLock)
        {
            _ruleRun ??= RunRules(facts, _context!, cancellationToken);
            _context = null;
            return _ruleRun;
        }
    }

    private RuleRun RunRules(CompilationFacts extracted, FactContext context, CancellationToken cancellationToken)
    {
        var trees = project.Sources.HandwrittenTrees;
        var facts = extracted with { State = StateFactExtractor.Extract(context, trees, cancellationToken) };
        var configurationPaths = project.Configuration.Texts.Select(t => t.Path);
        var findings = CatalogRuleRunner.AnalyzeCompilation(context, facts, trees, configurationPaths, cancellationToken);
        var (result, reported) = MapFindings(findings, context, cancellationToken);
        return new(result with { State = FactMapper.MapStateHolders(facts, project.File) }, reported);
    }

    private FactContext CreateContext()
    {
        var configuration = ConfigurationView.FromFiles(project.Configuration.Texts, Options.IgnoredEnvironments);
        return new(_compilation, configuration, Options, consumers)
        {
            ReferencedPackageIds = project.References.ReferencedPackageIds,
            RequestedMajorVersions = project.References.RequestedMajorVersions,
            NonGeneratedTrees = project.Sources.HandwrittenTrees.ToHashSet(),
        };
    }

    private FactOptions ReadFactOptions()
    {
        var options = FactOptions.Default with
        {
            Hosts = new HostClassifierOptions(scanOptions.InternalDomains, [], []),
            ResilienceMethods = scanOptions.ResilienceMethods,
            ApplicationKind = FactMapper.GetApplicationKind(project.File.Kind, project.IsServerCode),
        };
        if (project.AnalyzerConfig is { } config)
        {
            var reader = new OptionReader(config.Options, project.Sources.HandwrittenTrees.FirstOrDefault());
            options = FactOptionsReader.Read(reader, project.Catalogs.Catalogs, options);
        }

        // The configuration files of the requested environment are never ignored.
        var ignored = options.IgnoredEnvironments.Where(e =>
            !e.Equals(scanOptions.Environment, StringComparison.OrdinalIgnoreCase)
        );
        return options with { IgnoredEnvironments = [.. ignored] };
    }

    private RuleRun MapFindings(IEnumerable<RuleFinding> findings, FactContext context, CancellationToken cancellationToken)
    {
        var reported = findings.Select(f => f.RelocateInto(_compilation)).OfType<RuleFinding>().ToArray();
        var afterSuppression = reported.Select(f => CompilerSuppressions.Apply(f, _compilation)).ToArray();
        var mapped = afterSuppression
            .OfType<RuleFinding>()
            .Select(f => (Original: f, Finding: MapFinding(f, context, cancellationToken)))
            .OrderBy(f => f.Finding.RuleId, StringComparer.Ordinal)
            .ThenBy(f => f.Finding.Evidence.FirstOrDefault()?.At)
            .ToArray();
        var mapper = new DeploymentDependentFindingMapper(_compilation, cancellationToken);
        var result = new ProjectRuleResult
        {
            SuppressedRuleIds =
            [
                .. reported.Where((f, i) => afterSuppression[i] is null && !f.DependsOnDeployment).Select(f => f.Rule.Id),
            ],
            Findings = [.. mapped.Where(f => !f.Original.DependsOnDeployment).Select(f => f.Finding)],
            DeferredFindings = [.. mapped.Select(f => mapper.ToDeferredFinding(f.Original, f.Finding)).OfType<DeferredFinding>()],
        };
        return new(result, [.. mapped.Select(f => f.Original)]);
    }

    private CodeFinding MapFinding(RuleFinding finding, FactContext context, CancellationToken cancellationToken)
    {
        var acceptance = AcceptanceInCode.FindCovering(
            finding.Rule.Id,
            finding.Location,
            _compilation,
            context.GetSemanticModel,
            cancellationToken
        );
        var codeFinding = FindingMapper.ToCodeFinding(finding, project.File.LogicalName);
        return codeFinding with { Stated = FindingMapper.ToDeclaredAcceptance(acceptance) };
    }

    private sealed record RuleRun(ProjectRuleResult Result, ImmutableArray<RuleFinding> Findings);
}
