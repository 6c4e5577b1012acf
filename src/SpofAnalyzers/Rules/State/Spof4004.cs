namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4004: cookies are encrypted with keys that only this machine has. When it is replaced, every user is signed out and every open form
/// fails; a second replica rejects the cookies of the first.
/// </summary>
internal sealed class Spof4004() : OperationRule(Rule)
{
    private const string ShareKeys =
        "Call PersistKeysToDbContext (package Microsoft.AspNetCore.DataProtection.EntityFrameworkCore)";

    private const string Fix =
        "Store the keys where all replicas can read them. Use 'PersistKeysToDbContext' (package Microsoft.AspNetCore.DataProtection.EntityFrameworkCore), 'PersistKeysToStackExchangeRedis' (package Microsoft.AspNetCore.DataProtection.StackExchangeRedis) or 'PersistKeysToAzureBlobStorage' (package Azure.Extensions.AspNetCore.DataProtection.Blobs).";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4004",
        DiagnosticSeverity.Warning,
        "Data Protection keys are not shared",
        "'{0}' {1}.",
        "Data Protection keys protect authentication cookies, sessions and antiforgery tokens. Keys that are stored on one machine are lost with it, and other replicas cannot read what they protect."
    );

    /// <summary>Calls that make the application issue protected cookies or tokens, the most telling first, with the type that declares them.</summary>
    private static readonly (string Name, string Type)[] Issuers =
    [
        ("AddDataProtection", "DataProtectionServiceCollectionExtensions"),
        ("AddCookie", "CookieExtensions"),
        ("AddIdentity", "IdentityServiceCollectionExtensions"),
        ("AddDefaultIdentity", "IdentityServiceCollectionUIExtensions"),
        ("AddIdentityCookies", "IdentityCookieAuthenticationBuilderExtensions"),
        ("AddIdentityApiEndpoints", "IdentityServiceCollectionExtensions"),
        ("AddMicrosoftIdentityWebApp", "MicrosoftIdentityWebAppAuthenticationBuilderExtensions"),
        ("AddMicrosoftIdentityWebAppAuthentication", "MicrosoftIdentityWebAppServiceCollectionExtensions"),
        ("AddSession", "SessionServiceCollectionExtensions"),
        ("AddControllersWithViews", "MvcServiceCollectionExtensions"),
        ("AddRazorPages", "MvcServiceCollectionExtensions"),
        ("AddMvc", "MvcServiceCollectionExtensions"),
        ("AddRazorComponents", "RazorComponentsServiceCollectionExtensions"),
        ("AddAntiforgery", "AntiforgeryServiceCollectionExtensions"),
    ];

    /// <summary>Calls of IdentityServer and OpenIddict by which each instance makes the keys of its tokens itself.</summary>
    private static readonly string[] TokenKeys =
    [
        "AddDeveloperSigningCredential",
        "AddDevelopmentSigningCertificate",
        "AddDevelopmentEncryptionCertificate",
        "AddEphemeralSigningKey",
        "AddEphemeralEncryptionKey",
    ];

    /// <summary>Names that show pages or forms, whose tokens are what MVC protects.</summary>
    private static readonly string[] Pages =
    [
        "View",
        "PartialView",
        "ViewResult",
        "PageModel",
        "MapRazorPages",
        "TempData",
        "IAntiforgery",
        "ValidateAntiForgeryToken",
        "AutoValidateAntiforgeryToken",
        "AutoValidateAntiforgeryTokenAttribute",
    ];

    public override IReadOnlyList<string> Calls =>
        [.. Issuers.Select(i => i.Name), .. TokenKeys, "UseEphemeralDataProtectionProvider", "PersistKeysToFileSystem"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation.Syntax is InvocationExpressionSyntax syntax
            && TreeNames.NameOf(syntax) is { } method
            && TokenKeys.Contains(method)
        )
        {
            // The methods have distinctive names, so a call into a missing package counts too.
            var isOfLibrary =
                operation is IInvalidOperation or { Type.Name: "IIdentityServerBuilder" or "OpenIddictServerBuilder" };
            return isOfLibrary && MayRunInProduction(operation) ? OfTokenKeys(operation) : null;
        }

        if (operation is not IInvocationOperation { TargetMethod: { ContainingType.Name: var type, Name: var name } } call)
        {
            return null;
        }

        if (type == "DataProtectionBuilderExtensions")
        {
            return !MayRunInProduction(call) ? null
                : name == "UseEphemeralDataProtectionProvider"
                && !(RegistrationBranch.IsConditional(operation.Syntax) && HasOther(context, cancellationToken))
                    ? FindingAt(call, "loses its keys on restart. Users are signed out. " + ShareKeys, DiagnosticSeverity.Warning)
                : name == "PersistKeysToFileSystem" ? OfFolder(call)
                : null;
        }

        return
            Issuers.Contains((name, type))
            && !DevelopmentOnly.Covers(operation)
            && IsFirst(call, context, cancellationToken)
            && !IsConfigured(context, cancellationToken)
            ? FindingAt(call, "uses machine-local keys. Other replicas reject its cookies. " + ShareKeys, DiagnosticSeverity.Info)
            : null;
    }

    /// <summary>Whether the folder is a volume that replicas share, only the platform knows; a network share is one.</summary>
    private RuleFinding? OfFolder(IInvocationOperation call)
    {
        var path = call.Arguments.Argument("directory")?.Core() is IObjectCreationOperation { Arguments: [{ Value: var given }] }
            ? given.ConstantValue
            : default;
        return path is { HasValue: true, Value: string folder }
            ? folder.StartsWith(@"\\", StringComparison.Ordinal)
                ? null
                : FindingAt(call, Message("'" + folder + "'"), DiagnosticSeverity.Info, folder)
            : FindingAt(call, Message("a folder"), DiagnosticSeverity.Info, "");

        static string Message(string where) =>
            $"stores the keys in {where}. Replicas that do not share it reject each other's cookies. Mount it from a shared volume, or use a shared key store";
    }

    private RuleFinding FindingAt(
        IOperation call,
        string message,
        DiagnosticSeverity severity,
        string folder = "~/.aspnet/DataProtection-Keys"
    )
    {
        var method = TreeNames.NameOf((InvocationExpressionSyntax)call.Syntax)!;
        return Finding(call.NameLocation(), Fix, method, message) with
        {
            Severity = severity,

            // Many who ask for views render no form.
            Replicated = method is "AddMvc" or "AddControllersWithViews"
                ? null
                : ("they reject each other's cookies and forms", folder),
            Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "inProcessState"),
        };
    }

    /// <summary>One finding for the application: at its most telling call.</summary>
    private static bool IsFirst(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        Issuers
            .Where(i => i.Name is not ("AddMvc" or "AddControllersWithViews") || !ServesProgramsOnly(context, cancellationToken))
            .SelectMany(i =>
                CallSearch
                    .CallsByName(i.Name, context, cancellationToken)
                    .Where(c => c.TargetMethod.ContainingType?.Name == i.Type && !DevelopmentOnly.Covers(c))
            )
            .FirstOrDefault()
            ?.Syntax == call.Syntax;

    private static bool IsConfigured(FactContext context, CancellationToken cancellationToken) =>
        HasRepository(context, cancellationToken)
        || CallSearch.Mentions(context, cancellationToken, "PersistKeysToFileSystem", "UseEphemeralDataProtectionProvider")
        || CallSearch.Says("ReadOnlyDataProtectionKeyDirectory", context, cancellationToken)
        || context.Configuration.HasKey(k => k.EndsWith("ReadOnlyDataProtectionKeyDirectory", StringComparison.OrdinalIgnoreCase))
        || HostSetup
            .SetupInCompilation(context)
            .MayConfigureElsewhere(
                ["DataProtection"],
                ["AddDataProtection", "IXmlRepository", "XmlRepository", "KeyManagementOptions"],
                cancellationToken
            );

    /// <summary>True when another arm may give the keys a longer life.</summary>
    private static bool HasOther(FactContext context, CancellationToken cancellationToken) =>
        HasRepository(context, cancellationToken) || CallSearch.Mentions(context, cancellationToken, "PersistKeysToFileSystem");

    /// <summary>True when keys are given a place other than a folder.</summary>
    private static bool HasRepository(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.AnyName(
            n => n.StartsWith("PersistKeysTo", StringComparison.Ordinal) && n != "PersistKeysToFileSystem",
            context,
            cancellationToken
        ) || CallSearch.Mentions(context, cancellationToken, "XmlRepository", "IXmlRepository");

    private static bool MayRunInProduction(IOperation call) =>
        !DevelopmentOnly.Covers(call) && !RegistrationBranch.IsOutsideOfProduction(call.Syntax);

    /// <summary>True when its controllers are in sight, and none shows a page.</summary>
    private static bool ServesProgramsOnly(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.Mentions(context, cancellationToken, "ApiController", "ControllerBase", "Controller")
        && !CallSearch.Mentions(context, cancellationToken, Pages);

    /// <summary>A conditional call is information, because its branch may not run in production.</summary>
    private RuleFinding OfTokenKeys(IOperation call)
    {
        var isCertain = !RegistrationBranch.IsConditional(call.Syntax);
        var finding = FindingAt(
            call,
            "creates a token key per instance. Other replicas reject its tokens, and replacing it signs users out. Give all replicas the same certificate",
            isCertain ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info
        );
        return finding with
        {
            Fix =
                "Give all replicas the same certificate. Use 'AddSigningCredential', 'AddSigningCertificate' or 'AddEncryptionCertificate'.",
            Replicated = null,
        };
    }
}
