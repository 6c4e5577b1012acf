using System.Globalization;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Represents the result of a rule. The analyzer converts it to a diagnostic, and the tool converts it to a finding.
/// </summary>
/// <param name="Rule">The descriptor of the rule, which has the default severity.</param>
/// <param name="Fix">The recommended fix, in one or two sentences.</param>
/// <param name="Location">The location to report.</param>
/// <param name="AdditionalLocations">Related locations.</param>
/// <param name="Arguments">The arguments of the message format.</param>
/// <param name="Properties">The diagnostic properties: any of dependencyKind, host, category, clientName and configKey.</param>
internal sealed record RuleFinding(
    DiagnosticDescriptor Rule,
    string Fix,
    Location Location,
    ImmutableArray<Location> AdditionalLocations,
    ImmutableArray<string> Arguments,
    ImmutableDictionary<string, string?> Properties
)
{
    /// <summary>
    /// True if the code alone shows no problem. Analyzers then report nothing; only the <c>spof</c> tool can report the finding,
    /// after it has read the deployment files.
    /// </summary>
    public bool DependsOnDeployment { get; init; }

    /// <summary>True if the location runs for requests, so that a branch around it is no choice between deployments.</summary>
    public bool IsAtRequestCode { get; init; }

    /// <summary>One of the <see cref="ClientIds"/> of its client; null if the finding is about none.</summary>
    public string? ClientId { get; init; }

    /// <summary>The use that causes a finding at a constant, or null. <see cref="ReportedConstants"/> keeps one use of each.</summary>
    public Location? UseOfConstant { get; init; }

    /// <summary>Setup code that prevents the problem. The finding applies only where a program skips it.</summary>
    public OptionalProtection? Protection { get; init; }

    /// <summary>What makes the finding uncertain or limits its harm, as a clause; null if nothing does.</summary>
    public string? Caveat { get; init; }

    /// <summary>True if the finding has a <see cref="Caveat"/> because code that may prevent it can be in a referencing project.</summary>
    public bool DependsOnHost { get; init; }

    /// <summary>The severity after the project's settings are applied; null if they have not been.</summary>
    public DiagnosticSeverity? EffectiveSeverity { get; init; }

    /// <summary>The severity of the rule, or Info if the finding has a caveat. Rules do not set it.</summary>
    public DiagnosticSeverity Severity => EffectiveSeverity ?? (Caveat is null ? Rule.DefaultSeverity : DiagnosticSeverity.Info);

    /// <summary>The hosts in which the finding occurs, if its library has several; otherwise empty.</summary>
    public IReadOnlyList<ProjectManifest> Hosts { get; init; } = [];

    /// <summary>The connection whose connection string a deployment may override, or null if there is none.</summary>
    public (ConnectionUse Use, AddressFact Address)? Connection { get; init; }

    /// <summary>
    /// The values that <see cref="WithMultiReplicaImpact"/> sets, or null if the number of replicas does not matter.
    /// </summary>
    public (string Consequence, string? Path)? MultiReplicaImpact { get; init; }

    /// <summary>Returns a copy that records what goes wrong if several replicas run. The tool then reports a warning.</summary>
    /// <param name="consequence">The text that completes the sentence "… runs 3 replicas:".</param>
    /// <param name="path">
    /// The path at which a shared volume solves the problem. Empty if the path is unknown, and null if a volume does not help.
    /// </param>
    public RuleFinding WithMultiReplicaImpact(string consequence, string? path = null) =>
        this with
        {
            MultiReplicaImpact = (consequence, path),
        };

    /// <summary>Returns a copy with the given diagnostic property set.</summary>
    public RuleFinding WithProperty(string property, string? value) =>
        this with
        {
            Properties = Properties.SetItem(property, value),
        };

    /// <summary>Returns a copy that is about a client.</summary>
    /// <param name="name">Its name in messages; null if it has none.</param>
    /// <param name="id">Its ID; null if that is its name.</param>
    public RuleFinding WithClient(string? name, string? id = null) =>
        WithProperty(FindingKeys.ClientName, name) with
        {
            ClientId = id ?? name,
        };

    /// <summary>Returns a copy with the given <see cref="Caveat"/>, or this finding if the caveat does not apply.</summary>
    public RuleFinding WithCaveat(string caveat, bool applies = true) => applies ? this with { Caveat = caveat } : this;

    /// <summary>Like <see cref="WithCaveat"/>, and also sets <see cref="DependsOnHost"/>.</summary>
    public RuleFinding WithHostCaveat(string caveat, bool applies = true) =>
        applies ? this with { Caveat = caveat, DependsOnHost = true } : this;

    /// <summary>Returns a copy with the given <see cref="Protection"/>, or this finding if there is none.</summary>
    public RuleFinding WithProtection(OptionalProtection? protection) =>
        protection is null ? this : this with { DependsOnDeployment = true, Protection = protection };

    /// <summary>Returns a copy with the given additional locations.</summary>
    public RuleFinding WithAdditionalLocations(params Location[] locations) =>
        this with
        {
            AdditionalLocations = locations.ToImmutableArray(),
        };

    /// <summary>Returns a copy in which a function has replaced each location.</summary>
    public RuleFinding MapLocations(Func<Location, Location> map) =>
        this with
        {
            Location = map(Location),
            AdditionalLocations = ImmutableArray.CreateRange(AdditionalLocations, map),
        };

    /// <summary>
    /// Returns the finding with a location inside the compilation. If its location is in another project, the first additional
    /// location in the compilation replaces it. Returns null if there is none, because an analyzer cannot report in other
    /// projects.
    /// </summary>
    public RuleFinding? RelocateInto(Compilation compilation)
    {
        if (ContainsLocation(compilation, Location))
        {
            return this;
        }

        var locationInCompilation = AdditionalLocations.FirstOrDefault(l => ContainsLocation(compilation, l));
        return locationInCompilation is null
            ? null
            : this with
            {
                Location = locationInCompilation,
                AdditionalLocations = AdditionalLocations.Replace(locationInCompilation, Location),
            };
    }

    /// <summary>
    /// Formats the message within <see cref="RuleMessage.MaxLength"/> characters. Returns an empty string for a
    /// finding about a connection that depends on the deployment, because the message arguments come from the deployment files.
    /// </summary>
    public string FormatMessage() => CreateMessage().Format();

    /// <summary>Returns the sentences of the message, without a limit on their length.</summary>
    public RuleMessage CreateMessage() => RuleMessage.Create(GetMessageFormat(), Arguments);

    /// <summary>Returns a text that is equal for the same finding in different compilations.</summary>
    public string FormatKey() => $"{Rule.Id} {Severity} {Location.GetLineSpan()} {FormatMessage()}";

    public Diagnostic ToDiagnostic(Compilation compilation) =>
        Diagnostic.Create(
            Rule.Id,
            Rule.Category,
            FormatMessage() + HostRegistry.FormatAffectedHosts(Hosts),
            Severity,
            Rule.DefaultSeverity,
            Rule.IsEnabledByDefault,
            warningLevel: Severity == DiagnosticSeverity.Error ? 0 : 1,
            Rule.Title,
            Rule.Description,
            Rule.HelpLinkUri,
            Location,
            AdditionalLocations.Where(l => ContainsLocation(compilation, l)),
            Rule.CustomTags,
            Properties
        );

    private static bool ContainsLocation(Compilation compilation, Location location) =>
        location.SourceTree is not { } tree || compilation.ContainsSyntaxTree(tree);

    private string GetMessageFormat() =>
        this is { DependsOnDeployment: true, Connection: not null }
            ? ""
            : Rule.MessageFormat.ToString(CultureInfo.InvariantCulture);
}
