using Spof.Code.Packages;
using Spof.Shared;
using SpofAnalyzers.Rules;
using AnalyzerTraits = SpofAnalyzers.Rules.Traits.RuleTraits;

namespace Spof.Code.Mapping;

/// <summary>Converts the finding of a code rule to the code model.</summary>
internal static class FindingMapper
{
    public static CodeFinding ToCodeFinding(RuleFinding finding, string assembly)
    {
        var properties = finding
            .Properties.Where(p => !string.IsNullOrEmpty(p.Value))
            .ToImmutableSortedDictionary(p => p.Key, p => Redaction.RedactText(p.Value!), StringComparer.Ordinal);
        var cause = properties.IsRegisteredByLibrary ? finding.AdditionalLocations[0] : finding.Location;
        var package = DecompiledFile.Find(cause.SourceTree)?.PackageId;
        var prefix = package is null ? "" : $"In package '{package}': ";
        var message = finding.CreateMessage();

        return new CodeFinding(
            finding.Rule.Id,
            finding.Severity switch
            {
                DiagnosticSeverity.Error => FindingLevel.Error,
                DiagnosticSeverity.Warning => FindingLevel.Warning,
                DiagnosticSeverity.Info => FindingLevel.Note,
                _ => FindingLevel.None,
            },
            prefix + message.Format(),
            prefix + finding.Fix,
            GetNodeId(finding, assembly, properties),
            NodeId.FormatCode(assembly),
            [
                .. EvidenceMapper
                    .ToEvidence([finding.Location, .. finding.AdditionalLocations])
                    .Select(e => WithConfigurationKey(e, properties)),
            ],
            properties
        )
        {
            Rule = ToModel(RuleCatalog.GetTraits(finding.Rule.Id)),
            ClientId = finding.ClientId is { } id ? Redaction.RedactText(id) : null,
            Problem = prefix + message.Problem,
            Action = message.Action,
            Statement = prefix + message.FormatStatement(),
            Consequence = message.Consequence,
            Caveat = finding.Caveat,
        };
    }

    public static DeclaredAcceptance? ToDeclaredAcceptance(AcceptanceInCode? acceptance) =>
        acceptance is not null && EvidenceMapper.ToEvidence(acceptance.AttributeLocation) is { } evidence
            ? new DeclaredAcceptance(acceptance.Owner, acceptance.Reason, acceptance.Until, evidence.At)
            : null;

    private static RuleTraits ToModel(AnalyzerTraits traits) =>
        new((RuleSubject)traits.Subject, (RequiredUse)traits.Use, traits.Cause, traits.Action)
        {
            Content = traits.Content,
            IncludedIn = traits.IncludedIn,
            IsHarmful = traits.IsHarmful,
        };

    /// <summary>
    /// Uses the configuration key as the text of configuration evidence, because the line can contain a password.
    /// </summary>
    private static Evidence WithConfigurationKey(Evidence evidence, ImmutableSortedDictionary<string, string> properties) =>
        evidence is { Layer: EvidenceLayer.Config, Text: "" } && properties.ConfigurationKey is { } key
            ? evidence with
            {
                Text = key,
            }
            : evidence;

    /// <summary>
    /// Returns the id of what the finding is about. It is the first of these that is available: the third-party host, the
    /// client, the containing type, the project.
    /// </summary>
    private static string GetNodeId(RuleFinding finding, string assembly, ImmutableSortedDictionary<string, string> properties)
    {
        if (properties.Host is { } host)
        {
            return NodeId.FormatHost(host.ToLowerInvariant());
        }

        if (properties.ClientName is { } client)
        {
            return NodeId.FormatCode(assembly, client);
        }

        return NodeId.FormatCode(assembly, FindContainingTypeName(finding.Location));
    }

    private static string? FindContainingTypeName(Location location) =>
        location
            .SourceTree?.GetRoot()
            .FindNode(location.SourceSpan)
            .FirstAncestorOrSelf<Microsoft.CodeAnalysis.CSharp.Syntax.TypeDeclarationSyntax>(type =>
                type.Identifier.ValueText.Length > 0
            )
            ?.Identifier.ValueText;
}
