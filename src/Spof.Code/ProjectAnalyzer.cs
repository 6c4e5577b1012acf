using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Mapping;
using Spof.Text;
using SpofAnalyzers.Code;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Rules;
using SpofAnalyzers.State;

namespace Spof.Code;

/// <summary>Extracts the facts of a compiled project and runs the code rules on them.</summary>
/// <param name="project">The project.</param>
/// <param name="scanOptions">The options of the scan.</param>
/// <param name="consumers">The compilations that can call the project, if it is a library.</param>
internal sealed class ProjectAnalyzer(ProjectAnalysisState project, CodeReaderOptions scanOptions, Compilation[] consumers)
{
    private readonly CSharpCompilation _compilation = project.Compilation!;

    /// <summary>Returns everything that the analysis reads. The compilation stands for sources and rule settings.</summary>
    public object?[] GetInputs() =>
        [
            _compilation,
            .. consumers,
            .. project.Sources.HandwrittenTrees,
            (project.File.LogicalName, project.File.Kind, project.IsServerCode, scanOptions.Environment),
            string.Join(' ', scanOptions.InternalDomains),
            string.Join(' ', scanOptions.ResilienceMethods),
            .. project.References.ReferencedPackageIds,
            .. project.References.RequestedMajorVersions,
            .. project.Catalogs.Texts,
            .. project.Configuration.Texts.Select(file => (file.Path, file.Text.ToString())),
        ];

    /// <summary>Extracts the facts that the call graph requires.</summary>
    public ProjectFacts ExtractFacts(CancellationToken cancellationToken)
    {
        var context = CreateContext();
        return new(context, FactExtractor.Extract(context, project.Sources.HandwrittenTrees, cancellationToken));
    }

    /// <summary>Finds the in-memory state, and runs all rules.</summary>
    public ProjectSummary RunRules(ProjectFacts extracted, CancellationToken cancellationToken)
    {
        var (context, trees) = (extracted.Context, project.Sources.HandwrittenTrees);
        var facts = extracted.Facts with { State = StateFactExtractor.Extract(context, trees, cancellationToken) };
        var configurationPaths = project.Configuration.Texts.Select(t => t.Path);
        var findings = CatalogRuleRunner.AnalyzeCompilation(context, facts, trees, configurationPaths, cancellationToken);
        return MapFindings(findings, context, cancellationToken) with { State = FactMapper.MapStateHolders(facts, project.File) };
    }

    /// <summary>Runs only the rules that need no facts, on one file.</summary>
    public ProjectSummary AnalyzeFile(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var context = CreateContext();
        return MapFindings(CatalogRuleRunner.AnalyzeFiles(context, [tree], [], cancellationToken), context, cancellationToken);
    }

    private FactContext CreateContext()
    {
        var options = ReadFactOptions();
        var configuration = ConfigurationView.FromFiles(project.Configuration.Texts, options.IgnoredEnvironments);
        return new(_compilation, configuration, options, consumers)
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

    private ProjectSummary MapFindings(
        IEnumerable<RuleFinding> findings,
        FactContext context,
        CancellationToken cancellationToken
    )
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
        return new()
        {
            SuppressedRuleIds =
            [
                .. reported.Where((f, i) => afterSuppression[i] is null && !f.DependsOnDeployment).Select(f => f.Rule.Id),
            ],
            Findings = [.. mapped.Where(f => !f.Original.DependsOnDeployment).Select(f => f.Finding)],
            RuleFindings = [.. mapped.Select(f => f.Original)],
            DeferredFindings = [.. mapped.Select(f => mapper.ToDeferredFinding(f.Original, f.Finding)).OfType<DeferredFinding>()],
        };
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
}
