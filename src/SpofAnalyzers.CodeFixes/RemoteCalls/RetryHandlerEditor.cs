using System.Globalization;
using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Resilience;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Builds the edit that adds the retry handler to one client.</summary>
/// <remarks>The edit is safe if no other handler runs inside the retries, and if they end before any timeout.</remarks>
internal sealed class RetryHandlerEditor(FixContext context)
{
    /// <summary>The longest first delay of the handler. In less time, it cannot retry.</summary>
    private const double MinRetrySeconds = 0.3;

    private const int MaxRetrySeconds = 5;
    private const double ShareOfTimeout = 0.75;
    private const string InnerHandlerReason = "Another handler may run inside the retries, and may not be safe to repeat.";

    private static readonly HelperClass Handler = new("HttpRetryHandler", "HttpRetryHandler")
    {
        Usings = ["System", "System.Diagnostics", "System.Net", "System.Net.Http", "System.Threading", "System.Threading.Tasks"],
        RequiredTypes = [],
        MinDotNetVersion = 8,
        RelatedNames = ["HttpClient", "AddHttpClient", "AddRefitClient"],
        Values = [("MaxSeconds", $"{MaxRetrySeconds}")],
    };

    /// <summary>The ways to add a handler that the builder of a client does not show.</summary>
    private static readonly string[] HiddenHandlerNames =
    [
        "IHttpMessageHandlerBuilderFilter",
        "HttpMessageHandlerBuilderActions",
        "HttpMessageHandlerFactory",
    ];

    private readonly HelperWriter _helpers = new(context);
    private double _retrySeconds;
    private string? _unsafeReason;

    public CodeEdit? CreateEdit()
    {
        var all = HttpFacts.GetAllClients(context.Application, context.CancellationToken).All;
        var clients = all.Where(client => client.Registrations.Append(client.Location).Any(IsAtDiagnostic)).ToList();
        if (clients is not [var reported, ..] || (reported.Calls.Count > 0 && reported.Calls.All(IsNeverRetried)))
        {
            return null;
        }

        clients.AddRange(all.Where(other => SharesEdit(reported, other)).Except(clients).ToList());
        if (clients.Exists(MayHavePolicy))
        {
            _unsafeReason = "The client may have a policy whose timeout or circuit breaker would count all attempts as one.";
        }

        FitIntoTimeout(ClientTimeouts.FindShortestSeconds(clients, context));
        if (_retrySeconds < MinRetrySeconds)
        {
            return null;
        }

        var changes = _helpers.AddDeclarations(clients.SelectMany(AddHandler));
        return new("Retry the requests that are safe to repeat", changes)
        {
            UnsafeReason = _unsafeReason ?? RequestHazards.Find(clients, context),
            Caution =
                "A GET may be sent again, so it must have no side effect. An outage of more than a few seconds still needs a fallback.",
        };
    }

    /// <summary>The users of one unregistered name share its handlers. The clients that one class creates share a diagnostic.</summary>
    private static bool SharesEdit(ClientFact client, ClientFact other) =>
        client.UnregisteredName is null
            ? (client.Kind, client.Name, client.Location.SourceTree) == (other.Kind, other.Name, other.Location.SourceTree)
                && !other.Resilience.IsPresentOrUnknown
            : client.UnregisteredName == other.UnregisteredName;

    /// <summary>The diagnostic shows that its host does not call defaults that retry, but another host may.</summary>
    private bool MayHavePolicy(ClientFact client)
    {
        var hostCount = context.Application.Sources.AnalyzedCompilations.Count(project =>
            project.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary
        );
        return hostCount == 1 && client.Defaults.Resilience.HasRetry == true
            ? client
                .Handlers.Concat(client.Defaults.Handlers.Where(handler => !handler.ResendsRequests))
                .Any(handler => handler.AddedResilience.IsPresentOrUnknown)
            : client.Resilience.IsPresentOrUnknown;
    }

    private bool IsNeverRetried(ClientCallSite site) =>
        CallTimeouts.GetInvocation(site, context.Application, context.CancellationToken) is { } call
        && RequestHazards.IsPostWithoutBody(call, context);

