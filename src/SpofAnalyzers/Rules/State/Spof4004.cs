namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4004: Reports Data Protection keys that exist on only one machine. Replacing the machine signs out every user and
/// invalidates open forms, and replicas reject each other's cookies.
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

    /// <summary>
    /// The methods that make an application issue protected cookies or tokens, with their declaring types. The most specific
    /// methods come first.
    /// </summary>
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

    /// <summary>The IdentityServer and OpenIddict methods that make each instance generate its own token keys.</summary>
    private static readonly string[] TokenKeys =
    [
        "AddDeveloperSigningCredential",
        "AddDevelopmentSigningCertificate",
        "AddDevelopmentEncryptionCertificate",
        "AddEphemeralSigningKey",
        "AddEphemeralEncryptionKey",
    ];

    /// <summary>The names that indicate pages or forms, whose antiforgery tokens MVC protects.</summary>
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
            return MayRunInProduction(call) ? AnalyzeKeyStorageCall(call, context, cancellationToken) : null;
        }

        if (
            !Issuers.Contains((name, type))
            || DevelopmentOnly.Covers(operation)
            || !IsFirst(call, context, cancellationToken)
            || IsConfigured(context, cancellationToken)
        )
        {
            return null;
        }

        return FindingAt(
            call,
            "uses machine-local keys. Other replicas reject its cookies. " + ShareKeys,
            DiagnosticSeverity.Info
        );
    }

    private RuleFinding? AnalyzeKeyStorageCall(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var name = call.TargetMethod.Name;
        if (
            name == "UseEphemeralDataProtectionProvider"
            && !(RegistrationBranch.IsConditional(call.Syntax) && HasOther(context, cancellationToken))
        )
        {
            return FindingAt(call, "loses its keys on restart. Users are signed out. " + ShareKeys, DiagnosticSeverity.Warning);
        }

        return name == "PersistKeysToFileSystem" ? OfFolder(call) : null;
    }

    /// <summary>
    /// Reports keys that are stored in a folder, unless it is a UNC path. The code does not show whether any other folder is a
    /// shared volume, so the finding is informational.
    /// </summary>
    private RuleFinding? OfFolder(IInvocationOperation call)
    {
        var path = call.Arguments.Argument("directory")?.Core()
            is IObjectCreationOperation { Arguments: [{ Value: var pathArgument }] }
            ? pathArgument.ConstantValue
            : default;
        if (path is not { HasValue: true, Value: string folder })
        {
            return FindingAt(call, Message("a folder"), DiagnosticSeverity.Info, "");
        }

        return folder.StartsWith(@"\\", StringComparison.Ordinal)
            ? null
            : FindingAt(call, Message("'" + folder + "'"), DiagnosticSeverity.Info, folder);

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

            // Many applications add MVC views but render no forms.
            Replicated = method is "AddMvc" or "AddControllersWithViews"
                ? null
                : ("they reject each other's cookies and forms", folder),
            Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "inProcessState"),
        };
    }

    /// <summary>Returns true if the call is the most specific cookie-issuing call, so the application is reported once.</summary>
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

    /// <summary>Returns true if the code persists the keys somewhere, possibly in another branch.</summary>
    private static bool HasOther(FactContext context, CancellationToken cancellationToken) =>
        HasRepository(context, cancellationToken) || CallSearch.Mentions(context, cancellationToken, "PersistKeysToFileSystem");

    /// <summary>Returns true if the code persists the keys to a repository other than the file system.</summary>
    private static bool HasRepository(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.AnyName(
            n => n.StartsWith("PersistKeysTo", StringComparison.Ordinal) && n != "PersistKeysToFileSystem",
            context,
            cancellationToken
        ) || CallSearch.Mentions(context, cancellationToken, "XmlRepository", "IXmlRepository");

    private static bool MayRunInProduction(IOperation call) =>
        !DevelopmentOnly.Covers(call) && !RegistrationBranch.IsOutsideOfProduction(call.Syntax);

    /// <summary>Returns true if the project declares controllers and none of its code renders a page or a form.</summary>
    private static bool ServesProgramsOnly(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.Mentions(context, cancellationToken, "ApiController", "ControllerBase", "Controller")
        && !CallSearch.Mentions(context, cancellationToken, Pages);

    /// <summary>Reports a per-instance token key. A conditional call is informational, as it may not run in production.</summary>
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
