using SpofAnalyzers.Clients;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3006: Reports a long-lived <c>HttpClient</c> that keeps its connections, and so the address that it resolved first. After
/// a DNS failover, the client uses the old address until the connection breaks.
/// </summary>
internal sealed class StaleDnsRule() : OperationRule(Rule)
{
    private const string FixText =
        "Set 'PooledConnectionLifetime' on the handler to a few minutes, or create clients with 'IHttpClientFactory'.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.StaleDns,
        DiagnosticSeverity.Info,
        "Long-lived HttpClient never re-resolves DNS",
        "'{0}' keeps its connections open indefinitely.\nIt does not follow a DNS failover.\nSet PooledConnectionLifetime on its handler, or use IHttpClientFactory.",
        "A static or singleton HttpClient without a connection lifetime keeps using the address that it resolved first, which defeats DNS failover."
    );

    public override IReadOnlyList<string> CreatedTypeNames => ["HttpClient"];

    public override IReadOnlyList<string> CalledMethodNames => ["AddSingleton", "TryAddSingleton"];

    /// <summary>
    /// Accepts every object creation, but only invocations like <c>AddSingleton&lt;HttpClient&gt;()</c>, for which the container
    /// creates the client.
    /// </summary>
    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node is not InvocationExpressionSyntax call
        || (
            call
                is {
                    Expression: MemberAccessExpressionSyntax
                    {
                        Name: GenericNameSyntax { TypeArgumentList.Arguments: [var type] }
                    },
                    ArgumentList.Arguments.Count: 0
                }
            && SyntaxNameIndex.GetSimpleName(type) == "HttpClient"
        );

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation switch
        {
            IInvocationOperation { TargetMethod.TypeArguments: [var registeredType] } registration => AnalyzeRegistration(
                registration,
                registeredType,
                context,
                cancellationToken
            ),
            IObjectCreationOperation creation => AnalyzeClientCreation(creation, context, cancellationToken),
            _ => null,
        };

    private RuleFinding? AnalyzeRegistration(
        IInvocationOperation registration,
        ITypeSymbol registeredType,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            !MayApplyToNode(registration.Syntax, context, cancellationToken)
            || !IsSingletonRegistration(registration)
            || !context.IsType(registeredType, HttpClientMethods.HttpClientTypeName)
            || DevelopmentOnlyCode.IsDevelopmentOnly(registration)
        )
        {
            return null;
        }

        return CreateFinding(registration.GetNameLocation(), FixText, "HttpClient");
    }

    private RuleFinding? AnalyzeClientCreation(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            !context.IsType(creation.Type, HttpClientMethods.HttpClientTypeName)
            || !HasUnlimitedConnectionLifetime(creation.Arguments.FindArgument("handler"), context)
        )
        {
            return null;
        }

        var ownerName = FindLongLivedOwnerName(creation, context, cancellationToken)
            ?? FindLongLivedOwnerNameAtCaller(creation, context, cancellationToken);
        if (
            ownerName is null
            || DevelopmentOnlyCode.IsDevelopmentOnly(creation)
            || HttpFacts
                .GetClientsCreatedBy(creation, context, cancellationToken)
                .Any(c => ClientAddresses.UsesOnlyIpOrLoopbackAddresses(c, context))
        )
        {
            return null;
        }

        return CreateFinding(creation.Syntax.GetLocation(), FixText, ownerName);
    }

    /// <summary>
    /// Returns the name of the static or singleton member that stores the client, "HttpClient" if the client is registered as a
    /// singleton, or null if the client is not long-lived.
    /// </summary>
    private static string? FindLongLivedOwnerName(IOperation creation, FactContext context, CancellationToken cancellationToken)
    {
        switch (creation.GetParentSkippingConversions())
        {
            case IFieldInitializerOperation { InitializedFields: [var field, ..] }:
                return GetMemberNameIfLongLived(field, context, cancellationToken);
            case IPropertyInitializerOperation { InitializedProperties: [var property, ..] }:
                return GetMemberNameIfLongLived(property, context, cancellationToken);
            case ISimpleAssignmentOperation
            {
                Target: IMemberReferenceOperation
                {
                    Instance: null or IInstanceReferenceOperation,
                    Member: IFieldSymbol or IPropertySymbol
                } target
            }:
                return GetMemberNameIfLongLived(target.Member, context, cancellationToken);
            case IArgumentOperation { Parent: IInvocationOperation call }:
                return IsSingletonRegistration(call) ? "HttpClient" : null;
            case IReturnOperation { Parent: IBlockOperation { Parent: IAnonymousFunctionOperation factory } }:
                return factory.GetReceivingCall() is { } registration && IsSingletonRegistration(registration)
                    ? "HttpClient"
                    : null;
            default:
                return null;
        }
    }

    /// <summary>
    /// If a factory method returns the client and has exactly one caller, returns the name of the static or singleton member in
    /// which that caller stores the client.
    /// </summary>
    private static string? FindLongLivedOwnerNameAtCaller(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        IsReturnedToCaller(creation) && Callers.Get(context).FindOnlyCaller(creation, cancellationToken) is { } call
            ? FindLongLivedOwnerName(call, context, cancellationToken)
            : null;

    private static bool IsReturnedToCaller(IOperation creation) =>
        creation.GetParentSkippingConversions() switch
        {
            IReturnOperation => true,
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } } => creation
                .GetRootOperation()
                .Descendants()
                .Any(o =>
                    o is IReturnOperation { ReturnedValue: { } value }
                    && value.UnwrapConversionsAndAwaits() is ILocalReferenceOperation returned
                    && SymbolEqualityComparer.Default.Equals(returned.Local, local)
                ),
            _ => false,
        };

    private static string? GetMemberNameIfLongLived(ISymbol member, FactContext context, CancellationToken cancellationToken) =>
        member.IsStatic || ObjectLifetimes.Get(context).IsSingleton(member.ContainingType, cancellationToken)
            ? member.Name
            : null;

    private static bool IsSingletonRegistration(IInvocationOperation call) =>
        ServiceRegistrations.IsSingleton(call) && call.TargetMethod.ContainingType.IsInNamespace("Microsoft");

    /// <summary>Returns true if the handler has no connection lifetime limit. Returns false for an unknown handler.</summary>
    private static bool HasUnlimitedConnectionLifetime(IOperation? handler, FactContext context) =>
        handler?.UnwrapConversionsAndAwaits() switch
        {
            null => true,
            IObjectCreationOperation creation when context.IsType(creation.Type, "System.Net.Http.HttpClientHandler") => true,
            IObjectCreationOperation creation when context.IsType(creation.Type, "System.Net.Http.SocketsHttpHandler") =>
                ObjectPropertyValues.FromExpression(creation)["PooledConnectionLifetime"] is null,
            IObjectCreationOperation creation when ObjectPropertyValues.FromExpression(creation)["InnerHandler"] is { } inner =>
                HasUnlimitedConnectionLifetime(inner, context),
            _ => false,
        };
}
