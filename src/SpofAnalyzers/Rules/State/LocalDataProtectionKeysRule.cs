namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4004: Reports Data Protection keys that exist on only one machine. Replacing the machine signs out every user and
/// invalidates open forms, and replicas reject each other's cookies.
/// </summary>
internal sealed class LocalDataProtectionKeysRule() : OperationRule(Rule)
{
    private const string ShareKeysAdvice =
        "Call PersistKeysToDbContext (package Microsoft.AspNetCore.DataProtection.EntityFrameworkCore)";

    private const string OtherBranchCaveat = "production may take another branch";

    private const string SharedVolumeCaveat = "the files may be on a shared volume";

    private const string FixText =
        "Store the Data Protection keys where all replicas can read them, with a 'PersistKeysTo' method. Use 'PersistKeysToDbContext' (package Microsoft.AspNetCore.DataProtection.EntityFrameworkCore), 'PersistKeysToStackExchangeRedis' (package Microsoft.AspNetCore.DataProtection.StackExchangeRedis) or 'PersistKeysToAzureBlobStorage' (package Azure.Extensions.AspNetCore.DataProtection.Blobs). A database needs the table of the keys first, which 'EnsureCreated' does not add to an existing database.";

    internal static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.LocalDataProtectionKeys,
        DiagnosticSeverity.Warning,
        "Data Protection keys are not shared",
        "'{0}' {1}.",
        "Data Protection keys protect authentication cookies, sessions and antiforgery tokens. Keys that are stored on one machine are lost with it, and other replicas cannot read what they protect."
    );

    /// <summary>
    /// The methods that make an application issue protected cookies or tokens, with their declaring types. The most specific
    /// methods come first.
    /// </summary>
    private static readonly (string Name, string Type)[] CookieIssuingMethods =
    [
        ("AddDataProtection", "DataProtectionServiceCollectionExtensions"),
        .. CookieSignInMethods.All,
        ("AddIdentityApiEndpoints", "IdentityServiceCollectionExtensions"),
        ("AddBearerToken", "BearerTokenExtensions"),
        ("AddDefaultTokenProviders", "IdentityBuilderExtensions"),
        ("AddSession", "SessionServiceCollectionExtensions"),
        ("AddControllersWithViews", "MvcServiceCollectionExtensions"),
        ("AddRazorPages", "MvcServiceCollectionExtensions"),
        ("AddMvc", "MvcServiceCollectionExtensions"),
        ("AddRazorComponents", "RazorComponentsServiceCollectionExtensions"),
        ("AddAntiforgery", "AntiforgeryServiceCollectionExtensions"),
    ];

    private static readonly string[] SignInTokenMethodNames = ["AddIdentityApiEndpoints", "AddBearerToken", "AddIdentityServer"];

    /// <summary>The IdentityServer and OpenIddict methods that make each instance generate its own token keys.</summary>
    private static readonly string[] PerInstanceTokenKeyMethodNames =
    [
        "AddDeveloperSigningCredential",
        "AddDevelopmentSigningCertificate",
        "AddDevelopmentEncryptionCertificate",
        "AddEphemeralSigningKey",
        "AddEphemeralEncryptionKey",
    ];

    /// <summary>The names of the framework members that protect data, cookies, tokens or forms.</summary>
    private static readonly string[] KeyUseNames =
    [
        "CreateProtector",
        "OnPost",
        "OnPostAsync",
        "BindProperty",
        "SignInManager",
        "GeneratePasswordResetTokenAsync",
        "GenerateEmailConfirmationTokenAsync",
        "AddInteractiveServerComponents",
        "AddServerSideBlazor",
        "SupplyParameterFromForm",
        "TempData",
        "IAntiforgery",
        "ValidateAntiForgeryToken",
        "AutoValidateAntiforgeryToken",
        "AutoValidateAntiforgeryTokenAttribute",
    ];

    /// <summary>The names that indicate pages or forms, whose antiforgery tokens MVC protects.</summary>
    private static readonly string[] PageOrFormIndicatorNames =
    [
        "View",
        "PartialView",
        "ViewResult",
        "PageModel",
        "MapRazorPages",
        .. KeyUseNames,
    ];

    /// <summary>The methods that make the keys available, but that many programs call without protecting anything.</summary>
    private static readonly string[] GeneralSetupNames =
    [
        "AddDataProtection",
        "AddMvc",
        "AddControllersWithViews",
        "AddRazorPages",
        "AddRazorComponents",
        "AddAntiforgery",
        "AddIdentity",
        "AddDefaultTokenProviders",
    ];

    public override RuleTraits Traits { get; } =
        new(RuleSubject.State, RequiredUse.Execution, "local keys", "share the keys") { Content = "the Data Protection keys" };

    public override IReadOnlyList<string> CalledMethodNames =>
        [
            .. CookieIssuingMethods.Select(i => i.Name),
            .. PerInstanceTokenKeyMethodNames,
            "UseEphemeralDataProtectionProvider",
            "PersistKeysToFileSystem",
        ];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation.Syntax is InvocationExpressionSyntax syntax
            && SyntaxNameIndex.GetSimpleName(syntax) is { } method
            && PerInstanceTokenKeyMethodNames.Contains(method)
        )
        {
            // The methods have distinctive names, so a call into a missing package counts too.
            var isTokenServerCall =
                operation is IInvalidOperation or { Type.Name: "IIdentityServerBuilder" or "OpenIddictServerBuilder" };
            if (!isTokenServerCall || !MayRunInProduction(operation))
            {
                return null;
            }

            return AnalyzeTokenKey(operation, FindKeyFile(syntax), context, cancellationToken);
        }

        if (operation is not IInvocationOperation { TargetMethod: { ContainingType.Name: var type, Name: var name } } call)
        {
            return null;
        }

        if (type == "DataProtectionBuilderExtensions")
        {
            return MayRunInProduction(call) ? AnalyzeKeyStorageCall(call, context, cancellationToken) : null;
        }

        return CookieIssuingMethods.Contains((name, type)) && !DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            ? AnalyzeDefaultKeys(call, context, cancellationToken)
            : null;
    }

    private RuleFinding? AnalyzeDefaultKeys(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var storage = FindKeyStorageCalls(context, cancellationToken).ToList();
        if (IsAlternativeToKeyStorage(call, storage))
        {
            return CreateDefaultKeysFinding(call, OtherBranchCaveat);
        }

        var optionalStorage = OptionalProtection.Find([call.Syntax], storage, context, cancellationToken);
        if (
            (storage.Count > 0 && optionalStorage is null)
            || !IsPrimaryCookieIssuingCall(call, hasKeyStorage: storage.Count > 0, context, cancellationToken)
            || HasOtherKeyStorage(context, cancellationToken)
            || IsDecidedByHost(context, cancellationToken)
        )
        {
            return null;
        }

        // The program that references a library may configure the keys.
        var isCertain = !context.Options.IsServerLibrary && AreKeysUsed(context, cancellationToken);
        return CreateDefaultKeysFinding(call, caveat: null)
            .WithHostCaveat("no feature of a program is known to use these keys", !isCertain)
            .WithCaveat("no sign-in is known to use these keys", isCertain && !HasSignIn(context, cancellationToken))
            .WithProperty(FindingKeys.HasNoKnownKeyUse, isCertain ? null : "true")
            .WithProtection(optionalStorage);
    }

    private RuleFinding CreateDefaultKeysFinding(IInvocationOperation call, string? caveat) =>
        CreateKeyStorageFinding(call, "uses machine-local keys.\nOther replicas reject its cookies.\n" + ShareKeysAdvice, caveat)
            .WithProperty(FindingKeys.UsesDefaultKeys, "true");

    /// <summary>Returns true for <c>AddDataProtection</c> in a branch that excludes all calls that store the keys.</summary>
    private static bool IsAlternativeToKeyStorage(IInvocationOperation call, List<SyntaxNode> storage) =>
        call.TargetMethod.Name == "AddDataProtection"
        && MayRunInProduction(call)
        && storage.Count > 0
        && storage.TrueForAll(other =>
            BranchAnalysis.AreMutuallyExclusive(other, call.Syntax) || BranchAnalysis.AreMutuallyExclusive(call.Syntax, other)
        );

    private RuleFinding? AnalyzeKeyStorageCall(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var name = call.TargetMethod.Name;
        if (
            name == "UseEphemeralDataProtectionProvider"
            && !(RegistrationConditions.IsConditional(call.Syntax) && HasPersistentKeyStorage(context, cancellationToken))
        )
        {
            return CreateKeyStorageFinding(
                call,
                "loses its keys on restart.\nUsers are signed out.\n" + ShareKeysAdvice,
                caveat: null
            );
        }

        return name == "PersistKeysToFileSystem" ? AnalyzeKeyFolder(call) : null;
    }

    /// <summary>
    /// Reports keys that are stored in a folder, unless it is a UNC path. The code does not show whether any other folder is a
    /// shared volume, so the finding is informational.
    /// </summary>
    private RuleFinding? AnalyzeKeyFolder(IInvocationOperation call)
    {
        var path = call.Arguments.FindArgument("directory")?.UnwrapConversionsAndAwaits()
            is IObjectCreationOperation { Arguments: [{ Value: var pathArgument }] }
            ? pathArgument.ConstantValue
            : default;
        if (path is not { HasValue: true, Value: string folder })
        {
            return CreateKeyStorageFinding(call, FormatMessage("a folder"), SharedVolumeCaveat, folder: "");
        }

        return folder.StartsWith(@"\\", StringComparison.Ordinal)
            ? null
            : CreateKeyStorageFinding(call, FormatMessage("'" + folder + "'"), SharedVolumeCaveat, folder);

        static string FormatMessage(string folderDescription) =>
            $"stores the keys in {folderDescription}.\nReplicas that do not share it reject each other's cookies.\nMount it from a shared volume, or use a shared key store";
    }

    private RuleFinding CreateKeyStorageFinding(
        IOperation call,
        string message,
        string? caveat,
        string folder = "~/.aspnet/DataProtection-Keys"
    )
    {
        var method = SyntaxNameIndex.GetSimpleName((InvocationExpressionSyntax)call.Syntax)!;
        return CreateFinding(call.GetNameLocation(), FixText, method, message) with
        {
            Caveat = caveat,

            // Many applications add MVC views but render no forms.
            MultiReplicaImpact =
                caveat is not null && method is "AddMvc" or "AddControllersWithViews"
                    ? null
                    : ("they reject each other's cookies and forms", folder),
            Properties = ImmutableDictionary<string, string?>.Empty.Add(FindingKeys.DependencyKind, "inProcessState"),
        };
    }

    /// <summary>Returns true if the call is the most specific cookie-issuing call, so the application is reported once.</summary>
    private static bool IsPrimaryCookieIssuingCall(
        IInvocationOperation call,
        bool hasKeyStorage,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var relevantMethods = CookieIssuingMethods.Where(method =>
            method.Name is not ("AddMvc" or "AddControllersWithViews") || !IsApiOnlyApplication(context, cancellationToken)
        );

        // A condition that skips the key store usually skips 'AddDataProtection' too, but not the feature that uses the keys.
        var primaryCall = relevantMethods
            .OrderBy(method => hasKeyStorage && method.Name == "AddDataProtection")
            .SelectMany(method => FindProductionCalls(method.Name, method.Type))
            .FirstOrDefault();
        return primaryCall?.Syntax == call.Syntax;

        IEnumerable<IInvocationOperation> FindProductionCalls(string methodName, string typeName) =>
            CallSearch
                .FindCallsByName(methodName, context, cancellationToken)
                .Where(c =>
                    c.TargetMethod.ContainingType?.Name == typeName
                    && !Callers.Get(context).IsReachedOnlyInDevelopment(c, cancellationToken)
                    && SetupCalls.MayRun(c.Syntax, context, cancellationToken)
                );
    }

    /// <summary>Returns true if the default keys are replaced without a <c>PersistKeysTo…</c> call in the source.</summary>
    private static bool HasOtherKeyStorage(FactContext context, CancellationToken cancellationToken)
    {
        if (
            HasCustomRepository(context, cancellationToken)
            || CallSearch
                .FindCallsByName("UseEphemeralDataProtectionProvider", context, cancellationToken)
                .Any(call => MayRunInProduction(call) && !RegistrationConditions.IsConditional(call.Syntax))
        )
        {
            return true;
        }

        var hasReadOnlyKeyDirectory =
            CallSearch.ContainsWord("ReadOnlyDataProtectionKeyDirectory", context, cancellationToken)
            || context.Configuration.HasKey(k =>
                k.EndsWith("ReadOnlyDataProtectionKeyDirectory", StringComparison.OrdinalIgnoreCase)
            );
        if (hasReadOnlyKeyDirectory)
        {
            return true;
        }

        return HostSetupMethods
            .Get(context)
            .IsUsedInReference("PersistKeysTo", ["IXmlRepository", "KeyManagementOptions"], cancellationToken);
    }

    /// <summary>Returns true if the keys protect the cookies or tokens of users. Otherwise, their loss only voids forms and links.</summary>
    private static bool HasSignIn(FactContext context, CancellationToken cancellationToken) =>
        CookieSignInMethods
            .All.Select(method => method.Name)
            .Concat(SignInTokenMethodNames)
            .SelectMany(name => CallSearch.FindCallsInProgram(name, context, cancellationToken))
            .Any(MayRunInProduction);

    /// <summary>Returns true if a feature of the program protects data with the keys.</summary>
    private static bool AreKeysUsed(FactContext context, CancellationToken cancellationToken)
    {
        var features = CookieIssuingMethods.Select(method => method.Name).Except(GeneralSetupNames);
        return features
                .SelectMany(name => CallSearch.FindCallsInProgram(name, context, cancellationToken))
                .Any(MayRunInProduction)
            || KeyUseNames.Any(name =>
                context.Sources.AllCompilations.Any(c => FileWordFilter.FindFiles(c, name, cancellationToken).Count > 0)
            );
    }

    /// <summary>Returns true if a project that references this library configures the keys, or is itself reported.</summary>
    private static bool IsDecidedByHost(FactContext context, CancellationToken cancellationToken)
    {
        // A program also runs by itself, even if a test helper references it.
        var isProgram = context.Compilation.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary;
        var hosts = context
            .Sources.ReferencingCompilations.Where(host =>
                !isProgram || host.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary
            )
            .ToList();
        var features = CookieIssuingMethods
            .Select(method => method.Name)
            .Where(name => name is not ("AddMvc" or "AddControllersWithViews"));
        var persistsKeys =
            hosts.Count > 0
            && context
                .Sources.OtherCompilations.SelectMany(c => FileWordFilter.FindFiles(c, "AddDataProtection", cancellationToken))
                .Any(tree =>
                    context
                        .Options.Models.FindStoreReplacements(
                            VolatileStoreKind.Keys,
                            SyntaxNameIndex.Get(tree, cancellationToken)
                        )
                        .Any()
                );
        return persistsKeys
            || features.Any(name => hosts.Any(host => FileWordFilter.FindFiles(host, name, cancellationToken).Count > 0));
    }

    /// <summary>Returns true if the code persists the keys somewhere, possibly in another branch.</summary>
    private static bool HasPersistentKeyStorage(FactContext context, CancellationToken cancellationToken) =>
        FindKeyStorageCalls(context, cancellationToken).Any() || HasCustomRepository(context, cancellationToken);

    private static bool HasCustomRepository(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.ContainsAnyIdentifier(context, cancellationToken, "XmlRepository", "IXmlRepository");

    /// <summary>Returns the <c>PersistKeysTo…</c> calls that may run in production, including those of missing packages.</summary>
    private static IEnumerable<SyntaxNode> FindKeyStorageCalls(FactContext context, CancellationToken cancellationToken) =>
        from tree in context.Trees.Concat(HostSetupMethods.Get(context).GetLibraryFiles(cancellationToken))
        let names = SyntaxNameIndex.Get(tree, cancellationToken)
        from name in context.Options.Models.FindStoreReplacements(VolatileStoreKind.Keys, names)
        from call in names.GetCalls(name)
        where SetupCalls.MayRun(call, context, cancellationToken)
        select call;

    private static bool MayRunInProduction(IOperation call) =>
        !DevelopmentOnlyCode.IsDevelopmentOnly(call) && !RegistrationConditions.IsInNonProductionBranch(call.Syntax);

    /// <summary>Returns true if the project declares controllers and none of its code renders a page or a form.</summary>
    private static bool IsApiOnlyApplication(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.ContainsAnyIdentifier(context, cancellationToken, "ApiController", "ControllerBase", "Controller")
        && !CallSearch.ContainsAnyIdentifier(context, cancellationToken, PageOrFormIndicatorNames);

    /// <summary>Returns the file argument of <c>AddDeveloperSigningCredential(persistKey, filename)</c>, or null.</summary>
    private static ExpressionSyntax? FindKeyFile(InvocationExpressionSyntax call)
    {
        if (SyntaxNameIndex.GetSimpleName(call) != "AddDeveloperSigningCredential")
        {
            return null;
        }

        var arguments = call.ArgumentList.Arguments;
        var file = arguments.FirstOrDefault(argument => argument.NameColon?.Name.Identifier.ValueText == "filename");
        file ??= arguments.Skip(1).Take(1).FirstOrDefault(argument => argument.NameColon is null);
        return file?.Expression is LiteralExpressionSyntax { Token.Value: null } ? null : file?.Expression;
    }

    /// <summary>
    /// Reports a generated token key, unless its file has a UNC path. The finding is informational if the file may be on a shared
    /// volume, or if the call is conditional and so may not run in production.
    /// </summary>
    private RuleFinding? AnalyzeTokenKey(
        IOperation call,
        ExpressionSyntax? file,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (file is null)
        {
            return CreateTokenKeyFinding(
                call,
                "creates a token key per instance.\nOther replicas reject its tokens, and replacing it signs users out.\nGive all replicas the same certificate",
                RegistrationConditions.IsConditional(call.Syntax) ? OtherBranchCaveat : null
            );
        }

        var path = context.GetSemanticModel(file.SyntaxTree).GetConstantValue(file, cancellationToken).Value as string;
        if (path?.StartsWith(@"\\", StringComparison.Ordinal) == true)
        {
            return null;
        }

        return CreateTokenKeyFinding(
            call,
            "reads its token key from a file.\nReplicas that do not share the file reject each other's tokens.\nPut it on a shared volume, or use one certificate",
            SharedVolumeCaveat
        );
    }

    private RuleFinding CreateTokenKeyFinding(IOperation call, string message, string? caveat)
    {
        var finding = CreateKeyStorageFinding(call, message, caveat);
        return finding with
        {
            Fix =
                "Give all replicas the same certificate. Use 'AddSigningCredential', 'AddSigningCertificate' or 'AddEncryptionCertificate'.",
            MultiReplicaImpact = null,
        };
    }
}
