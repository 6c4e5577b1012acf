using SpofAnalyzers.Clients;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3006: a client that lives as long as the process keeps its connections, and with them the address that it resolved first. When the
/// name is pointed at a standby, the client does not notice until the old connection breaks.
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

    /// <summary>Of the registrations those without arguments (<c>AddSingleton&lt;HttpClient&gt;()</c>): the container makes the client.</summary>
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
        operation is IInvocationOperation { TargetMethod.TypeArguments: [var registered] } registration
            ? MayConcern(operation.Syntax, context, cancellationToken)
            && IsSingletonRegistration(registration)
            && context.Is(registered, HttpMethods.HttpClient)
            && !DevelopmentOnly.Covers(operation)
                ? Finding(registration.NameLocation(), Fix, "HttpClient")
                : null
            : operation is IObjectCreationOperation creation
            && context.Is(creation.Type, HttpMethods.HttpClient)
            && KeepsConnections(creation.Arguments.Argument("handler"), context)
            && (Holder(creation, context, cancellationToken) ?? HolderOfResult(creation, context, cancellationToken))
                is { } holder
            && !DevelopmentOnly.Covers(operation)
            && !HttpFacts.IntroducedBy(operation, context, cancellationToken).Any(c => ClientAddresses.AreWithoutDns(c, context))
                ? Finding(creation.Syntax.GetLocation(), Fix, holder)
                : null;

    /// <summary>What keeps the client for as long as the process lives: a static member, a member of a singleton, or the container itself.</summary>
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

    /// <summary>What keeps the result of the method that makes the client and hands it back, where it is called in one place.</summary>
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

    /// <summary>True when the handler is one whose connections live for ever; a handler that cannot be seen may do anything.</summary>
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
