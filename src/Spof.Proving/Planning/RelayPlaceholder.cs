using System.Net;
using System.Text.RegularExpressions;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Reads and replaces <c>{{NAME}}</c>, <c>{{NAME.host}}</c> and <c>{{NAME.port}}</c> in the settings of <c>prove.yml</c>.</summary>
internal static partial class RelayPlaceholder
{
    /// <summary>The name that stands for the URL of the test issuer.</summary>
    public const string Issuer = "issuer";

    [GeneratedRegex(@"\{\{\s*(?<name>[^{}]+?)(\.(?<part>host|port))?\s*\}\}")]
    private static partial Regex Pattern { get; }

    /// <summary>Returns the names in the placeholders of a value.</summary>
    public static IEnumerable<string> FindNames(string value) =>
        Pattern.Matches(value).Select(match => match.Groups["name"].Value);

    /// <summary>Replaces all placeholders with some loopback address, so that the value can be parsed.</summary>
    public static string ReplaceWithLoopback(string value) =>
        FindNames(value).Aggregate(value, (text, name) => Replace(text, name, new(IPAddress.Loopback, 1)));

    /// <summary>Replaces the placeholders of one name. In a connection string, <c>{{NAME}}</c> alone sets the host and the port.</summary>
    /// <param name="value">The setting.</param>
    /// <param name="name">The name in the placeholders.</param>
    /// <param name="relay">The relay.</param>
    /// <param name="format">The format of the server's connection strings.</param>
    public static string Replace(
        string value,
        string name,
        IPEndPoint relay,
        ConnectionProvider format = ConnectionProvider.Unknown
    )
    {
        var text = ReplaceAsText(value, name, relay);
        var isWholeAddress = Pattern.Matches(value) is [var only] && !only.Groups["part"].Success && text != value;
        return isWholeAddress && EndpointParser.Parse(text, format) is { Form: AddressForm.ConnectionString, Endpoints: [_] }
            ? AddressRewriter.Rewrite(text, format, relay, timeouts: [])
            : text;
    }

    private static string ReplaceAsText(string value, string name, IPEndPoint relay) =>
        Pattern.Replace(value, match => match.Groups["part"].Value switch
            {
                _ when match.Groups["name"].Value != name => match.Value,
                "host" => $"{relay.Address}",
                "port" => $"{relay.Port}",
                _ when name == Issuer => AddressRewriter.RewriteAsAuthority(value: null, relay),
                _ => $"{relay}",
            });
}
