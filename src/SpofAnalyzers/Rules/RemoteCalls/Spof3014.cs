namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3014: the client of a vendor is used in many classes, none of which stands between it and the rest. A second provider then means changing
/// all of them, so in an outage there is none.
/// </summary>
internal sealed class Spof3014() : OperationRule(Rule)
{
    private const int MinClasses = 3;
    private const string Fix =
        "Wrap the vendor's client in your own interface. A second provider then needs only a second implementation.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3014",
        DiagnosticSeverity.Info,
        "Third-party client is used without an abstraction",
        "{0} is used directly in {1} classes ({2}). Adding a second provider means changing all of them. Wrap it in your own interface.",
        "A second provider is much easier to add when only one class uses the vendor's client.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> Creations =>
        ["StripeClient", "SendGridClient", "OpenAIClient", "ChatClient", "AnthropicClient", "GitHubClient", "TwilioRestClient"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IObjectCreationOperation { Type: { } type }
            || VendorUses.Root(type) is not { } vendor
            || !context.Options.Models.Libraries.Any(l => l.Vendor is not null && l.Namespaces.Contains(vendor))
            || DevelopmentOnly.Covers(operation)
        )
        {
            return null;
        }

        var classes = context.GetOrCreate(c => new VendorUses(c)).UsesOfVendor(vendor, cancellationToken);
        return classes.Count < MinClasses
            ? null
            : Finding(
                operation.Syntax.GetLocation(),
                Fix,
                vendor,
                classes.Count.ToString(System.Globalization.CultureInfo.InvariantCulture),
                MessageText.ListNames(classes.Select(c => c.Name))
            ) with
            {
                AdditionalLocations = classes.Select(c => c.Locations[0]).ToImmutableArray(),
                Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "sdk").Add("clientName", vendor),
            };
    }
}
