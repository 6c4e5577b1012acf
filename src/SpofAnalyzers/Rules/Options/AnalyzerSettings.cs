using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.Diagnostics;

namespace SpofAnalyzers.Rules;

/// <summary>Provides the <c>.editorconfig</c> and <c>.globalconfig</c> settings of a project, as the compiler does.</summary>
internal sealed class AnalyzerSettings
{
    private readonly AnalyzerConfigSet _configSet;
    private readonly Func<string, string> _getFullPath;
    private readonly ConcurrentDictionary<string, AnalyzerConfigOptionsResult> _optionsByPath = new(StringComparer.Ordinal);

    /// <param name="files">The parsed configuration files.</param>
    /// <param name="getFullPath">Converts the path of a source file to the full path that sections are matched against.</param>
    public AnalyzerSettings(IReadOnlyCollection<AnalyzerConfig> files, Func<string, string> getFullPath)
    {
        _getFullPath = getFullPath;
        _configSet = AnalyzerConfigSet.Create(files);
        Options = new ProjectOptionsProvider(this);
        Severities = new ProjectSeverityProvider(this);
    }

    /// <summary>The rule options, per file and for the whole project.</summary>
    public AnalyzerConfigOptionsProvider Options { get; }

    /// <summary>The configured diagnostic severities, to pass to the compilation options.</summary>
    public SyntaxTreeOptionsProvider Severities { get; }

    /// <summary>The IDs that compiler switches or a rule set name. As in the compiler, the severity of a category does not apply to them.</summary>
    public IEnumerable<string> IdsWithOwnOption { get; init; } = [];

    /// <summary>True if a severity for all analyzers, or for a category, can only lower findings, as in a scan.</summary>
    public bool IgnoresBulkWarnings { get; init; }

    private AnalyzerConfigOptionsResult GetOptionsForPath(string path) =>
        _optionsByPath.GetOrAdd(path, p => _configSet.GetOptionsForSourcePath(_getFullPath(p)));

    private sealed class ProjectOptionsProvider(AnalyzerSettings config) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } =
            new DictionaryConfigOptions(config._configSet.GlobalConfigOptions.AnalyzerOptions);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) =>
            new DictionaryConfigOptions(config.GetOptionsForPath(tree.FilePath).AnalyzerOptions);

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) =>
            new DictionaryConfigOptions(config.GetOptionsForPath(textFile.Path).AnalyzerOptions);
    }

    private sealed class DictionaryConfigOptions(ImmutableDictionary<string, string> keys) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, out string value) => keys.TryGetValue(key, out value!);
    }

    /// <summary>Resolves a severity from the setting for the rule, then for its category, then for all analyzers.</summary>
    private sealed class ProjectSeverityProvider(AnalyzerSettings config) : SyntaxTreeOptionsProvider
    {
        private static readonly string[] BulkSeverityKeys =
        [
            "dotnet_analyzer_diagnostic.category-reliability.severity",
            "dotnet_analyzer_diagnostic.severity",
        ];

        public override GeneratedKind IsGenerated(SyntaxTree tree, CancellationToken cancellationToken) => GeneratedKind.Unknown;

        public override bool TryGetDiagnosticValue(
            SyntaxTree tree,
            string diagnosticId,
            CancellationToken cancellationToken,
            out ReportDiagnostic severity
        )
        {
            var result = config.GetOptionsForPath(tree.FilePath);
            return result.TreeOptions.TryGetValue(diagnosticId, out severity)
                || (
                    !config._configSet.GlobalConfigOptions.TreeOptions.ContainsKey(diagnosticId)
                    && TryGetBulkSeverity(result.AnalyzerOptions, diagnosticId, out severity)
                );
        }

        public override bool TryGetGlobalDiagnosticValue(
            string diagnosticId,
            CancellationToken cancellationToken,
            out ReportDiagnostic severity
        )
        {
            var global = config._configSet.GlobalConfigOptions;
            return global.TreeOptions.TryGetValue(diagnosticId, out severity)
                || TryGetBulkSeverity(global.AnalyzerOptions, diagnosticId, out severity);
        }

        private bool TryGetBulkSeverity(
            ImmutableDictionary<string, string> keys,
            string diagnosticId,
            out ReportDiagnostic severity
        )
        {
            severity = ReportDiagnostic.Default;
            var text =
                !config.IdsWithOwnOption.Contains(diagnosticId)
                && RuleCatalog.All.Any(rule => rule.Descriptor.Id == diagnosticId && rule.Descriptor.IsEnabledByDefault)
                    ? BulkSeverityKeys
                        .Select(k => keys.GetValueOrDefault(k))
                        .FirstOrDefault(v => v is not null)
                        ?.Trim()
                        .ToUpperInvariant()
                    : null;
            switch (text)
            {
                case "ERROR" when !config.IgnoresBulkWarnings:
                    severity = ReportDiagnostic.Error;
                    return true;
                case "WARNING" when !config.IgnoresBulkWarnings:
                    severity = ReportDiagnostic.Warn;
                    return true;
                case "SUGGESTION":
                    severity = ReportDiagnostic.Info;
                    return true;
                case "SILENT" or "REFACTORING":
                    severity = ReportDiagnostic.Hidden;
                    return true;
                case "NONE":
                    severity = ReportDiagnostic.Suppress;
                    return true;
                default:
                    return false;
            }
        }
    }
}
