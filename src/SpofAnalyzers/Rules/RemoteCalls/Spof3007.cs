using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3007: Reports a remote call that has no timeout. If the dependency hangs, its callers hang too. In most outages the
/// connection stays open and no response arrives.
/// </summary>
internal sealed class Spof3007() : OperationRule(Rule)
{
    private const string CommandTimeout = "CommandTimeout";

    private const string Fix =
        "Set a timeout that suits the caller. Alternatively, keep the infinite timeout and add a resilience handler that has its own timeout.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3007",
        DiagnosticSeverity.Warning,
        "Remote call has no timeout",
        "{0} has no timeout{1}. If the server hangs, the call and all of its callers hang too. Set a timeout.",
        "Without a timeout, a dependency that hangs also blocks its callers."
    );

    public override IReadOnlyList<string> Assignments => ["Timeout", "MaxTimeout", CommandTimeout];

    public override IReadOnlyList<string> Calls => [CommandTimeout, "SetCommandTimeout"];

    public override IReadOnlyList<string> Creations => ["TcpClient"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (DisablesCommandTimeout(operation, context))
        {
            return Finding(
                operation.NameLocation(),
                "Set a command timeout that suits the caller. Zero means no limit.",
                "This database command",
                ""
            );
        }

        return operation switch
        {
            ISimpleAssignmentOperation assignment => OfTimeout(assignment, context, cancellationToken),
            IObjectCreationOperation creation when context.Is(creation.Type, "System.Net.Sockets.TcpClient") =>
                AnalyzeTcpClientCreation(creation, context, cancellationToken),
            _ => null,
        };
    }

    private RuleFinding? AnalyzeTcpClientCreation(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            !TcpReads.WaitForever(creation)
            || CodePhase.GetPhase(creation, context, cancellationToken) != UsePhase.Request
            || DevelopmentOnly.Covers(creation)
        )
        {
            return null;
        }

        return Finding(creation.Syntax.GetLocation(), Fix, "Reading from this 'TcpClient'", "");
    }

    /// <summary>
    /// Returns true if the operation sets a timeout of zero on a command in request code, or on all commands of a context. Other
    /// code, such as a migration, is allowed to run without a timeout.
    /// </summary>
    private static bool DisablesCommandTimeout(IOperation operation, FactContext context)
    {
        var seconds = operation switch
        {
            ISimpleAssignmentOperation
            {
                Target: IPropertyReferenceOperation { Property.Name: CommandTimeout, Instance.Type: var type }
            } assignment
                when context.IsOrInherits(type, "System.Data.Common.DbCommand") || context.Is(type, "System.Data.IDbCommand") =>
                assignment.Value,
            IInvocationOperation { Arguments: [.., var last] } call
                when call
                    .TargetMethod.ContainingNamespace.ToDisplayString()
                    .StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal) => last.Value,
            _ => null,
        };
        if (seconds?.Core().ConstantNumber() != 0 || DevelopmentOnly.Covers(operation))
        {
            return false;
        }

        var appliesToAllCommands =
            operation is IInvocationOperation { TargetMethod.Name: CommandTimeout }
            && !operation.Ancestors().Any(outer => outer is IConditionalOperation);
        return appliesToAllCommands || CodePhase.IsServing(operation, context);
    }

    private RuleFinding? OfTimeout(
        ISimpleAssignmentOperation assignment,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Property: { ContainingType: var type } }
            || !IsInfinite(assignment.Value)
            || DevelopmentOnly.Covers(assignment)
        )
        {
            return null;
        }

        if (
            context.Is(type, "RestSharp.RestClientOptions")
            || context.Is(type, "RestSharp.RestRequest")
            || context.Is(type, "System.Net.HttpWebRequest")
            || context.Is(type, "System.Net.WebRequest")
        )
        {
            return Finding(assignment.Syntax.GetLocation(), Fix, $"This '{type.Name}'", "");
        }

        if (!context.Is(type, HttpMethods.HttpClient))
        {
            return null;
        }

        foreach (
            var client in HttpFacts
                .OfCompilation(context, cancellationToken)
                .All.Where(c => c.TimeoutsSet.Contains(assignment.Syntax))
        )
        {
            if (client.Resilience.HasTimeout == false && CallLimits.Unlimited(client, context, cancellationToken) is { } call)
            {
                return Finding(assignment.Syntax.GetLocation(), Fix, $"Client '{client.Name}'", $" for '{call.Method}'")
                    .AlsoAt(call.Location)
                    .With("dependencyKind", "http")
                    .With("clientName", client.Name)
                    .With("configKey", client.Address.Key);
            }
        }

        return null;
    }

    /// <summary>Returns true if the timeout value is infinite or at least 24 hours.</summary>
    private static bool IsInfinite(IOperation value)
    {
        var core = value.Core();
        return core is IMemberReferenceOperation { Member: { Name: "InfiniteTimeSpan" or "MaxValue" } }
            || core.ConstantValue is { HasValue: true, Value: -1 or int.MaxValue }
            || (
                core
                    is IInvocationOperation
                    {
                        TargetMethod: { Name: "FromMilliseconds" or "FromSeconds", ContainingType.Name: "TimeSpan" },
                        Arguments: [var argument, ..]
                    }
                && argument.Value.ConstantValue is { HasValue: true, Value: -1 or -1L or -1d }
            )
            || core.Seconds() >= 24 * 3600;
    }
}
