using Microsoft.CodeAnalysis.Operations;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4013 by holding a lock in the database during a migration and the seeding after it.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnlockedMigrationCodeFix))]
public sealed class UnlockedMigrationCodeFix() : SpofCodeFix(RuleIds.UnlockedMigration)
{
    private const string EntityFramework = SharedDatabase.EntityFramework;

    /// <summary>The methods with which DbUp and FluentMigrator select a server.</summary>
    private static readonly (string DbUp, string FluentMigrator, Server Server)[] Providers =
    [
        ("PostgresqlDatabase", "AddPostgres", Server.PostgreSql),
        ("MySqlDatabase", "AddMySql", Server.MySql),
        ("SqlDatabase", "AddSqlServer", Server.SqlServer),
    ];

    private protected override ValueTask<CodeEdit?> CreateEditAsync(FixContext context) => new(CreateEdit(context));

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (
            context.Node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call
            || context.GetOperation(call) is not { } site
            || !CompletesInPlace(site)
            || (FindContext(site, context) ?? FindRunnerConnection(call, context)) is not { Drivers: [var driver, ..] } target
        )
        {
            return null;
        }

        var region = new MigrationRegion(site, context);
        if (region.FindFirst(target.EarliestPosition) is not { } first || region.FindLast(first) is not { } last)
        {
            return null;
        }

        if (
            target.Drivers.Exists(used => used.Server == Server.PostgreSql)
            && !context.HasType("Medallion.Threading.Postgres.PostgresDistributedLock")
        )
        {
            return CodeEdit.RequirePackage("DistributedLock.Postgres");
        }

        var helpers = new HelperWriter(context);
        var name = CodeSnippets.FindUnusedLocalName("migrationLock", site.GetRootOperation().Syntax);
        var statement = $"using var {name} = {helpers.Use(CreateHelper(target, context), call)}.Acquire({target.Argument});";
        var changes = TextEdits.InsertStatementBefore(first.Syntax, statement, context.Model).ToList();
        if (
            last is not IReturnOperation
            && last.Parent is IBlockOperation block
            && block.Operations.Any(next => next.Syntax.SpanStart > last.Syntax.SpanStart && !next.IsImplicit)
        )
        {
            changes.Add(TextEdits.InsertLinesAfter(last.Syntax, $"{name}.Dispose();"));
        }

