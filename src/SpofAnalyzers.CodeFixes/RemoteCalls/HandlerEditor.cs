using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Resilience;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Builds one edit that adds a handler to clients, as their innermost one.</summary>
internal sealed class HandlerEditor(FixContext context)
{
    private const string InnerHandlerReason = "Another handler may run inside the retries, and may not be safe to repeat.";

    /// <summary>The ways to add a handler that the builder of a client does not show.</summary>
    private static readonly string[] HiddenHandlerNames =
    [
        "IHttpMessageHandlerBuilderFilter",
        "HttpMessageHandlerBuilderActions",
        "HttpMessageHandlerFactory",
    ];

    private string? _unsafeReason;

    public HelperWriter Helpers { get; } = new(context);

    /// <summary>True if the added call returns the builder of the client, so that other code may use its result.</summary>
    public bool KeepsBuilderType { get; init; }

    /// <summary>Returns the edit. It has no changes if no client can get the handler.</summary>
    /// <param name="title">What the edit does.</param>
    /// <param name="clients">The clients.</param>
    /// <param name="formatCall">Returns the call to chain to the builder at a node; null if it cannot be written there.</param>
    /// <param name="unsafeReason">Why the handler is unsafe, or null.</param>
    /// <param name="wrap">Returns the handler around an inner one at a node. Without it, constructed clients get none.</param>
    public CodeEdit CreateEdit(
        string title,
        List<ClientFact> clients,
        Func<SyntaxNode, string?> formatCall,
        string? unsafeReason,
        Func<SyntaxNode, string, string>? wrap = null
    )
    {
        var changes = clients.SelectMany(AddHandler).ToList();
        return Helpers.Complete(new(title, changes) { UnsafeReason = unsafeReason ?? _unsafeReason });

        IEnumerable<SourceChange> AddHandler(ClientFact client)
        {
            if (FindExpression(client.Location) is BaseObjectCreationExpressionSyntax creation)
            {
                return wrap is null ? [] : AddToCreation(creation, wrap);
            }

            if (
                CallSearch.ContainsAnyIdentifier(context.Application, context.CancellationToken, HiddenHandlerNames)
                || client.Defaults.Handlers.Concat(client.Handlers).Any(SetsCustomPrimaryHandler)
            )
            {
                _unsafeReason = InnerHandlerReason;
            }

            return client.UnregisteredName is { } name
                ? AddRegistration(name, formatCall)
                : AddToRegistrations(client, formatCall);
        }
    }

    private IEnumerable<SourceChange> AddToCreation(
        BaseObjectCreationExpressionSyntax creation,
        Func<SyntaxNode, string, string> wrap
    )
    {
        if (context.GetOperation(creation) is not IObjectCreationOperation { Type.Name: "HttpClient" } client)
        {
            return [];
        }

        if (client.Arguments.FindArgument("handler") is not { } handler)
        {
            var primary = $"new {context.FormatType("System.Net.Http.HttpClientHandler", creation)}()";
            return [TextEdits.AddArgument(creation, wrap(creation, primary))];
        }

        if (!IsFrameworkHandler(handler))
        {
            _unsafeReason = InnerHandlerReason;
        }

        return [TextEdits.Replace(handler.Syntax, wrap(creation, $"{handler.Syntax}"))];
    }

    /// <summary>Adds the handler once in each application and branch, because the handlers of all registrations add up.</summary>
    private IEnumerable<SourceChange> AddToRegistrations(ClientFact client, Func<SyntaxNode, string?> formatCall)
    {
        var registrations = client
            .Registrations.DefaultIfEmpty(client.Location)
            .Select(FindExpression)
            .OfType<InvocationExpressionSyntax>()
            .Distinct()
            .ToList();
        foreach (var registration in registrations)
        {
            var others = registrations.FindAll(other => other != registration && MayRunTogether(registration, other));
            if (
                others.Exists(other => registrations.IndexOf(other) > registrations.IndexOf(registration))
                || BuilderChainSyntax.GetLastBuilderCall(registration, context.GetModel(registration), context.CancellationToken)
                    is not { } chain
                || (!KeepsBuilderType && HasUnknownContinuation(chain))
                || formatCall(chain) is not { } added
            )
            {
                continue;
            }

            var laterHandlers = client
                .Handlers.Select(handler => handler.SetupCall.Syntax)
                .Where(call => !chain.Contains(call) && MayRunTogether(chain, call));
            if (laterHandlers.Any() || HasUnknownContinuation(chain))
            {
                _unsafeReason = InnerHandlerReason;
            }

            yield return TextEdits.AppendCall(chain, added);
        }
    }

