namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3014: the client of a vendor is used in many classes, none of which stands between it and the rest. A second provider then means changing
/// all of them, so in an outage there is none.
/// </summary>
internal sealed class Spof3014() : OperationRule(Rule)
{
    private const int MinClasses = 3;
    private const string Fix =
        "Put the vendor behind an interface of your own, in one class; a second provider is then a second class.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3014",
        DiagnosticSeverity.Info,
        "Third-party client is used without an abstraction",
        "{0} is used directly in {1} classes ({2}): a second provider would have to be written into each of them",
        "Where one class stands between the vendor and the rest, a second provider is a class; else it is a project.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> Creations =>
        ["StripeClient", "SendGridClient", "OpenAIClient", "ChatClient", "AnthropicClient", "GitHubClient", "TwilioRestClient"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IObjectCreationOperation { Type: { } type }
            || VendorUses.Root(type) is not { } vendor
            || !LibraryTable.Rows.Any(l => l.Vendor is not null && l.Namespaces.Contains(vendor))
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
                Names(classes)
            ) with
            {
                AdditionalLocations = classes.Select(c => c.Locations[0]).ToImmutableArray(),
                Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "sdk").Add("clientName", vendor),
            };
    }

    private static string Names(IReadOnlyList<INamedTypeSymbol> classes) =>
        string.Join(", ", classes.Take(MinClasses).Select(c => c.Name)) + (classes.Count > MinClasses ? ", …" : "");
}
