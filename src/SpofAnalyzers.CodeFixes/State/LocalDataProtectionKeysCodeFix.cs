using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4004 by storing the Data Protection keys in the database of the program, or else in its Redis server.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(LocalDataProtectionKeysCodeFix))]
public sealed class LocalDataProtectionKeysCodeFix() : SpofCodeFix(RuleIds.LocalDataProtectionKeys)
{
    private const string Namespace = "Microsoft.AspNetCore.DataProtection";
    private const string Definition =
        "CREATE TABLE shared_keys (application varchar(150), id int, content text NOT NULL, PRIMARY KEY (application, id))";
    private const string Caution =
        "Whoever can read the stored keys can forge cookies. Older cookies and links stay valid only on the machine that has the old keys. "
        + "An instance that starts during an outage of the store waits for its connection attempts, and then uses local keys.";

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

    private static readonly HelperClass Fallback = new("LocalKeyFallback", "LocalKeyFallback")
    {
        Usings =
        [
            "System",
            "System.Linq",
            "System.Security.Cryptography",
            Namespace,
            SharedDatabase.ServicesNamespace,
            "Microsoft.Extensions.Hosting",
            "Microsoft.Extensions.Options",
        ],
        RequiredTypes = [],
        RelatedNames = [],
        RequiresOwnFile = true,
    };

    private protected override ValueTask<CodeEdit?> CreateEditAsync(FixContext context) => new(CreateEdit(context));

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (
            context.GetProperty(FindingKeys.UsesDefaultKeys) is null
            || HasOtherKeySettings(context)
            || ServiceRegistrationSite.Find(context) is not { } site
        )
        {
            return null;
        }

        if (context.FindMention(DurableUses) is { } use)
        {
            return CodeEdit.Refuse(
                $"The existing keys may protect stored data ({FixContext.FormatLocation(use)}), which a new store would make unreadable. "
                    + "Copy the key files to a shared store. Keep the application name; by default, it is the content root with a trailing slash."
            );
        }

        var helpers = new HelperWriter(context);
        var hasName = context.FindMention("SetApplicationName", "ApplicationDiscriminator") is not null;
        var name = CodeSnippets.GetApplicationName(context.Model.Compilation);
        var setup = $"{site.Services}.AddDataProtection()" + (hasName ? "" : $".SetApplicationName(\"{name}\")");
        var fallback =
            $"{helpers.Use(Fallback, site.Statement)}.AddTo({site.Services}{(hasName ? ", hadApplicationName: true" : "")});";
        if (SharedDatabase.Find(context) is { } database)
        {
            var repository = helpers.Use(CreateRepository(database), site.Statement);
            return new(
                $"Store the Data Protection keys in the database that {database.Service.Name} uses",
                Insert($"{setup};", $"{repository}.AddTo({site.Services});", fallback)
            )
            {
                UnsafeReason = SharedDatabase.DescribeSchemaChange(Definition),
                Caution = Caution,
            };
        }

        if (ExistingConnections.FindRedisOptions(site.Statement, context) is { } redisOptions)
        {
            return CodeEdit.Refuse(
                $"The Redis client gets options in code ({FixContext.FormatLocation(redisOptions)}), which a second connection would lack. "
                    + "Call PersistKeysToStackExchangeRedis with that client, and SetApplicationName."
            );
        }

        if (ExistingConnections.FormatRedis(site.Statement, context) is not { } connection)
        {
            return SharedDatabase.DescribeChoice(context) is { } choice
                ? CodeEdit.Refuse($"{choice} Call PersistKeysToDbContext for one of them, and SetApplicationName.")
                : null;
        }

        if (!context.HasType($"{Namespace}.StackExchangeRedisDataProtectionBuilderExtensions"))
        {
            return CodeEdit.RequirePackage($"{Namespace}.StackExchangeRedis");
        }

        var client = context.FormatType("StackExchange.Redis.ConnectionMultiplexer", site.Statement);
        var (store, options) = (
            context.FindUnusedName("keyStore", site.Statement),
            context.FindUnusedName("redis", site.Statement)
        );
        var changes = Insert(
            $"var {store} = new System.Lazy<{client}>(() =>",
            $"    {client}.Connect({connection}!, {options} => {options}.AbortOnConnectFail = false));",
            setup,
            $"    .PersistKeysToStackExchangeRedis(() => {store}.Value.GetDatabase(), \"{name}.DataProtection\");",
            fallback
        );
        return new("Store the Data Protection keys in Redis", changes)
        {
            UnsafeReason = null,
            Caution =
                $"Redis must persist the keys. If it loses them, restart all instances; users must sign in again. {Caution}",
        };

        IReadOnlyList<SourceChange> Insert(params string[] lines) =>
            helpers.AddDeclarations([
                site.Insert(lines),
                .. TextEdits.Import(Namespace, "DataProtectionBuilderExtensions", site.Statement, context.Model),
            ]);
    }

    /// <summary>Returns true if some branch stores or encrypts the keys, which the edit would override or could not read.</summary>
    private static bool HasOtherKeySettings(FixContext context) =>
        context.Application.Trees.Any(tree =>
            Code.SyntaxNameIndex.Get(tree, context.CancellationToken)
                .FindCallNames(
                    "PersistKeysTo*",
                    "ProtectKeysWith*",
                    "DisableAutomaticKeyGeneration",
                    "UseEphemeralDataProtectionProvider"
                )
                .Any()
        );

    private static HelperClass CreateRepository(SharedDatabase database) =>
        database.Table with
        {
            Name = "DatabaseKeyRepository",
            Template = "DatabaseKeyRepository",
            Usings =
            [
                "System.Collections.Generic",
                "System.Data.Common",
                "System.Xml.Linq",
                $"{Namespace}.KeyManagement",
                $"{Namespace}.Repositories",
                SharedDatabase.ServicesNamespace,
            ],
            Values = [("Definition", Definition)],
            Dependency = database.Table,
        };
}
