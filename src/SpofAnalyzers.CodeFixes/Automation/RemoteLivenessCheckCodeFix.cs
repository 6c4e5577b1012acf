using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Health;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF5003 by limiting a liveness endpoint to the local checks. Beside any other endpoint, it adds such an endpoint.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RemoteLivenessCheckCodeFix))]
public sealed class RemoteLivenessCheckCodeFix() : SpofCodeFix(RuleIds.RemoteLivenessCheck)
{
    private const string NewPath = "/livez";
    private const string ShortCircuitType = "Microsoft.AspNetCore.Builder.RouteShortCircuitEndpointConventionBuilderExtensions";

    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) => new([CreateEdit(context)]);

    private static CodeEdit? CreateEdit(FixContext context)
    {
        if (
            context.Node.FirstAncestorOrSelf<InvocationExpressionSyntax>()
                is not { Expression: MemberAccessExpressionSyntax method } call
            || context.GetOperation(call) is not IInvocationOperation mapping
        )
        {
            return null;
        }

        var names = FindLocalCheckNames(context);
        var check = context.FindUnusedName("check", call);
        var predicate =
            names.Count == 0
                ? "_ => false"
                : $"{check} => {string.Join(" || ", names.Select(name => $"{check}.Name == {name}"))}";
        var options =
            $"new {context.FormatType("Microsoft.AspNetCore.Diagnostics.HealthChecks.HealthCheckOptions", call)} {{ Predicate = {predicate} }}";
        var caution =
            $"Liveness then runs only these checks: {string.Join(", ", names.DefaultIfEmpty("none"))}. Add any other check that a restart would repair.";
        if (HealthMappings.GetPath(mapping) is { } path && HealthPath.IsLivenessPath(path))
        {
            return call.ArgumentList.Arguments is [var pattern]
                ? new("Run only the local checks for liveness", [TextEdits.Append(pattern, $", {options}")])
                {
                    UnsafeReason = "A readiness probe or a monitor that calls this endpoint no longer sees the other checks.",
                    Caution = caution,
                }
                : null;
        }

        if (
            method.Expression is not IdentifierNameSyntax
            || CallSearch.ContainsWord(NewPath.TrimStart('/'), context.Application, context.CancellationToken)
        )
        {
            return null;
        }

        var access = mapping.TargetMethod.Name == "MapHealthChecks" ? $".{SelectConvention(method.Expression, context)}()" : "";
        var statement = $"{method.Expression}.{method.Name}(\"{NewPath}\", {options}){access};";
        return new(
            $"Add the endpoint {NewPath} with only the local checks",
            TextEdits.InsertStatementBefore(call, statement, context.Model)
        )
        {
            UnsafeReason = "Release the probe with the new image. With the old one, it fails and all instances restart.",
            Caution = caution,
        };
    }

    /// <summary>
    /// Middleware can call a store for any request, as that of sessions does. A short circuit skips it, but throws in a group that
    /// requires authorization.
    /// </summary>
    private static string SelectConvention(ExpressionSyntax routes, FixContext context) =>
        context.GetOperation(routes)?.Type?.Name == "WebApplication"
        && context.Model.Compilation.GetTypeByMetadataName(ShortCircuitType) is not null
            ? "ShortCircuit"
            : "AllowAnonymous";

    /// <summary>Returns the names, as literals, of the checks whose code was read and makes no remote call.</summary>
    private static List<string> FindLocalCheckNames(FixContext context) =>
        [
            .. from method in new[] { "AddCheck", "AddAsyncCheck" }
            from call in CallSearch.FindCallsByName(method, context.Application, context.CancellationToken)
            let name = call.Arguments.FindArgument("name")?.ConstantValue.Value as string
            where name is not null && FindBody(call, context) is { } body && IsLocal(body, context)
            select SymbolDisplay.FormatLiteral(name, quote: true),
        ];

    private static IOperation? FindBody(IInvocationOperation registration, FixContext context)
    {
        var bodies = SourceOperations.Get(context.Application);
        if (registration.Arguments.FindArgument("check") is { } callback)
        {
            return bodies.GetDelegateBody(callback, context.CancellationToken);
        }

        var type = registration.TargetMethod.TypeArguments.FirstOrDefault()
            ?? registration.Arguments.FindArgument("instance")?.UnwrapConversions().Type;
        return type?.GetMembers("CheckHealthAsync") is [IMethodSymbol method]
            ? bodies.GetMethodBody(method, context.CancellationToken)
            : null;
    }

    private static bool IsLocal(IOperation check, FixContext context)
    {
        var callees = Callees.Get(context.Application);
        return callees
                .Search([check], Callees.GetCalls, context.CancellationToken)
                .Any(body => body.Descendants().Any(MayBeRemote)) == false;

        bool MayBeRemote(IOperation operation) =>
            operation is IInvalidOperation
            || StoreReads.IsRead(operation)
            || Callees.GetTargets(operation).Any(method => !IsLocalMethod(method));

        bool IsLocalMethod(IMethodSymbol method) =>
            method.ContainingType switch
            {
                { DeclaringSyntaxReferences.IsEmpty: false } => !method.IsAbstract
                    || callees.FindBody(method, context.CancellationToken) is not null,
                var type when type.IsInNamespace("System") => !type.IsInNamespace("System.Net")
                    && !type.IsInNamespace("System.Data"),
                var type => type.IsInNamespace("Microsoft.Extensions")
                    && !type.IsInNamespace("Microsoft.Extensions.Caching.Distributed"),
            };
    }
}
