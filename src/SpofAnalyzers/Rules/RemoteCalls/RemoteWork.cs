using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>Finds a call that leaves the process and whose failure leaves some code, also through the methods of ours that this calls.</summary>
internal sealed class RemoteWork(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>What a call connects or sends to, as a person would say it; null for all others.</summary>
    public static string? Needed(IInvocationOperation call, FactContext context) =>
        HttpMethods.IsCall(call, context) ? "the remote service" : Needed(call.TargetMethod, context);

    public static string? Needed(IMethodSymbol method, FactContext context) =>
        method.ContainingType.Name != "SqliteConnection"
        && context
            .Options.Models.ConnectCalls[method.Name]
            .FirstOrDefault(o => context.IsOrInherits(method.ContainingType, o.Type))
            ?.Server
            is { } server
            ? server == Server.Database
                ? "the database"
                : server.Product
            : null;

    /// <summary>The first such call in the code; null where none is seen.</summary>
    public IInvocationOperation? FailingIn(IOperation code) =>
        Callees
            .Get(context)
            .Search(
                [code],
                body => GetCalls(body).Where(call => !call.TargetMethod.DeclaringSyntaxReferences.IsEmpty && Fails(call)),
                cancellationToken
            )
            .GetNodes()
            .SelectMany(GetCalls)
            .FirstOrDefault(call => (Needed(call, context) is not null || AsksServer(call)) && Fails(call));

    private static IEnumerable<IInvocationOperation> GetCalls(IOperation body) =>
        body.InThisFunction().OfType<IInvocationOperation>();

    /// <summary>Returns true if an exception of the call leaves its function, outside of development.</summary>
    private bool Fails(IInvocationOperation call) =>
        !DevelopmentOnly.Covers(call)
        && !MayBeHandledAtAwait(call)
        && !CallProtection.MayBeHandled(call, context, cancellationToken)
        && CallProtection.ProtectionOfCall(call, context, cancellationToken)
            is { Outcome: CallOutcome.Propagates or CallOutcome.Rethrows, IsPiped: false };

    /// <summary>Returns true for a task that is awaited with <c>SuppressThrowing</c>, or through a local inside a try statement.</summary>
    private static bool MayBeHandledAtAwait(IInvocationOperation call) =>
        call.User() switch
        {
            IInvocationOperation { TargetMethod.Name: "ConfigureAwait" } wait => wait
                .Arguments.SelectMany(argument => argument.Descendants())
                .Any(option => option is IFieldReferenceOperation { Field.Name: "SuppressThrowing" }),
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation local } when CallProtection.IsTask(call.Type) =>
                ValueFlow.FindReads(local.Symbol, call).Any(read => LocalExceptionFlow.GetTryStatements(read).Any()),
            _ => false,
        };

    /// <summary>True for what the table of libraries knows to need its server. Clients that fetch work wait for theirs.</summary>
    private bool AsksServer(IInvocationOperation call) =>
        call.TargetMethod
            is {
                DeclaringSyntaxReferences.IsEmpty: true,
                Name: var name,
                ContainingType: var owner,
                ContainingAssembly.Name: var assembly
            }
        && (
            owner.Name is "DbContext" or "DbSet" or "EntityFrameworkQueryableExtensions"
                ? context.Options.Models.CallsOfContext(owner.Name).Include(owner.Name, name)
                : call.Receiver()?.Type?.Name is { } receiver
                    && context.Options.Models.Libraries.Any(l =>
                        l.Calls is { } calls && calls.Include(receiver, name) && !calls.Fetches.Contains(name) && l.Owns(assembly)
                    )
        );
}
