using Spof.Shared;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4004 by storing the Data Protection keys in the database of the program, or in its Redis server.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(LocalDataProtectionKeysCodeFix))]
public sealed class LocalDataProtectionKeysCodeFix() : SpofCodeFix(RuleIds.LocalDataProtectionKeys)
{
    private const string Namespace = "Microsoft.AspNetCore.DataProtection";
    private const string Redis = "StackExchange.Redis";
    private const string SignInReason = "Users must sign in again once, and links with older tokens stop working.";
    private const string Caution =
        "Whoever can read the stored keys can forge cookies. A new instance needs the store to sign users in.";

    /// <summary>The members with which a program protects data that it may store, or manages the keys itself.</summary>
    private static readonly string[] DurableUses =
    [
        "CreateProtector",
        "GetDataProtector",
        "IDataProtectionProvider",
        "IKeyManager",
        "ProtectedLocalStorage",
        "AddIdentityServer",
        "UseDataProtection",
    ];

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context)
    {
        if (
            context.GetProperty(FindingKeys.UsesDefaultKeys) is null
            || HasOtherKeySettings(context)
            || ServiceRegistrationSite.Find(context) is not { } site
        )
        {
            return new([]);
        }

        if (context.FindMention(DurableUses) is { } use)
        {
            var refusal = CodeEdit.Refuse(
                $"The existing keys may protect stored data ({FixContext.FormatLocation(use)}), which a new store would make unreadable. "
                    + "Copy the key files to a shared store. Keep the application name; by default, it is the content root with a trailing slash."
            );
            return new([refusal]);
        }

        var hasName = context.FindMention("SetApplicationName", "ApplicationDiscriminator") is not null;
        var name = CodeSnippets.GetApplicationName(context.Model.Compilation);
        var setup = $"{site.Services}.AddDataProtection()" + (hasName ? "" : $".SetApplicationName(\"{name}\")");
        return new([UseDatabase(site, setup, context), UseRedis(site, setup, $"\"{name}.DataProtection\"", context)]);
    }

    private static CodeEdit? UseDatabase(ServiceRegistrationSite site, string setup, FixContext context)
    {
        var contexts = SharedDatabase.FindContexts(context);
        if (contexts.Count > 1)
        {
            var names = string.Join(", ", contexts.Select(type => type.Name));
            return CodeEdit.Refuse(
                $"The program has several databases ({names}). Call PersistKeysToDbContext for one of them, and SetApplicationName."
            );
        }

        var declarations = contexts.SelectMany(type => type.DeclaringSyntaxReferences).Select(reference => reference.GetSyntax());
        if (
            declarations.OfType<ClassDeclarationSyntax>().FirstOrDefault(type => type.BaseList is not null) is not { } declaration
        )
        {
            return null;
        }

        var helpers = new HelperWriter(context);
        helpers.Import(site.Statement, Namespace);
        helpers.Reference(Package.DatabaseKeys, declaration, $"{Namespace}.EntityFrameworkCore", SharedDatabase.EntityFramework);
        var type = contexts[0].ToMinimalDisplayString(context.Model, site.Statement.SpanStart);
        SourceChange[] changes =
        [
            site.Insert($"{setup}.PersistKeysToDbContext<{type}>();"),
            TextEdits.Append(declaration.BaseList!, ", IDataProtectionKeyContext"),
            TextEdits.AddMember(declaration, "public DbSet<DataProtectionKey> DataProtectionKeys => Set<DataProtectionKey>();"),
        ];
        return helpers.Complete(
            new($"Store the Data Protection keys in the database of {contexts[0].Name}", changes)
            {
                UnsafeReason =
                    $"You must add the table DataProtectionKeys before you deploy: run 'dotnet ef migrations add DataProtectionKeys', and apply the migration. {SignInReason}",
                Caution =
                    $"{Caution} It reads the keys at startup, so while the database is down, it starts only after the retries of the context: 61 s instead of 1 s in one service.",
            }
        );
    }

    /// <summary>Uses the connection that the program registers. A cache hides its connection, so its setting gives a second one.</summary>
    private static CodeEdit? UseRedis(ServiceRegistrationSite site, string setup, string key, FixContext context)
    {
        var helpers = new HelperWriter(context);
        helpers.Reference(Package.RedisKeys, site.Statement, Namespace, Redis);
        string[] lines;
        if (ExistingConnections.FindRegisteredRedis(site.Statement, context) is { } service)
        {
            helpers.Import(site.Statement, $"{Namespace}.KeyManagement", $"{Namespace}.StackExchangeRedis");
            lines =
            [
                $"{setup};",
                $"{site.Services}.AddOptions<KeyManagementOptions>().Configure<{service}>((keys, redis) =>",
                $"    keys.XmlRepository = new RedisXmlRepository(() => redis.GetDatabase(), {key}));",
            ];
        }
        else if (ConfigurationAccessGenerator.FindVariable(site.Statement, context.Model, IsRedisConnection) is { } variable)
        {
            lines = [$"{setup}.PersistKeysToStackExchangeRedis({variable}, {key});"];
        }
        else if (ExistingConnections.FormatRedis(site.Statement, context) is { } text)
        {
            var connection = $"ConnectionMultiplexer.Connect({text}!, redis => redis.AbortOnConnectFail = false)";
            lines = [$"{setup}.PersistKeysToStackExchangeRedis(", $"    {connection}, {key});"];
        }
        else
        {
            return ExistingConnections.FindRedisOptions(site.Statement, context) is { } options
                ? CodeEdit.Refuse(
                    $"The Redis client gets options in code ({FixContext.FormatLocation(options)}), which a second connection would lack. "
                        + "Call PersistKeysToStackExchangeRedis with that client, and SetApplicationName."
                )
                : null;
        }

        return helpers.Complete(
            new("Store the Data Protection keys in Redis", [site.Insert(lines)])
            {
                UnsafeReason = $"Redis must persist the keys. {SignInReason}",
                Caution =
                    $"{Caution} It reads the keys at startup, so while Redis is down, it starts only after the timeouts of the client.",
            }
        );

        bool IsRedisConnection(ITypeSymbol? type) => context.Application.IsOrInherits(type, $"{Redis}.IConnectionMultiplexer");
    }

    /// <summary>Returns true if some branch stores or encrypts the keys, which the edit would override or could not read.</summary>
    private static bool HasOtherKeySettings(FixContext context) =>
        context.Application.Trees.Any(tree =>
            SyntaxNameIndex
                .Get(tree, context.CancellationToken)
                .FindCallNames(
                    "PersistKeysTo*",
                    "ProtectKeysWith*",
                    "DisableAutomaticKeyGeneration",
                    "UseEphemeralDataProtectionProvider"
                )
                .Any()
        );
}
