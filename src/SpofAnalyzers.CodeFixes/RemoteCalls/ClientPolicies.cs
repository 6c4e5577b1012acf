using System.Globalization;
using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Resilience;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Creates the edits that give clients a resilience policy.</summary>
/// <param name="clients">The clients that share one diagnostic.</param>
/// <param name="all">All clients of the application.</param>
/// <param name="context">The diagnostic.</param>
internal sealed class ClientPolicies(List<ClientFact> clients, IReadOnlyList<ClientFact> all, FixContext context)
{
    public const string ResilienceNamespace = "Microsoft.Extensions.Http.Resilience";

    /// <summary>The time from the start of a request after which the helper starts no retry, unless it is given a shorter one.</summary>
    private const double DeadlineSeconds = 10;

    /// <summary>A name that a class must have to be reused, because one without a deadline obeys any <c>Retry-After</c>.</summary>
    private const string Deadline = "deadline";

    /// <summary>The members with which a Polly policy selects responses, such as 404, that a healthy server may give.</summary>
    private static readonly string[] ResultFilters = ["OrResult", "HandleResult", "ShouldHandle"];

    /// <summary>Repeats the call with which most other clients of the application get their retries.</summary>
    public CodeEdit? FollowConvention()
    {
        var usual = all.SelectMany(client => client.Handlers)
            .Where(step => step.ResendsRequests && step.SetupCall.Syntax is InvocationExpressionSyntax)
            .GroupBy(step => FormatCall(step.SetupCall))
            .OrderByDescending(steps => steps.Count())
            .FirstOrDefault();
        if (
            usual?.First() is not { } step
            || step.SetupCall.TargetMethod.ContainingType.Name.StartsWith(HttpRetries.Name, StringComparison.Ordinal)
        )
        {
            return null;
        }

        var writes = clients.Exists(client => client.Calls.Count == 0 || client.Calls.Any(site => site.IsUnsafeHttpMethod));
        var repeatsWrites = writes && !step.AddedResilience.SkipsUnsafeMethods;
        var call = usual.Key;
        var isSelectable =
            repeatsWrites
            && step.SetupCall is { TargetMethod.Name: "AddPolicyHandler", Arguments: [_, { Parameter.Name: "policy" }] };
        if (isSelectable && clients.Exists(client => client.Calls.Any(site => !site.IsUnsafeHttpMethod)))
        {
            var policy = step.SetupCall.Arguments[1].Value.Syntax;
            call =
                $"AddPolicyHandler(request => request.Method == HttpMethod.Get ? {policy} : Policy.NoOpAsync<HttpResponseMessage>())";
            repeatsWrites = false;
        }

        var editor = new HandlerEditor(context);
        return editor.CreateEdit(
            $"Call {step.SetupCall.TargetMethod.Name}, as the other clients do",
            clients,
            node =>
            {
                if (step.Call.TargetMethod.ContainingAssembly.Name == Package.HttpResilience.Id)
                {
                    editor.Helpers.CheckNeighbors(Package.HttpResilience, node);
                }

                editor.Helpers.Import(
                    node,
                    $"{step.SetupCall.TargetMethod.ContainingNamespace}",
                    call == usual.Key ? "" : "Polly"
                );
                return call;
            },
            repeatsWrites ? "It may repeat a request that the server has handled." : FindChangedResult(step)
        );
    }

