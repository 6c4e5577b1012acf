using Microsoft.CodeAnalysis.Text;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Plans moving a project's hard-coded addresses to configuration, one at a time. Different addresses get different keys, and
/// every occurrence of the same address gets the same key.
/// </summary>
/// <param name="settings">The text of <c>appsettings.json</c>, or null if the project has none.</param>
/// <param name="canChangeSettings">True if the file can be modified.</param>
/// <param name="reservedKeys">
/// Keys that must not be used, because another settings file sets them, or this file does in the form <c>"Section:Name"</c>.
/// </param>
/// <param name="host">The compilation of the program that has the file, or null.</param>
internal sealed class AddressMovePlanner(
    SourceText? settings,
    bool canChangeSettings,
    IEnumerable<string> reservedKeys,
    Compilation? host = null
)
{
    public const string MoveToSettingsTitle = "Move the address to appsettings.json";

    public const string KeepAsDefaultTitle = "Read the address from configuration, with the current value as the default";

    /// <summary>Generic first labels of host names, which do not identify a service.</summary>
    private static readonly string[] GenericHostLabels = ["www", "api", "app", "rest", "grpc", "services"];

    private readonly Dictionary<string, string> _valuesByReservedKey = reservedKeys
        .Distinct(StringComparer.OrdinalIgnoreCase)
        .ToDictionary(key => key, _ => "", StringComparer.OrdinalIgnoreCase);

    /// <summary>The text of <c>appsettings.json</c>, including all addresses that have been moved so far.</summary>
    public SourceText? SettingsText { get; private set; } = settings;

    /// <summary>
    /// Plans the fix for one address. Returns null if any code that uses the address cannot read configuration.
    /// </summary>
    /// <param name="diagnostic">The diagnostic to fix.</param>
    /// <param name="node">The innermost node at the diagnostic's location.</param>
    /// <param name="model">The semantic model of the document.</param>
    /// <param name="title">The title of the only kind of fix to plan, or null to allow either kind.</param>
    public AddressMove? PlanMove(Diagnostic diagnostic, SyntaxNode node, SemanticModel model, string? title = null)
    {
        node = node is ArgumentSyntax argument ? argument.Expression : node;
        if (node is not LiteralExpressionSyntax literal || !literal.IsKind(SyntaxKind.StringLiteralExpression))
        {
            return null;
        }

        if (!diagnostic.Properties.TryGetValue(FindingKeys.Host, out var hostName) || hostName is null)
        {
            return null;
        }

        if (HardCodedAddressReferences.Find(literal, model) is not { Expressions.Count: > 0 } uses)
        {
            return null;
        }

        if (uses.Expressions.Any(usage => ConfigurationAccessGenerator.FindConfigurationExpression(usage, model) is null))
        {
            return null;
        }

        var text = literal.Token.ValueText;
        var section = ChooseSectionName(text, diagnostic);
        var name = CreateSettingName(hostName, text);

        // A connection string with a password belongs in a secret store, not in a file in the repository.
        var canMove =
            canChangeSettings
            && SettingsText is not null
            && !MayHoldSecret(text)
            && !uses.Expressions.Any(MayReadSectionOfOtherProject);
        var addedSetting = canMove
            ? AppSettingsEditor.AddSetting(SettingsText!, section, name, text, _valuesByReservedKey)
            : null;
        var fixTitle = addedSetting is null ? KeepAsDefaultTitle : MoveToSettingsTitle;
        if (title is not null && title != fixTitle)
        {
            return null;
        }

        if (addedSetting is var (changedSettings, movedKey))
        {
            SettingsText = changedSettings;
            var reads = uses.Expressions.ToDictionary(
                usage => usage,
                usage => ConfigurationAccessGenerator.CreateReadExpression(movedKey, usage, model)
            );
            return new(fixTitle, reads, uses.Declaration);
        }

        var key = AppSettingsEditor.FindAvailableKey(SettingsText, section, name, text, _valuesByReservedKey);
        _valuesByReservedKey[key] = text;
        var readsWithDefault = uses.Expressions.ToDictionary(
            usage => usage,
            usage => ConfigurationAccessGenerator.CreateReadWithDefault(key, usage, model)
        );
        return new(fixTitle, readsWithDefault, UnusedDeclaration: null);
    }

    /// <summary>Returns true if another project passes a section to the enclosing method, which would not find a new key.</summary>
    private bool MayReadSectionOfOtherProject(ExpressionSyntax usage) =>
        host is not null
        && usage.FirstAncestorOrSelf<MethodDeclarationSyntax>() is { } method
        && host.References.OfType<CompilationReference>()
            .Select(reference => reference.Compilation)
            .Append(host)
            .Where(caller => !caller.ContainsSyntaxTree(usage.SyntaxTree))
            .Any(caller => RootConfigurationDetector.IsPassedSectionByAnyCaller(method.Identifier.ValueText, caller));

    /// <summary>
    /// Returns true if the address may contain a secret, such as an API key. Any query value or long path segment with a digit can
    /// be one.
    /// </summary>
    private static bool MayHoldSecret(string address) =>
        Redaction.IsLikelySecret(address)
        || address.Contains('?')
        || address.Split('/').Skip(3).Any(segment => segment.Length >= Redaction.MinSecretLength && segment.Any(char.IsDigit));

    private static string ChooseSectionName(string text, Diagnostic diagnostic)
    {
        if (text.Contains("://"))
        {
            return "Endpoints";
        }

        return text.Contains('=') || diagnostic.Properties.Contains(FindingKeys.DependencyKind, "redis")
            ? "ConnectionOverrides"
            : "Hosts";
    }

    /// <summary>
    /// Derives a setting name from the host, such as <c>Orders</c> from <c>orders.contoso.com</c> or <c>WarehousePartner</c> from
    /// <c>api.warehouse-partner.de</c>.
    /// </summary>
    private static string CreateSettingName(string host, string text)
    {
        var labels = host.Split('.');
        var label = labels.Length > 2 && Array.IndexOf(GenericHostLabels, labels[0]) >= 0 ? labels[1] : labels[0];
        var name = string.Concat(NameTokenizer.SplitIntoWords(label).Select(w => char.ToUpperInvariant(w[0]) + w.Substring(1)));
        if (name.Length > 0 && !char.IsDigit(name[0]))
        {
            return name.TrimEnd("0123456789".ToCharArray());
        }

        return text.Contains(';') ? "Database" : "Remote";
    }
}

