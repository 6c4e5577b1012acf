using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4003 by storing the sessions in the Redis or PostgreSQL server that the program already uses.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(InMemorySessionCodeFix))]
public sealed class InMemorySessionCodeFix() : SpofCodeFix(RuleIds.InMemorySession)
{
    private const string Definition =
        "CREATE TABLE distributed_cache (id varchar(449) PRIMARY KEY, value bytea NOT NULL, expiresattime timestamptz NOT NULL, "
        + "slidingexpirationinseconds bigint, absoluteexpiration timestamptz)";
    private const string OtherUsersReason = "All code that uses IDistributedCache then requires that server.";

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if ($"{context.Node}" != "AddSession" || ServiceRegistrationSite.Find(context) is not { } site)
        {
            return null;
        }

        var helpers = new HelperWriter(context);
        var cache = context.FindUnusedName("cache", site.Statement);
        if (ExistingConnections.FormatRedis(site.Statement, context) is { } redis)
        {
            var prefix = CodeSnippets.GetApplicationName(context.Model.Compilation);
            var change = Register("AddStackExchangeRedisCache", $"Configuration = {redis}", $"InstanceName = \"{prefix}:\"");
            helpers.Reference(Package.RedisCache, site.Statement);
            return helpers.Complete(new("Store the sessions in Redis", [change]) { UnsafeReason = OtherUsersReason });
        }

        if (ExistingConnections.FormatPostgres(site.Statement, context) is not { } postgres)
        {
            return null;
        }

        // Without UseWAL, the table is empty after a crash or a promotion (version 1.2.2).
        var registration = Register(
            "AddDistributedPostgresCache",
            $"ConnectionString = {postgres}",
            "SchemaName = \"public\"",
            "TableName = \"distributed_cache\"",
            "CreateIfNotExists = true",
            "UseWAL = true"
        );
        helpers.Reference(Package.PostgresCache, site.Statement);
        return helpers.Complete(
            new("Store the sessions in PostgreSQL", [registration])
            {
                UnsafeReason =
                    $"{OtherUsersReason} It creates a table on first use. If the program may not create schemas and tables, set CreateIfNotExists to false, and run this first: {Definition};",
                Caution = "Cache entries without an expiration expire after 20 minutes without use.",
            }
        );

        SourceChange Register(string method, params string[] settings) =>
            site.Insert([
                $"{site.Services}.{method}({cache} =>",
                "{",
                .. settings.Select(setting => $"    {cache}.{setting};"),
                "});",
            ]);
    }
}
