namespace SpofAnalyzers.Rules;

/// <summary>Recognizes the names of third-party providers in configuration keys.</summary>
internal static class ThirdPartyBrands
{
    private static readonly (string Name, string Category)[] Brands =
    [
        ("Stripe", "payments"),
        ("PayPal", "payments"),
        ("Braintree", "payments"),
        ("Adyen", "payments"),
        ("Mollie", "payments"),
        ("Razorpay", "payments"),
        ("Klarna", "payments"),
        ("GoCardless", "payments"),
        ("Auth0", "identity"),
        ("Okta", "identity"),
        ("SendGrid", "email"),
        ("Mailgun", "email"),
        ("Postmark", "email"),
        ("Twilio", "messaging"),
        ("Clickatell", "messaging"),
        ("OpenAI", "ai"),
        ("Anthropic", "ai"),
        ("Mistral", "ai"),
        ("Cohere", "ai"),
        ("Mapbox", "maps"),
        ("GoogleMaps", "maps"),
        ("Nominatim", "maps"),
        ("GitHub", "source"),
        ("Slack", "chat"),
        ("Discord", "chat"),
        ("Telegram", "chat"),
        ("OpenExchangeRates", "finance"),
        ("Cloudflare", "cdn"),
        ("Fastly", "cdn"),
        ("Algolia", "search"),
        ("Contentful", "search"),
        ("Avalara", "compliance"),
        ("AvaTax", "compliance"),
    ];

    /// <summary>Returns the first known brand that occurs in the name as whole words, or null if there is none.</summary>
    public static (string Name, string Category)? FindInName(string name)
    {
        foreach (var brand in Brands)
        {
            for (
                var index = IndexOfIgnoreCase(name, brand.Name, 0);
                index >= 0;
                index = IndexOfIgnoreCase(name, brand.Name, index + 1)
            )
            {
                if (IsWordStart(name, index) && IsWordEnd(name, index + brand.Name.Length))
                {
                    return brand;
                }
            }
        }

        return null;
    }

    private static int IndexOfIgnoreCase(string name, string brand, int start) =>
        name.IndexOf(brand, start, StringComparison.OrdinalIgnoreCase);

    private static bool IsWordStart(string name, int index)
    {
        if (index == 0 || !char.IsLetter(name[index - 1]))
        {
            return true;
        }

        return char.IsUpper(name[index]) && char.IsLower(name[index - 1]);
    }

    private static bool IsWordEnd(string name, int end) => end == name.Length || !char.IsLower(name[end]);
}
