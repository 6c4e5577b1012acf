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

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (
            context.Node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call
            || context.GetOperation(call) is not { } site
            || !CompletesInPlace(site)
            || (FindContext(site, context) ?? FindRunnerConnection(call, context)) is not { Servers.Count: > 0 } target
        )
        {
            return null;
        }

        var region = new MigrationRegion(site, context);
        if (region.FindFirst(target.EarliestPosition) is not { } first || region.FindLast(first) is not { } last)
        {
            return null;
        }

        if (target.Servers.Find(server => server != Server.PostgreSql) is { } other)
        {
            var package = other == Server.SqlServer ? "SqlServer" : "MySql";
            return CodeEdit.Refuse($"Hold a lock of the package DistributedLock.{package} while the program migrates and seeds.");
        }

        var helpers = new HelperWriter(context);
        var name = CodeSnippets.FindUnusedLocalName("migrationLock", site.GetRootOperation().Syntax);
        var statement =
            $"using var {name} = {helpers.Use(CreateHelper(context), call, target.IsContext ? "Acquire(DatabaseFacade" : "Acquire(NpgsqlConnection")}.Acquire({target.Argument});";
        var changes = TextEdits.InsertStatementBefore(first.Syntax, statement, context.Model).ToList();
        if (
            last is not IReturnOperation
            && last.Parent is IBlockOperation block
            && block.Operations.Any(next => next.Syntax.SpanStart > last.Syntax.SpanStart && !next.IsImplicit)
        )
        {
            changes.Add(TextEdits.InsertLinesAfter(last.Syntax, $"{name}{(target.IsContext ? "?" : "")}.Dispose();"));
        }

        return helpers.Complete(
            new("Migrate and seed under a database lock", changes)
            {
                UnsafeReason = FindHazard(context) ?? region.FindUncoveredWork(first, last),
                Caution = "The lock uses one more connection. An instance waits at startup while another one migrates.",
            }
        );
    }

    /// <summary>Returns false for a task that the statement does not wait for, because the lock would end first.</summary>
    private static bool CompletesInPlace(IOperation site) =>
        site.Type?.Name != nameof(Task)
        || site.GetAncestors()
            .TakeWhile(outer => outer is not IBlockOperation)
            .Any(outer => outer is IAwaitOperation or IInvocationOperation { TargetMethod.Name: "Wait" or "GetResult" });

    private static string? FindHazard(FixContext context)
    {
        if (FailoverEditor.FindOpeningInterceptor(context) is { } interceptor)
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
        return new(database, DatabaseDriver.FindUsedServers(context), FindEndOfDeclarations(receiver));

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
            || SharedDatabase.FindContexts(context) is not [var database]
        )
        {
            return null;
        }

        var type = database.ToMinimalDisplayString(context.Model, local.Syntax.SpanStart);
        return new(
            $"{provider.Syntax}.GetRequiredService<{type}>().Database",
            DatabaseDriver.FindUsedServers(context),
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
        var connectionString = isInScope ? $"{value.Syntax}" : ExistingConnections.Format([value], call, context);
        var earliest = isInScope ? FindEndOfDeclarations(value) : 0;
        return connectionString is null
            ? null
            : new(
                $"new {context.FormatType("Npgsql.NpgsqlConnection", call)}({connectionString})",
                [server],
                earliest,
                IsContext: false
            );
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

    private static HelperClass CreateHelper(FixContext context)
    {
        string[] usings = ["System", "System.Data", "System.Threading", "Medallion.Threading.Postgres", "Npgsql"];
        var helper = new HelperClass("MigrationLock", "MigrationLock", usings) { Package = Package.PostgresLock };
        return context.HasType($"{EntityFramework}.NpgsqlDatabaseFacadeExtensions")
            ? helper with
            {
                Usings = [.. usings, EntityFramework, $"{EntityFramework}.Infrastructure", $"{EntityFramework}.Storage"],
                Variants = ["EntityFramework"],
            }
            : helper;
    }

    /// <summary>The database to lock.</summary>
    /// <param name="Argument">The expression of its <c>DatabaseFacade</c>, or of a new connection.</param>
    /// <param name="Servers">The servers that the program may select.</param>
    /// <param name="EarliestPosition">The position after the declarations of the variables in the argument.</param>
    /// <param name="IsContext">True if the argument is a <c>DatabaseFacade</c>.</param>
    private sealed record LockTarget(string Argument, List<Server> Servers, int EarliestPosition, bool IsContext = true);
}