    private bool HasUnknownContinuation(InvocationExpressionSyntax chain) =>
        chain.Parent is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Services" }
        && !BuilderChainSyntax.IsResultDiscarded(chain, context.GetModel(chain), context.CancellationToken);

    private bool MayRunTogether(SyntaxNode first, SyntaxNode second)
    {
        Compilation[] projects = [context.GetModel(first).Compilation, context.GetModel(second).Compilation];
        var areInDifferentHosts =
            projects.Distinct().Count(project => project.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary) == 2;
        return !areInDifferentHosts && !BranchAnalysis.AreMutuallyExclusive(first, second);
    }

    /// <summary>Registers a client by name, beside an unconditional registration of the factory or of another client.</summary>
    private IEnumerable<SourceChange> AddRegistration(string name, Func<SyntaxNode, string?> formatCall)
    {
        var calls = CallSearch.FindCallsByName("AddHttpClient", context.Application, context.CancellationToken).ToList();
        if (calls.Exists(call => MayConfigure(call, name)))
        {
            _unsafeReason = InnerHandlerReason;
        }

        var edited = new List<SyntaxNode>();
        var candidates = calls
            .OrderByDescending(call => UnconditionalCode.AlwaysRuns(call, context.Application, context.CancellationToken))
            .ThenBy(call => call.Type?.Name != "IServiceCollection")
            .ThenBy(call => call.Syntax.SyntaxTree.FilePath, StringComparer.Ordinal);
        foreach (var call in candidates.Select(call => call.Syntax).OfType<InvocationExpressionSyntax>())
        {
            var services = BuilderChainSyntax.GetFirstReceiver(call);
            if (
                BranchAnalysis.IsConditional(call)
                || edited.Exists(other => MayRunTogether(call, other))
                || services.DescendantNodesAndSelf().Any(node => node is ArgumentListSyntax)
                || formatCall(call) is not { } added
            )
            {
                continue;
            }

            edited.Add(call);
            var argument = name == "" ? "string.Empty" : SymbolDisplay.FormatLiteral(name, quote: true);
            var registration = $"{services.WithoutTrivia().NormalizeWhitespace()}.AddHttpClient({argument}).{added}";
            foreach (var change in Register(registration, call, replacesCall: name == "" && IsFactoryRegistration(call)))
            {
                yield return change;
            }
        }
    }

    private static bool IsFactoryRegistration(InvocationExpressionSyntax call) =>
        call is { Expression: MemberAccessExpressionSyntax { Name: IdentifierNameSyntax }, ArgumentList.Arguments: [] };

    /// <summary>Inserts a registration before a call. That of the default client also registers the factory, so it replaces that call.</summary>
    private IEnumerable<SourceChange> Register(string registration, InvocationExpressionSyntax call, bool replacesCall)
    {
        var receiver = (call.Expression as MemberAccessExpressionSyntax)?.Expression;
        if (replacesCall && call.Parent is ExpressionStatementSyntax && receiver is not InvocationExpressionSyntax)
        {
            return [TextEdits.Replace(call, registration)];
        }

        var changes = TextEdits.InsertStatementBefore(call, registration + ";", context.GetModel(call));
        return replacesCall && changes.Count == 1
            ? changes.Append(TextEdits.Replace(call.SyntaxTree, TextSpan.FromBounds(receiver!.Span.End, call.Span.End), ""))
            : changes;
    }

    /// <summary>Returns true if a registration may be that of a name, and has handlers.</summary>
    private bool MayConfigure(IInvocationOperation registration, string name) =>
        registration.Arguments.FindArgument("name") is { } argument
        && (ClientNames.GetConstantName(argument, context.Application, context.CancellationToken) ?? name) == name
        && registration.Parent is not IExpressionStatementOperation;

    private bool SetsCustomPrimaryHandler(HandlerStep step)
    {
        if (step.MethodName != "ConfigurePrimaryHttpMessageHandler")
        {
            return false;
        }

        var body = SourceOperations
            .Get(context.Application)
            .GetDelegateBody(step.Call.Arguments.Last().Value, context.CancellationToken);
        return body is null || !SourceOperations.GetReturnedValues(body).All(IsFrameworkHandler);
    }

    private bool IsFrameworkHandler(IOperation handler) =>
        ValueFlow
            .SearchOrigins([handler], _ => false, context.Application, context.CancellationToken)
            .GetLeaves()
            .All(origin => origin is IObjectCreationOperation && origin.Type.IsInNamespace("System"));

    private ExpressionSyntax? FindExpression(Location location) =>
        location
            .SourceTree!.GetRoot(context.CancellationToken)
            .FindNode(location.SourceSpan, getInnermostNodeForTie: true)
            .FirstAncestorOrSelf<ExpressionSyntax>(node =>
                node is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax
            );
}
