using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Caching;
using Spof.Code.Facts;
using Spof.Code.Mapping;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Rules;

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

    public FactOptions Options => LazyInitializer.EnsureInitialized(ref field, () => ReadFactOptions(project, scanOptions, []));

    /// <summary>A hash of everything that the analysis reads.</summary>
    public string Fingerprint =>
        field ??= Fingerprints.HashTexts([
            HashAllSettings(),
            .. consumers.Prepend(_compilation).Select(Fingerprints.HashCompilation),
        ]);

    /// <summary>Returns the same inputs with compilations compared by identity, because facts refer to their syntax trees.</summary>
    public object?[] GetInputs() => [HashAllSettings(), _compilation, .. consumers];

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

    /// <summary>Returns examples of the code that may rely on being the only process.</summary>
    public ProjectProcessLocalUses FindProcessLocalUses(CancellationToken cancellationToken) =>
        new(new ProcessLocalUses(_context ?? CreateContext(), project.Sources.HandwrittenTrees, cancellationToken).Find());

    /// <summary>Returns the in-memory state, and the findings of all rules.</summary>
    public ProjectRuleResult GetRuleResult(CancellationToken cancellationToken) => GetRuleRun(cancellationToken).Result;

    /// <summary>Returns the findings in the form that code fixes need, including those that depend on the deployment.</summary>
    public ImmutableArray<RuleFinding> GetRuleFindings(CancellationToken cancellationToken) =>
        GetRuleRun(cancellationToken).Findings;

    /// <summary>Runs the rules on one file.</summary>
    /// <param name="tree">The file.</param>
    /// <param name="hadFactFindings">True if a <see cref="FactRule"/> reported an earlier version of the file.</param>
    /// <param name="cancellationToken">Cancels the analysis.</param>
    public ProjectRuleResult AnalyzeFile(SyntaxTree tree, bool hadFactFindings, CancellationToken cancellationToken)
    {
        var context = CreateContext();
        var programContext = project.Application?.CreateContext() ?? context;
        var findings = CatalogRuleRunner.AnalyzeFiles(programContext, [tree], [], cancellationToken);

        // Only the facts of the whole project give the findings of a scan. Most files do not need them.
        if (hadFactFindings || CatalogRuleRunner.AnalyzeFactsOfFile(programContext, tree, cancellationToken).Any())
        {
            var facts = GetFacts(cancellationToken) with
            {
                State = StateFactExtractor.Extract(context, [tree], cancellationToken),
            };
            findings = findings.Concat(
                CatalogRuleRunner.AnalyzeFacts(context.WithConfiguration(programContext.Configuration), facts, cancellationToken)
            );
        }

        return MapFindings(findings, context, cancellationToken).Result;
    }

    /// <summary>Applies the rule about hard-coded hosts to a literal that is known to reach a client.</summary>
    public ProjectRuleResult AnalyzeAddress(SyntaxToken literal, Server server, CancellationToken cancellationToken)
    {
        var context = CreateContext();
        var finding = HardCodedEndpointRule.AnalyzeLiteral(literal, server, context, cancellationToken);
        return MapFindings(finding is null ? [] : [finding], context, cancellationToken).Result;
    }

    private string HashAllSettings() => HashSettings(project, scanOptions) + project.Application?.SettingsHash;

    /// <summary>Hashes everything that the analysis of a project reads besides the compilations.</summary>
    public static string HashSettings(ProjectAnalysisState project, CodeReaderOptions scanOptions)
    {
        IEnumerable<string>[] settings =
        [
            [project.File.LogicalName, $"{project.File.Kind} {project.IsServerCode} {scanOptions.Environment}"],
            project.File.NoWarn,
            project.Sources.HandwrittenTrees.Select(tree => tree.FilePath),
            project.References.ReferencedPackageIds,
            project.References.RequestedMajorVersions.Select(package => $"{package.Id} {package.Major}"),
            project.References.VersionsById.Select(package => $"{package.Key} {package.Value}"),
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
        var application = project.Application;
        var factFindings = CatalogRuleRunner.AnalyzeFacts(
            context.WithConfiguration(application?.Configuration ?? context.Configuration),
            facts,
            cancellationToken
        );
        var fileFindings = application?.GetFindings(_compilation, cancellationToken)
            ?? CatalogRuleRunner.AnalyzeFiles(context, trees, configurationPaths, cancellationToken);
        var findings = factFindings
            .Concat(fileFindings)
            .Concat(HardCodedEndpointRule.AnalyzeOutsideServer(facts, context, cancellationToken))
            .ToList();
        var (result, reported) = MapFindings(findings, context, cancellationToken);

        // State that is suppressed, accepted or never created does not keep a program from running two instances.
        var unusedClasses = CreateUnusedClassFinder(context, cancellationToken);
        var dismissed = findings
            .Where(finding =>
                RuleCatalog.GetTraits(finding.Rule.Id).IsAboutInstances
                && _compilation.ContainsSyntaxTree(finding.Location.SourceTree)
            )
            .Where(finding =>
                CompilerSuppressions.Apply(finding, _compilation) is null
                || MapFinding(finding, context, cancellationToken).Stated is not null
                || IsInUnusedClass(finding, unusedClasses)
            )
            .Select(finding => finding.Location)
            .ToHashSet();
        var state = facts.State.Where(fact => !dismissed.Contains(fact.Memory.Location));
        return new(result with { State = FactMapper.MapStateHolders(state, project.File) }, reported);
    }

    private UnusedClassFinder CreateUnusedClassFinder(FactContext context, CancellationToken cancellationToken) =>
        new(context, project.Sources.HandwrittenTrees, cancellationToken) { SearchesAllProjects = true };

    private static bool IsInUnusedClass(RuleFinding finding, UnusedClassFinder unusedClasses) =>
        finding.Location.SourceTree?.GetRoot().FindNode(finding.Location.SourceSpan) is { } node
        && unusedClasses.FindUnusedContainingClass(node) is not null;

    private FactContext CreateContext()
    {
        var configuration = ConfigurationView.FromFiles(project.Configuration.Texts, Options.IgnoredEnvironments);
        return new(_compilation, configuration, Options, consumers)
        {
            ReferencedPackageIds = project.References.ReferencedPackageIds,
            PackageVersions = project.References.VersionsById,
            RequestedMajorVersions = project.References.RequestedMajorVersions,
            NonGeneratedTrees = project.Sources.HandwrittenTrees.ToHashSet(),
        };
    }

    /// <summary>Reads the options of a project, extended by those of the libraries that are analyzed with it.</summary>
    public static FactOptions ReadFactOptions(
        ProjectAnalysisState project,
        CodeReaderOptions scanOptions,
        IEnumerable<ProjectAnalysisState> libraries
    )
    {
        var options = FactOptions.Default with
        {
            ApplicationKind = FactMapper.GetApplicationKind(project.File.Kind, project.IsServerCode),
        };
        foreach (var source in libraries.Append(project))
        {
            if (source.AnalyzerConfig is { } config)
            {
                var reader = new OptionReader(config.Settings.Options, source.Sources.HandwrittenTrees.FirstOrDefault());
                options = FactOptionsReader.Read(reader, source.Catalogs.Catalogs, options);
            }
        }

        // The configuration files of the requested environment are never ignored.
        var ignored = options.IgnoredEnvironments.Where(e =>
            !e.Equals(scanOptions.Environment, StringComparison.OrdinalIgnoreCase)
        );
        return options with { IgnoredEnvironments = [.. ignored] };
    }

    private RuleRun MapFindings(IEnumerable<RuleFinding> findings, FactContext context, CancellationToken cancellationToken)
    {
        var unusedClasses = CreateUnusedClassFinder(context, cancellationToken);

        // A hard-coded host stays at its literal, also if another project passes it to this one.
        var relocated = findings
            .Select(f => f.Properties.ContainsKey(FindingKeys.IsHardCoded) ? f : f.RelocateInto(_compilation))
            .OfType<RuleFinding>();
        var reported = relocated.Select(f => IsInUnusedClass(f, unusedClasses) ? MarkAsUnused(f) : f).ToArray();
        var afterSuppression = reported.Select(f => CompilerSuppressions.Apply(f, GetCompilation(f, context))).ToArray();
        var mapped = afterSuppression
            .OfType<RuleFinding>()
            .Select(f => (Original: f, Finding: MapFinding(f, context, cancellationToken)))
            .OrderBy(f => f.Finding.RuleId, StringComparer.Ordinal)
            .ThenBy(f => f.Finding.Evidence.FirstOrDefault()?.At)
            .ToArray();
        var mapper = new DeploymentDependentFindingMapper(context, cancellationToken);
        var result = new ProjectRuleResult
        {
            SuppressedRuleIds =
            [
                .. reported.Where((f, i) => afterSuppression[i] is null && !f.DependsOnDeployment).Select(f => f.Rule.Id),
            ],
            Findings =
            [
                .. mapped
                    .Where(f => !f.Original.DependsOnDeployment || f.Finding.Properties.IsAlternative)
                    .Select(f => f.Finding),
            ],
            DeferredFindings = [.. mapped.Select(f => mapper.ToDeferredFinding(f.Original, f.Finding)).OfType<DeferredFinding>()],
        };
        return new(result, [.. mapped.Select(f => f.Original)]);
    }

    private Compilation GetCompilation(RuleFinding finding, FactContext context) =>
        (finding.Location.SourceTree is { } tree ? context.Sources.FindContainingCompilation(tree) : null) ?? _compilation;

    /// <summary>Makes a finding a note that no deployment can raise.</summary>
    private static RuleFinding MarkAsUnused(RuleFinding finding) =>
        finding.WithProperty(FindingKeys.IsInUnusedClass, "true") with
        {
            Caveat = "no code uses its class",
            MultiReplicaImpact = null,
        };

    private CodeFinding MapFinding(RuleFinding finding, FactContext context, CancellationToken cancellationToken)
    {
        var compilation = GetCompilation(finding, context);
        var acceptance = AcceptanceInCode.FindCovering(
            finding.Rule.Id,
            finding.Location,
            compilation,
            context.GetSemanticModel,
            cancellationToken
        );
        var codeFinding = FindingMapper.ToCodeFinding(
            finding,
            compilation == _compilation ? project.File.LogicalName : compilation.Assembly.Name
        );
        return codeFinding with { Stated = FindingMapper.ToDeclaredAcceptance(acceptance) };
    }

    private sealed record RuleRun(ProjectRuleResult Result, ImmutableArray<RuleFinding> Findings);
}
