using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3007: Reports a remote call that has no timeout. If the dependency hangs, its callers hang too. In most outages the
/// connection stays open and no response arrives.
/// </summary>
internal sealed class CallWithoutTimeoutRule() : OperationRule(Rule)
{
    private const string CommandTimeoutMemberName = "CommandTimeout";

    private const string FixText =
        "Set a timeout that suits the caller. Alternatively, keep the infinite timeout and add a resilience handler that has its own timeout.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.CallWithoutTimeout,
        DiagnosticSeverity.Warning,
        "Remote call has no timeout",
        "{0} has no timeout{1}.\nIf the server hangs, the call and all of its callers hang too.\nSet a timeout.",
        "Without a timeout, a dependency that hangs also blocks its callers."
    );

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, RequiredUse.Call, "no timeout", "set a timeout");

    public override IReadOnlyList<string> AssignedMemberNames => ["Timeout", "MaxTimeout", CommandTimeoutMemberName];

    public override IReadOnlyList<string> CalledMethodNames => [CommandTimeoutMemberName, "SetCommandTimeout"];

    public override IReadOnlyList<string> CreatedTypeNames => ["TcpClient"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (DisablesCommandTimeout(operation, context))
        {
            return CreateFinding(
                operation.GetNameLocation(),
                "Set a command timeout that suits the caller. Zero means no limit.",
                "This database command",
                ""
            );
        }

        return operation switch
        {
            ISimpleAssignmentOperation assignment => AnalyzeTimeoutAssignment(assignment, context, cancellationToken),
            IObjectCreationOperation creation when context.IsType(creation.Type, "System.Net.Sockets.TcpClient") =>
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
            !TcpReads.HasReadWithoutTimeout(creation)
            || CodePhase.GetPhase(creation, context, cancellationToken) != UsePhase.Request
            || DevelopmentOnlyCode.IsDevelopmentOnly(creation)
        )
        {
            return null;
        }

        return CreateFinding(creation.Syntax.GetLocation(), FixText, "Reading from this 'TcpClient'", "");
    }

    /// <summary>
    /// Returns true if the operation sets a timeout of zero (no limit) on a database command that runs while serving requests, or
    /// on all commands of an EF Core <c>DbContext</c>. Other code, such as a migration, is allowed to run without a timeout.
    /// </summary>
    private static bool DisablesCommandTimeout(IOperation operation, FactContext context)
    {
        var seconds = operation switch
        {
            ISimpleAssignmentOperation
            {
                Target: IPropertyReferenceOperation { Property.Name: CommandTimeoutMemberName, Instance.Type: var type }
            } assignment
                when context.IsOrInherits(type, "System.Data.Common.DbCommand")
                    || context.IsType(type, "System.Data.IDbCommand") => assignment.Value,
            IInvocationOperation { Arguments: [.., var last] } call
                when call
                    .TargetMethod.ContainingNamespace.ToDisplayString()
                    .StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal) => last.Value,
            _ => null,
        };
        if (seconds?.UnwrapConversionsAndAwaits().GetConstantInt32() != 0 || DevelopmentOnlyCode.IsDevelopmentOnly(operation))
        {
            return false;
        }

        var appliesToAllCommands =
            operation is IInvocationOperation { TargetMethod.Name: CommandTimeoutMemberName }
            && !operation.GetAncestors().Any(outer => outer is IConditionalOperation);
        return appliesToAllCommands || CodePhase.RunsWhileServing(operation, context);
    }

    private RuleFinding? AnalyzeTimeoutAssignment(
        ISimpleAssignmentOperation assignment,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Property: { ContainingType: var type } }
            || !IsEffectivelyInfinite(assignment.Value)
            || DevelopmentOnlyCode.IsDevelopmentOnly(assignment)
        )
        {
            return null;
        }

        if (
            context.IsType(type, "RestSharp.RestClientOptions")
            || context.IsType(type, "RestSharp.RestRequest")
            || context.IsType(type, "System.Net.HttpWebRequest")
            || context.IsType(type, "System.Net.WebRequest")
        )
        {
            return CreateFinding(assignment.Syntax.GetLocation(), FixText, $"This '{type.Name}'", "");
        }

        if (!context.IsType(type, HttpClientMethods.HttpClientTypeName))
        {
            return null;
        }

        var clients = HttpFacts.GetAllClients(context, cancellationToken).All;
        var clientsWithThisTimeout = clients.Where(c => c.TimeoutAssignments.Contains(assignment.Syntax));
        foreach (var client in clientsWithThisTimeout)
        {
            if (
                client.Resilience.HasTimeout == false
                && CallTimeouts.FindCallWithoutTimeout(client, context, cancellationToken) is { } call
            )
            {
                return CreateFinding(assignment.Syntax.GetLocation(), FixText, $"Client '{client.Name}'", $" for '{call.Method}'")
                    .WithAdditionalLocations(call.Location)
                    .WithProperty(FindingKeys.DependencyKind, "http")
                    .WithClient(client.Name, client.Id)
                    .WithProperty(FindingKeys.ConfigurationKey, call.GetEffectiveAddress(client).Key);
            }
        }

        return null;
    }

    /// <summary>Returns true if the timeout value is infinite or at least 24 hours.</summary>
    private static bool IsEffectivelyInfinite(IOperation value)
    {
        var unwrappedValue = value.UnwrapConversionsAndAwaits();
        if (unwrappedValue is IMemberReferenceOperation { Member.Name: "InfiniteTimeSpan" or "MaxValue" })
        {
            return true;
        }

        if (unwrappedValue.ConstantValue is { HasValue: true, Value: -1 or int.MaxValue })
        {
            return true;
        }

        return IsTimeSpanOfMinusOne(unwrappedValue) || unwrappedValue.GetConstantSeconds() >= 24 * 3600;
    }

    private static bool IsTimeSpanOfMinusOne(IOperation value)
    {
        if (value is not IInvocationOperation { Arguments: [var argument, ..] } call)
        {
            return false;
        }

        return call.TargetMethod is { Name: "FromMilliseconds" or "FromSeconds", ContainingType.Name: "TimeSpan" }
            && argument.Value.ConstantValue is { HasValue: true, Value: -1 or -1L or -1d };
    }
}