/// <summary>Describes the edits that make code read one address from configuration.</summary>
/// <param name="Title">The title of the code action.</param>
/// <param name="Replacements">The expressions to replace, with their replacements.</param>
/// <param name="UnusedDeclaration">The declaration of a constant that is no longer used, or null if there is none.</param>
internal sealed record AddressMove(
    string Title,
    Dictionary<ExpressionSyntax, ExpressionSyntax> Replacements,
    SyntaxNode? UnusedDeclaration
)
{
    /// <summary>Applies several moves to the file that they were planned for.</summary>
    public static SyntaxNode Apply(SyntaxNode root, IReadOnlyList<AddressMove> moves)
    {
        var reads = moves.SelectMany(move => move.Replacements).ToDictionary(read => read.Key, read => read.Value);
        var unusedDeclarations = moves.Select(move => move.UnusedDeclaration).OfType<SyntaxNode>().ToList();
        var trackedRoot = root.TrackNodes(unusedDeclarations.Concat(reads.Keys));
        var replacementsByCurrentNode = reads.ToDictionary(read => trackedRoot.GetCurrentNode(read.Key)!, read => read.Value);
        trackedRoot = trackedRoot.ReplaceNodes(replacementsByCurrentNode.Keys, (old, _) =>
            replacementsByCurrentNode[old].WithTriviaFrom(old)
        );
        foreach (var declaration in unusedDeclarations)
        {
            trackedRoot = RemoveDeclaration(trackedRoot, trackedRoot.GetCurrentNode(declaration)!);
        }

        return trackedRoot;
    }

    /// <summary>Removes a declaration, and keeps the blank lines before it for the code that follows.</summary>
    private static SyntaxNode RemoveDeclaration(SyntaxNode root, SyntaxNode declaration)
    {
        var hasOnlyBlankLines = declaration.GetLeadingTrivia().All(trivia => trivia.IsKind(SyntaxKind.EndOfLineTrivia));
        return root.RemoveNode(
            declaration,
            hasOnlyBlankLines ? SyntaxRemoveOptions.KeepLeadingTrivia : SyntaxRemoveOptions.KeepUnbalancedDirectives
        )!;
    }
}
