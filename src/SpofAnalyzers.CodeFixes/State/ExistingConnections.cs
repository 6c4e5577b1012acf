using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the connection strings that a program already uses, so that an edit needs no new setting.</summary>
internal static class ExistingConnections
{
    /// <summary>
    /// Returns code that reads the only Redis connection string of a node's file, or else of the program. Returns null if there
    /// is none, or if code adds options to it.
    /// </summary>
    public static string? FormatRedis(SyntaxNode node, FixContext context)
    {
        if (FindRedisOptions(node, context) is not null)
        {
            return null;
        }

        var options = FindCalls(node, context, "AddStackExchangeRedisCache", "AddStackExchangeRedisOutputCache")
            .SelectMany(call => call.FindPropertyAssignments("Configuration"))
            .Select(assignment => assignment.Value);
        var values = options.Concat(FindRedisClients(node, context).SelectMany(GetStrings)).ToList();
        return Format(values.Where(value => value.Syntax.SyntaxTree == node.SyntaxTree), node, context)
            ?? Format(values, node, context);
    }

    /// <summary>Returns the type as which the program registers its only Redis connection; null if there is not exactly one.</summary>
    public static string? FindRegisteredRedis(SyntaxNode node, FixContext context)
    {
        const string Interface = "IConnectionMultiplexer";
        var types = FindCalls(node, context, "AddSingleton", "AddRedisClient")
            .Select(call =>
                call.TargetMethod.Name == "AddRedisClient" ? Interface : call.TargetMethod.TypeArguments.FirstOrDefault()?.Name
            )
            .Where(name => name is Interface or "ConnectionMultiplexer");
        return types.ToList() is [var only] ? only : null;
    }

    /// <summary>Returns code that may give a Redis client more than its connection string, such as a password; null if there is none.</summary>
    public static SyntaxNode? FindRedisOptions(SyntaxNode node, FixContext context) =>
        context.FindMention("ConfigurationOptions", "ConnectionMultiplexerFactory")
        ?? FindRedisClients(node, context)
            .SelectMany(call => call.Arguments)
            .Where(argument => argument is { IsImplicit: false, Value.Type.TypeKind: TypeKind.Delegate })
            .FirstOrDefault(callback => !OnlyKeepsReconnecting(callback))
            ?.Syntax;

    /// <summary>Returns code that reads the only PostgreSQL connection string at a node; null if there is none.</summary>
    public static string? FormatPostgres(SyntaxNode node, FixContext context) =>
        Format(FindCalls(node, context, "UseNpgsql", "AddNpgsql", "AddNpgsqlDataSource").SelectMany(GetStrings), node, context);

    /// <summary>Returns code that reads the setting from which all the values come; null unless there is exactly one.</summary>
    public static string? Format(IEnumerable<IOperation> values, SyntaxNode node, FixContext context)
    {
        const string Section = "ConnectionStrings:";
        var keys = values.Select(value => FindKey(value, context)).Distinct().ToList();
        if (
            keys is not [{ } key]
            || ConfigurationAccessGenerator.FindConfigurationExpression(node, context.Model) is not { } configuration
        )
        {
            return null;
        }

        return key.StartsWith(Section, StringComparison.Ordinal)
            ? ConfigurationAccessGenerator.FormatConnectionStringRead(key.Substring(Section.Length), node, context.Model)
            : $"{configuration}[{SymbolDisplay.FormatLiteral(key, quote: true)}]";
    }

    /// <summary>Returns null for a value that has a default or further parts, because its setting may be missing or incomplete.</summary>
    private static string? FindKey(IOperation value, FixContext context) =>
        ValueFlow.SearchOrigins([value], _ => false, context.Application, context.CancellationToken).GetLeaves().ToList()
            is [
                IPropertyReferenceOperation { Property.IsIndexer: true }
                or IInvocationOperation { TargetMethod.Name: "GetConnectionString" or "GetValue" },
            ]
        && ValueFlow.ResolveAddress(value, context.Application, context.CancellationToken)
            is { Source: AddressSource.ConfigurationKey } address
            ? address.Key
            : null;

    private static IEnumerable<IInvocationOperation> FindRedisClients(SyntaxNode node, FixContext context) =>
        FindCalls(node, context, "Connect", "ConnectAsync", "AddStackExchangeRedis")
            .Where(call => call.TargetMethod.ContainingAssembly.Name.Contains("Redis"));

    /// <summary>Returns true for a lambda that uses its options only for <c>AbortOnConnectFail</c>, as the fix of SPOF2008 does.</summary>
    private static bool OnlyKeepsReconnecting(IArgumentOperation callback) =>
        callback.Value is IDelegateCreationOperation { Target: IAnonymousFunctionOperation lambda }
        && lambda
            .Descendants()
            .OfType<IParameterReferenceOperation>()
            .All(options => options.Parent is IPropertyReferenceOperation { Property.Name: "AbortOnConnectFail" });

    /// <summary>Omits calls that may not run when a node does, because the deployment may lack their setting.</summary>
    private static IEnumerable<IInvocationOperation> FindCalls(SyntaxNode node, FixContext context, params string[] names) =>
        names
            .SelectMany(name => CallSearch.FindCallsByName(name, context.Application, context.CancellationToken))
            .Where(call => SetupCalls.MayRun(call.Syntax, context.Application, context.CancellationToken))
            .Where(call =>
                IsAlwaysRunWith(call.Syntax, node)
                || Callers
                    .Get(context.Application)
                    .SearchOnlyCallers(call, context.CancellationToken)
                    .Any(site => RegistrationConditions.IsConditional(site.Syntax)) == false
            );

    private static bool IsAlwaysRunWith(SyntaxNode call, SyntaxNode node) =>
        call.FirstAncestorOrSelf<StatementSyntax>()?.Parent is BlockSyntax block
        && block.Contains(node)
        && !call.Ancestors().TakeWhile(outer => outer != block).Any(RegistrationConditions.IsBranch);

    private static IEnumerable<IOperation> GetStrings(IInvocationOperation call) =>
        call
            .Arguments.Select(argument => argument.Value)
            .Where(value => value.Type?.SpecialType == SpecialType.System_String)
            .Take(1);
}
