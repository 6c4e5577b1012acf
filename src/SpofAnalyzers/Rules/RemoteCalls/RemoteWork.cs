using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>Finds a call that leaves the process and whose failure leaves some code, also through the methods of ours that this calls.</summary>
internal sealed class RemoteWork(FactContext context, CancellationToken cancellationToken)
{
    private const int MaxHops = 3;

    private readonly HashSet<ISymbol> _seen = new(SymbolEqualityComparer.Default);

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
    public IInvocationOperation? FailingIn(IOperation code) => FailingIn(code, MaxHops);

    private IInvocationOperation? FailingIn(IOperation code, int hops) =>
        code.InThisFunction()
            .OfType<IInvocationOperation>()
            .Select(call => FailingAt(call, hops))
            .FirstOrDefault(found => found is not null);

    private IInvocationOperation? FailingAt(IInvocationOperation call, int hops)
    {
        var isRemote = Needed(call, context) is not null || AsksServer(call);
        var isOurs = hops > 0 && !call.TargetMethod.DeclaringSyntaxReferences.IsEmpty;
        if (
            !(isRemote || isOurs)
            || DevelopmentOnly.Covers(call)
            || Substitutes.Cover(call, context, cancellationToken)
            || CallProtection.ProtectionOfCall(call, context, cancellationToken)
                is not { Outcome: CallOutcome.Propagates or CallOutcome.Rethrows, IsPiped: false }
        )
        {
            return null;
        }

        return isRemote ? call
            : _seen.Add(call.TargetMethod) && Callees.Get(context).FindBody(call.TargetMethod, cancellationToken) is { } body
                ? FailingIn(body, hops - 1)
            : null;
    }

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