    private bool IsAtDiagnostic(Location location) =>
        location.SourceTree == context.Model.SyntaxTree && location.SourceSpan == context.Diagnostic.Location.SourceSpan;

    private void FitIntoTimeout(double? seconds)
    {
        if (seconds is null)
        {
            _unsafeReason =
                $"A timeout is not a constant. If it is under {MaxRetrySeconds} s, lower MaxDuration, or an outage is reported as a timeout.";
        }

        _retrySeconds = seconds * ShareOfTimeout ?? MaxRetrySeconds;
    }

    private IEnumerable<SourceChange> AddHandler(ClientFact client)
    {
        if (FindExpression(client.Location) is BaseObjectCreationExpressionSyntax creation)
        {
            return AddToCreation(creation);
        }

        if (
            CallSearch.ContainsAnyIdentifier(context.Application, context.CancellationToken, HiddenHandlerNames)
            || client.Defaults.Handlers.Concat(client.Handlers).Any(SetsCustomPrimaryHandler)
        )
        {
            _unsafeReason = InnerHandlerReason;
        }

        return client.UnregisteredName is { } name ? AddRegistration(name) : AddToRegistrations(client);
    }

    private IEnumerable<SourceChange> AddToCreation(BaseObjectCreationExpressionSyntax creation)
    {
        if (context.GetOperation(creation) is not IObjectCreationOperation { Type.Name: "HttpClient" } client)
        {
            return [];
        }

        if (client.Arguments.FindArgument("handler") is not { } handler)
        {
            var primary = $"new {context.FormatType("System.Net.Http.HttpClientHandler", creation)}()";
            return [TextEdits.AddArgument(creation, FormatHandler(creation, primary))];
        }

        if (!IsFrameworkHandler(handler))
        {
            _unsafeReason = InnerHandlerReason;
        }

        return [TextEdits.Replace(handler.Syntax, FormatHandler(creation, $"{handler.Syntax}"))];
    }

    /// <summary>Adds the handler once in each application and branch, because the handlers of all registrations add up.</summary>
    private IEnumerable<SourceChange> AddToRegistrations(ClientFact client)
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

            yield return TextEdits.AppendCall(chain, FormatBuilderCall(chain));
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
    private IEnumerable<SourceChange> AddRegistration(string name)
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
            )
            {
                continue;
            }

            edited.Add(call);
            var argument = name == "" ? "string.Empty" : SymbolDisplay.FormatLiteral(name, quote: true);
            var statement =
                $"{services.WithoutTrivia().NormalizeWhitespace()}.AddHttpClient({argument}).{FormatBuilderCall(call)};";
            foreach (var change in TextEdits.InsertStatementBefore(call, statement, context.GetModel(call)))
            {
                yield return change;
            }
        }
    }

    /// <summary>Returns true if a registration may be that of a name, and has handlers or a timeout.</summary>
    private bool MayConfigure(IInvocationOperation registration, string name) =>
        registration.Arguments.FindArgument("name") is { } argument
        && (ClientNames.GetConstantName(argument, context.Application, context.CancellationToken) ?? name) == name
        && (
            registration.Parent is not IExpressionStatementOperation
            || registration.Descendants().Any(value => value is IPropertyReferenceOperation { Property.Name: "Timeout" })
        );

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

    private string FormatBuilderCall(SyntaxNode node) =>
        $"AddHttpMessageHandler(() => {FormatHandler(node, innerHandler: null)})";

    private string FormatHandler(SyntaxNode node, string? innerHandler)
    {
        var settings = new List<string>();
        if (innerHandler is not null)
        {
            settings.Add($"InnerHandler = {innerHandler}");
        }

        if (_retrySeconds < MaxRetrySeconds)
        {
            settings.Add(
                $"MaxDuration = {context.FormatType("System.TimeSpan", node)}.FromSeconds({_retrySeconds.ToString("0.###", CultureInfo.InvariantCulture)})"
            );
        }

        return $"new {_helpers.Use(Handler, node)}" + (settings.Count == 0 ? "()" : $" {{ {string.Join(", ", settings)} }}");
    }
}
