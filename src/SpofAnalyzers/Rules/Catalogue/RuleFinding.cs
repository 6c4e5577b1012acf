using System.Globalization;

namespace SpofAnalyzers.Rules;

/// <summary>What a rule says about a fact; the analyzer turns it into a diagnostic, the tool into a finding.</summary>
/// <param name="Rule">Descriptor; carries the default severity.</param>
/// <param name="Fix">What to do, in one or two sentences; the message and the page say more.</param>
/// <param name="Severity">Severity for this case; another than that of the descriptor where a rule knows a weaker or a stronger form.</param>
/// <param name="Location">The place to squiggle.</param>
/// <param name="AdditionalLocations">Other places that show it.</param>
/// <param name="Arguments">Arguments of the message format.</param>
/// <param name="Properties">dependencyKind, host, category, clientName, configKey as far as known.</param>
internal sealed record RuleFinding(
    DiagnosticDescriptor Rule,
    string Fix,
    DiagnosticSeverity Severity,
    Location Location,
    ImmutableArray<Location> AdditionalLocations,
    ImmutableArray<string> Arguments,
    ImmutableDictionary<string, string?> Properties
)
{
    /// <summary>True where the code alone shows nothing wrong: only the tool reports it, once it knows the deployment.</summary>
    public bool IsOpen { get; init; }

    /// <summary>The connection whose text a deployment may set; null where there is none.</summary>
    public (ConnectionUse Use, AddressFact Address)? Connection { get; init; }

    /// <summary>See <see cref="WithSeveralInstances"/>; null where their number does not matter.</summary>
    public (string Consequence, string? Path)? Replicated { get; init; }

    /// <summary>The finding with what goes wrong already where several instances run; the tool then warns.</summary>
    /// <param name="consequence">Ends the sentence "… runs 3 replicas:".</param>
    /// <param name="path">Where a volume that all instances share ends that; empty where the code does not show it, null where none does.</param>
    public RuleFinding WithSeveralInstances(string consequence, string? path = null) =>
        this with
        {
            Replicated = (consequence, path),
        };

    /// <summary>The finding with one thing more that is known about it.</summary>
    public RuleFinding With(string property, string? value) => this with { Properties = Properties.SetItem(property, value) };

    /// <summary>Returns the finding as information, which a default build does not show.</summary>
    public RuleFinding AsInfo() => this with { Severity = DiagnosticSeverity.Info };

    /// <summary>
    /// Returns the finding as a warning if a settings file supplies its host. For a host in code, SPOF1001 or SPOF1002 already warns.
    /// </summary>
    public RuleFinding WarnIfInSettings() =>
        AdditionalLocations.Any(place => place.Kind == LocationKind.ExternalFile)
            ? this with
            {
                Severity = DiagnosticSeverity.Warning,
            }
            : this;

    /// <summary>The finding with the other places that show it.</summary>
    public RuleFinding AlsoAt(params Location[] places) => this with { AdditionalLocations = places.ToImmutableArray() };

    /// <summary>
    /// The finding at a place of the compilation: where its own place is in another project, at the first other place that shows it. Null
    /// when there is none: nothing can be reported into files of others.
    /// </summary>
    public RuleFinding? In(Compilation compilation)
    {
        if (IsIn(compilation, Location))
        {
            return this;
        }

        var own = AdditionalLocations.FirstOrDefault(l => IsIn(compilation, l));
        return own is null
            ? null
            : this with
            {
                Location = own,
                AdditionalLocations = AdditionalLocations.Replace(own, Location),
            };
    }

    /// <summary>
    /// Formats the message within <see cref="MessageText.MaxLength"/> characters. Returns an empty string for an open finding about
    /// a connection, whose arguments are known only from the deployment.
    /// </summary>
    public string FormatMessage() =>
        this is { IsOpen: true, Connection: not null }
            ? ""
            : MessageText.Format(Rule.MessageFormat.ToString(CultureInfo.InvariantCulture), Arguments);

    public Diagnostic ToDiagnostic(Compilation compilation) =>
        Diagnostic.Create(
            Rule.Id,
            Rule.Category,
            FormatMessage(),
            Severity,
            Rule.DefaultSeverity,
            Rule.IsEnabledByDefault,
            warningLevel: Severity == DiagnosticSeverity.Error ? 0 : 1,
            Rule.Title,
            Rule.Description,
            Rule.HelpLinkUri,
            Location,
            AdditionalLocations.Where(l => IsIn(compilation, l)),
            Rule.CustomTags,
            Properties
        );

    private static bool IsIn(Compilation compilation, Location location) =>
        location.SourceTree is not { } tree || compilation.ContainsSyntaxTree(tree);
}
