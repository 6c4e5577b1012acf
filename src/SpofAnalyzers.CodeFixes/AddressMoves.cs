using Microsoft.CodeAnalysis.Text;
using Spof.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// The keys that the addresses of one project get, place by place: what one place has taken, the next one does not. One address has one key, however
/// often it stands in the code.
/// </summary>
/// <param name="settings">Text of <c>appsettings.json</c>; null where there is none.</param>
/// <param name="canChange">True when the file can be written.</param>
internal sealed class AddressMoves(SourceText? settings, bool canChange)
{
    public const string Move = "Move the address to appsettings.json";

    public const string Default = "Read the address from configuration, with the current value as the default";

    /// <summary>First labels of hosts that say nothing about the service.</summary>
    private static readonly string[] PlainLabels = ["www", "api", "app", "rest", "grpc", "services"];

    private readonly Dictionary<string, string> _defaults = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The text of the file with all that has moved.</summary>
    public SourceText? Settings { get; private set; } = settings;

    /// <summary>What takes the place of the address, and what that is called; null where the code cannot read configuration.</summary>
    /// <param name="diagnostic">What was reported.</param>
    /// <param name="node">The innermost node that it covers.</param>
    /// <param name="model">The document's.</param>
    /// <param name="title">The only kind wanted; null for either.</param>
    public (LiteralExpressionSyntax Address, ExpressionSyntax Read, string Title)? Next(
        Diagnostic diagnostic,
        SyntaxNode node,
        SemanticModel model,
        string? title = null
    )
    {
        node = node is ArgumentSyntax argument ? argument.Expression : node;
        if (
            node is not LiteralExpressionSyntax { RawKind: (int)SyntaxKind.StringLiteralExpression } literal
            || !diagnostic.Properties.TryGetValue("host", out var host)
            || host is null
            || ConfigurationInScope.Find(literal, model) is not { } configuration
        )
        {
            return null;
        }

        // A connection string with a password belongs into a secret store, not into a file of the repository.
        var text = literal.Token.ValueText;
        var (section, name) = (Section(text), Name(host));
        if (
            canChange
            && Settings is not null
            && Redaction.Text(text) == text
            && AppSettings.With(Settings, section, name, text, _defaults) is var (changed, moved)
        )
        {
            if (title is not null and not Move)
            {
                return null;
            }

            Settings = changed;
            return (literal, ConfigurationInScope.Read(configuration, moved, literal, model), Move);
        }

        if (title is not null and not Default)
        {
            return null;
        }

        var key = AppSettings.FreeKey(Settings, section, name, text, _defaults);
        _defaults[key] = text;
        return (literal, ConfigurationInScope.ReadOr(configuration, key, literal), Default);
    }

    private static string Section(string text) =>
        text.IndexOf("://", StringComparison.Ordinal) >= 0 ? "Endpoints"
        : text.IndexOf('=') >= 0 ? "ConnectionStrings"
        : "Hosts";

    /// <summary><c>Orders</c> of <c>orders.contoso.com</c>, <c>WarehousePartner</c> of <c>api.warehouse-partner.de</c>.</summary>
    private static string Name(string host)
    {
        var labels = host.Split('.');
        var label = labels.Length > 2 && Array.IndexOf(PlainLabels, labels[0]) >= 0 ? labels[1] : labels[0];
        var name = string.Concat(KeyWords.SplitIntoWords(label).Select(w => char.ToUpperInvariant(w[0]) + w.Substring(1)));
        return name.Length == 0 ? "Remote" : name;
    }
}
