using SpofAnalyzers.Clients;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3006: Reports a long-lived <c>HttpClient</c> that keeps its connections, and so the address that it resolved first. After
/// a DNS failover, the client uses the old address until the connection breaks.
/// </summary>
internal sealed class Spof3006() : OperationRule(Rule)
{
    private const string Fix =
        "Set 'PooledConnectionLifetime' on the handler to a few minutes, or create clients with 'IHttpClientFactory'.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3006",
        DiagnosticSeverity.Info,
        "Long-lived HttpClient never re-resolves DNS",
        "'{0}' keeps its connections open indefinitely. It does not follow a DNS failover. Set PooledConnectionLifetime on its handler, or use IHttpClientFactory.",
        "A static or singleton HttpClient without a connection lifetime keeps using the address that it resolved first, which defeats DNS failover."
    );

    public override IReadOnlyList<string> Creations => ["HttpClient"];

    public override IReadOnlyList<string> Calls => ["AddSingleton", "TryAddSingleton"];

    /// <summary>
    /// Accepts every object creation, but only invocations like <c>AddSingleton&lt;HttpClient&gt;()</c>, for which the container
    /// creates the client.
    /// </summary>
    public override bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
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
            && TreeNames.NameOf(type) == "HttpClient"
        );

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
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
            !MayConcern(registration.Syntax, context, cancellationToken)
            || !IsSingletonRegistration(registration)
            || !context.Is(registeredType, HttpMethods.HttpClient)
            || DevelopmentOnly.Covers(registration)
        )
        {
            return null;
        }

        return Finding(registration.NameLocation(), Fix, "HttpClient");
    }

    private RuleFinding? AnalyzeClientCreation(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            !context.Is(creation.Type, HttpMethods.HttpClient)
            || !KeepsConnections(creation.Arguments.Argument("handler"), context)
        )
        {
            return null;
        }

        var ownerName = Holder(creation, context, cancellationToken) ?? HolderOfResult(creation, context, cancellationToken);
        if (
            ownerName is null
            || DevelopmentOnly.Covers(creation)
            || HttpFacts.IntroducedBy(creation, context, cancellationToken).Any(c => ClientAddresses.AreWithoutDns(c, context))
        )
        {
            return null;
        }

        return Finding(creation.Syntax.GetLocation(), Fix, ownerName);
    }

    /// <summary>
    /// Returns the name of the static or singleton member that stores the client, "HttpClient" if the client is registered as a
    /// singleton, or null if the client is not long-lived.
    /// </summary>
    private static string? Holder(IOperation creation, FactContext context, CancellationToken cancellationToken)
    {
        switch (creation.User())
        {
            case IFieldInitializerOperation { InitializedFields: [var field, ..] }:
                return LivesLong(field, context, cancellationToken);
            case IPropertyInitializerOperation { InitializedProperties: [var property, ..] }:
                return LivesLong(property, context, cancellationToken);
            case ISimpleAssignmentOperation
            {
                Target: IMemberReferenceOperation
                {
                    Instance: null or IInstanceReferenceOperation,
                    Member: IFieldSymbol or IPropertySymbol
                } target
            }:
                return LivesLong(target.Member, context, cancellationToken);
            case IArgumentOperation { Parent: IInvocationOperation call }:
                return IsSingletonRegistration(call) ? "HttpClient" : null;
            case IReturnOperation { Parent: IBlockOperation { Parent: IAnonymousFunctionOperation factory } }:
                return factory.ReceivingCall() is { } registration && IsSingletonRegistration(registration) ? "HttpClient" : null;
            default:
                return null;
        }
    }

    /// <summary>
    /// Follows a client that a factory method returns to the only caller, and returns the name of its owner there.
    /// </summary>
    private static string? HolderOfResult(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        IsHandedBack(creation) && Callers.Get(context).FindOnlyCaller(creation, cancellationToken) is { } call
            ? Holder(call, context, cancellationToken)
            : null;

    private static bool IsHandedBack(IOperation creation) =>
        creation.User() switch
        {
            IReturnOperation => true,
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } } => creation
                .Root()
                .Descendants()
                .Any(o =>
                    o is IReturnOperation { ReturnedValue: { } value }
                    && value.Core() is ILocalReferenceOperation returned
                    && SymbolEqualityComparer.Default.Equals(returned.Local, local)
                ),
            _ => false,
        };

    private static string? LivesLong(ISymbol member, FactContext context, CancellationToken cancellationToken) =>
        member.IsStatic
        || StateIndex.StateInCompilation(context).SingletonForms(member.ContainingType, cancellationToken).Count > 0
            ? member.Name
            : null;

    private static bool IsSingletonRegistration(IInvocationOperation call) =>
        ServiceRegistrations.IsSingleton(call) && call.TargetMethod.ContainingType.IsInNamespace("Microsoft");

    /// <summary>Returns true if the handler has no connection lifetime limit. Returns false for an unknown handler.</summary>
    private static bool KeepsConnections(IOperation? handler, FactContext context) =>
        handler?.Core() switch
        {
            null => true,
            IObjectCreationOperation creation when context.Is(creation.Type, "System.Net.Http.HttpClientHandler") => true,
            IObjectCreationOperation creation when context.Is(creation.Type, "System.Net.Http.SocketsHttpHandler") =>
                ObjectSettings.SettingsOfObject(creation)["PooledConnectionLifetime"] is null,
            _ => false,
        };
}