        return new("Migrate and seed under a database lock", helpers.AddDeclarations(changes))
        {
            UnsafeReason = FindHazard(target, driver, context) ?? region.FindUncoveredWork(first, last),
            Caution = "The lock uses one more connection. An instance waits at startup while another one migrates.",
        };
    }

    /// <summary>Returns false for a task that the statement does not wait for, because the lock would end first.</summary>
    private static bool CompletesInPlace(IOperation site) =>
        site.Type?.Name != nameof(Task)
        || site.GetAncestors()
            .TakeWhile(outer => outer is not IBlockOperation)
            .Any(outer => outer is IAwaitOperation or IInvocationOperation { TargetMethod.Name: "Wait" or "GetResult" });

    private static string? FindHazard(LockTarget target, DatabaseDriver driver, FixContext context)
    {
        if (target.Drivers.Exists(used => used.Server == Server.SqlServer))
        {
            return "The lock was not tested with SQL Server. Start two instances on a test database first.";
        }

        if (target.Drivers.Exists(used => used.Server == Server.MySql))
        {
            return "Check that the server allows GET_LOCK. Percona XtraDB Cluster denies it by default, so the program would not start.";
        }

        if (new FailoverEditor(driver, context).FindOpeningInterceptor() is { } interceptor)
        {
            return $"'{interceptor.Name}' may prepare each connection, but does not run for that of the lock.";
        }

        return
            context
                .Root.DescendantNodes()
                .OfType<SimpleNameSyntax>()
                .FirstOrDefault(name =>
                    name.Identifier.ValueText
                        is "TransactionScope"
                            or "EnsureDeleted"
                            or "EnsureDeletedAsync"
                            or "BeginTransaction"
                            or "BeginTransactionAsync"
                )
                is { } use
            ? $"Check that the lock is not taken inside a transaction, or held while the database is dropped ({FixContext.FormatLocation(use)})."
            : null;
    }

    /// <summary>Returns the context that the call uses or, for ASP.NET Core Identity, a context in scope.</summary>
    private static LockTarget? FindContext(IOperation site, FixContext context)
    {
        var receiver = (site as IInvocationOperation)?.GetReceiver()?.UnwrapConversions();
        if (receiver?.Type?.Name is "UserManager" or "RoleManager")
        {
            var manager = receiver;
            receiver = site.GetEnclosingFunction()
                .Descendants()
                .FirstOrDefault(value =>
                    value is ILocalReferenceOperation or IParameterReferenceOperation or IFieldReferenceOperation
                    && IsContext(value)
                    && !context.Model.LookupSymbols(site.Syntax.SpanStart, name: $"{value.Syntax}").IsEmpty
                );
            if (receiver is null)
            {
                return ResolveContextBeside(manager, context);
            }
        }

        if (receiver is null || !IsRepeatable(receiver) || !(IsContext(receiver) || receiver.Type?.Name == "DatabaseFacade"))
        {
            return null;
        }

        var database = receiver switch
        {
            IInstanceReferenceOperation => "Database",
            _ when IsContext(receiver) => $"{receiver.Syntax}.Database",
            _ => $"{receiver.Syntax}",
        };
        return new(database, DatabaseDriver.FindUsed(context), FindEndOfDeclarations(receiver));

        bool IsContext(IOperation value) => context.Application.IsOrInherits(value.Type, SharedDatabase.ContextType);
    }

    /// <summary>Returns the context of the user accounts from the service provider that a manager of Identity comes from.</summary>
    private static LockTarget? ResolveContextBeside(IOperation manager, FixContext context)
    {
        if (
            manager is not ILocalReferenceOperation local
            || LocalWrites.GetSingleValue(local)?.UnwrapConversions()
                is not IInvocationOperation { TargetMethod.Name: "GetRequiredService" } call
            || call.GetReceiver() is not { } provider
            || !IsRepeatable(provider)
            || SharedDatabase.Find(context) is not { IsContext: true } database
        )
        {
            return null;
        }

        var type = database.Service.ToMinimalDisplayString(context.Model, local.Syntax.SpanStart);
        return new(
            $"{provider.Syntax}.GetRequiredService<{type}>().Database",
            DatabaseDriver.FindUsed(context),
            FindEndOfDeclarations(provider)
        );
    }

    /// <summary>Returns the connection string of DbUp or FluentMigrator.</summary>
    private static LockTarget? FindRunnerConnection(InvocationExpressionSyntax call, FixContext context)
    {
        var isDbUp = SyntaxNameIndex.GetSimpleName(call) == DatabaseMigrations.DbUpMethod;
        var calls = context.Application.Trees.SelectMany(tree =>
            SyntaxNameIndex
                .Get(tree, context.CancellationToken)
                .FindMatchingCalls(isDbUp ? "*Database" : "WithGlobalConnectionString")
        );
        var setups = (
            from setup in calls
            from provider in Providers
            where
                isDbUp
                    ? SyntaxNameIndex.GetSimpleName(setup) == provider.DbUp && $"{setup.Expression}".Contains("DeployChanges")
                    : $"{setup.FirstAncestorOrSelf<StatementSyntax>()}".Contains(provider.FluentMigrator)
            from argument in setup.ArgumentList.Arguments.Take(1)
            select (
                Value: context.GetOperation(argument.Expression)
                    ?? context.GetOperation(argument.Expression.ChildNodes().First()),
                provider.Server
            )
        ).ToList();
        var site = context.GetOperation(call)!;
        if (
            !DatabaseMigrations.IsMigration(site)
            || DatabaseMigrations.EntityFrameworkMethods.Contains(SyntaxNameIndex.GetSimpleName(call))
            || setups is not [({ Type.SpecialType: SpecialType.System_String } value, var server)]
        )
        {
            return null;
        }

        var isInScope = value.GetEnclosingFunction().Syntax == site.GetEnclosingFunction().Syntax && IsRepeatable(value);
        var driver = DatabaseDriver.Get(server);
        var factory = $"{driver.Namespace}.{driver.Namespace.Split('.').Last()}Factory";
        var connectionString = isInScope ? $"{value.Syntax}" : ExistingConnections.Format([value], call, context);
        var earliest = isInScope ? FindEndOfDeclarations(value) : 0;
        return connectionString is null
            ? null
            : new($"{context.FormatType(factory, call)}.Instance, {connectionString}", [driver], earliest);
    }

    private static bool IsRepeatable(IOperation value) =>
        value
            .DescendantsAndSelf()
            .All(part =>
                part
                    is not (
                        IObjectCreationOperation
                        or IAwaitOperation
                        or IConditionalAccessInstanceOperation
                        or IInvocationOperation
                        {
                            TargetMethod.Name: not ("GetRequiredService" or "GetService" or "GetConnectionString")
                        }
                    )
            );

    private static int FindEndOfDeclarations(IOperation value) =>
        value
            .DescendantsAndSelf()
            .OfType<ILocalReferenceOperation>()
            .SelectMany(local => local.Local.DeclaringSyntaxReferences)
            .Select(declaration => declaration.Span.End)
            .DefaultIfEmpty()
            .Max();

    private static HelperClass CreateHelper(LockTarget target, FixContext context)
    {
        var helper = new HelperClass("MigrationLock", "MigrationLock")
        {
            Usings = ["System", "System.Data", "System.Data.Common", "System.Threading"],
            RequiredTypes = [],
            RelatedNames = [],
            Variants = [.. target.Drivers.Select(driver => driver.Prefix)],
        };
        return context.HasType($"{EntityFramework}.RelationalDatabaseFacadeExtensions")
            ? helper with
            {
                Usings = [.. helper.Usings, EntityFramework, $"{EntityFramework}.Infrastructure", $"{EntityFramework}.Storage"],
                Variants = [.. helper.Variants, "EntityFramework"],
            }
            : helper;
    }

    /// <summary>The database to lock.</summary>
    /// <param name="Argument">The expression of its <c>DatabaseFacade</c>, or a provider factory and a connection string.</param>
    /// <param name="Drivers">The drivers that the program may select.</param>
    /// <param name="EarliestPosition">The position after the declarations of the variables in the argument.</param>
    private sealed record LockTarget(string Argument, List<DatabaseDriver> Drivers, int EarliestPosition);
}