    /// <summary>Adds the helper that repeats no request that the server may have handled, except a GET or HEAD.</summary>
    public CodeEdit? AddSafeRetries()
    {
        var calls = clients[0]
            .Calls.Select(site => CallTimeouts.GetInvocation(site, context.Application, context.CancellationToken));
        if (calls.DefaultIfEmpty().All(call => call is not null && RequestMethods.IsWriteWithoutBody(call, context)))
        {
            return null;
        }

        var editor = new HandlerEditor(context) { KeepsBuilderType = true };
        var limit = FormatShorterDeadline();
        var edit = editor.CreateEdit(
            "Retry the requests that are safe to repeat",
            clients,
            node => $"Add{editor.Helpers.Use(HttpRetries, node, "this IHttpClientBuilder", Deadline)}({limit})",
            unsafeReason: null,
            (node, inner) =>
                $"{editor.Helpers.Use(HttpRetries, node, " Wrap(", Deadline)}.Wrap({inner}{(limit is null ? "" : ", ")}{limit})"
        );
        return edit with
        {
            Caution =
                "A GET may be sent again, so it must have no side effect. An outage of more than a few seconds still needs a fallback.",
        };
    }

    /// <summary>Adds the retries, timeouts and circuit breaker that the library recommends.</summary>
    public CodeEdit AddStandardHandler() =>
        CreateAlternative(
            "Add the standard resilience handler",
            _ => "AddStandardResilienceHandler(options => options.Retry.DisableForUnsafeHttpMethods())",
            "It cancels each attempt after 10 s, and then throws TimeoutRejectedException."
        );

    /// <summary>Adds hedging among the endpoints of a configuration section.</summary>
    public CodeEdit AddSecondEndpoint()
    {
        var section = $"Endpoints:{string.Concat(clients[0].Name.Where(char.IsLetterOrDigit))}";
        return CreateAlternative(
            "Try a second endpoint from the configuration",
            node =>
                ConfigurationAccessGenerator.FindConfigurationExpression(node, context.GetModel(node)) is { } configuration
                    ? $"AddStandardHedgingHandler(routing => routing.ConfigureOrderedGroups({configuration}.GetSection(\"{section}\")))"
                    : null,
            $"You must list the addresses in '{section}:Groups'. Both endpoints may get the same request, also a POST."
        );
    }

    private HelperClass HttpRetries =>
        new(
            nameof(HttpRetries),
            nameof(HttpRetries),
            ["System", "System.Net.Http", "System.Threading.Tasks", ResilienceNamespace, "Polly", .. FactoryUsings]
        )
        {
            Package = Package.HttpResilience,
            Values = [("Seconds", $"{DeadlineSeconds}")],
            Variants = [.. Unprotected.Select(client => IsConstructed(client) ? "Constructed" : "Factory")],
        };

    private IEnumerable<ClientFact> Unprotected =>
        all.Where(client => client is { Kind: not ClientKind.Library, Calls.Count: > 0, Resilience.IsPresentOrUnknown: false })
            .Concat(clients);

    private string[] FactoryUsings =>
        Unprotected.All(IsConstructed) ? [] : [SharedDatabase.ServicesNamespace, "Microsoft.Extensions.Logging"];

    private static bool IsConstructed(ClientFact client) => client is { Kind: ClientKind.AdHoc, UnregisteredName: null };

    private static string FormatCall(IInvocationOperation call) =>
        $"{call.Syntax}".Substring(call.GetNameLocation().SourceSpan.Start - call.Syntax.SpanStart);

    /// <summary>Returns the argument that ends the retries before a timeout replaces the last error; null if the default does.</summary>
    /// <remarks>It is half of that timeout, which leaves the last attempt as much time as all before it took.</remarks>
    private string? FormatShorterDeadline()
    {
        var seconds = clients
            .SelectMany(client => new[] { client.TimeoutSeconds, client.Resilience.TotalTimeoutSeconds })
            .Where(timeout => timeout > 0)
            .Min(timeout => timeout / 2);
        return seconds < DeadlineSeconds ? $"seconds: {seconds.Value.ToString("0.####", CultureInfo.InvariantCulture)}" : null;
    }

    /// <summary>Returns why a policy may change the result of a call to a healthy server, or null.</summary>
    private string? FindChangedResult(HandlerStep step)
    {
        if (step.AddedResilience.HasTimeout != false || step.AddedResilience.HasHedging == true)
        {
            return "Its timeout may cancel a slow answer.";
        }

        if (
            step.Call.Syntax != step.SetupCall.Syntax
            || step.AddedResilience is { HasCircuitBreaker: true } or { HasFallback: true }
        )
        {
            return "It may do more than retry, such as share a circuit breaker or add the credentials of another client.";
        }

        var code = Callees
            .Get(context.Application)
            .Search(step.Call.Arguments.Skip(1), Callees.GetCalls, context.CancellationToken);
        return code.GetNodes().SelectMany(body => body.Syntax.DescendantTokens()).Any(name => ResultFilters.Contains(name.Text))
            ? "It may also repeat a request after an answer that is no fault."
            : null;
    }

    private CodeEdit CreateAlternative(string title, Func<SyntaxNode, string?> formatCall, string unsafeReason)
    {
        var editor = new HandlerEditor(context);
        var edit = editor.CreateEdit(
            title,
            clients,
            node =>
            {
                editor.Helpers.Reference(Package.HttpResilience, node, ResilienceNamespace);
                return formatCall(node);
            },
            unsafeReason
        );
        return edit with { IsAlternative = true };
    }
}
