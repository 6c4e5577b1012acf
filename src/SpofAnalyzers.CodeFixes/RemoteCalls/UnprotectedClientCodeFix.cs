using Spof.Shared;
using SpofAnalyzers.Clients;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3001 with Polly: by the policy of the other clients, by safe retries, or as the owner chooses.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnprotectedClientCodeFix))]
public sealed class UnprotectedClientCodeFix() : SpofCodeFix(RuleIds.UnprotectedClient)
{
    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context)
    {
        if (context.GetProperty(FindingKeys.MissedException) is { } exception)
        {
            return new([CatchMissedException(exception, context)]);
        }

        var all = HttpFacts.GetAllClients(context.Application, context.CancellationToken).All;
        var clients = all.Where(client => client.Registrations.Append(client.Location).Any(IsAtDiagnostic)).ToList();
        if (clients is not [{ IsGrpc: false } reported, ..])
        {
            return new([]);
        }

        clients.AddRange(all.Where(other => SharesEdit(reported, other)).Except(clients).ToList());
        var policies = new ClientPolicies(clients, all, context);
        return new([
            policies.FollowConvention(),
            policies.AddSafeRetries(),
            policies.AddStandardHandler(),
            policies.AddSecondEndpoint(),
            MissingFallbackCodeFix.CreateEdit(context) is { } fallback ? fallback with { IsAlternative = true } : null,
        ]);

        bool IsAtDiagnostic(Location location) =>
            location.SourceTree == context.Model.SyntaxTree && location.SourceSpan == context.Diagnostic.Location.SourceSpan;
    }

    /// <summary>Widens the only handler of the <c>try</c> statement, which is the last location of the diagnostic.</summary>
    private static CodeEdit? CatchMissedException(string exception, FixContext context)
    {
        if (
            context.Diagnostic.AdditionalLocations is not [.., { SourceTree: { } file } location]
            || file.GetRoot(context.CancellationToken).FindNode(location.SourceSpan)
                is not TryStatementSyntax { Catches: [{ Declaration: { } caught, Filter: null }] }
        )
        {
            return null;
        }

        var name = caught.Identifier == default ? context.FindUnusedName("ex", caught) : caught.Identifier.Text;
        var missed = context.FormatType(exception, caught);
        var declaration = $"({context.FormatType("System.Exception", caught)} {name}) when ({name} is {caught.Type} or {missed})";
        return new($"Also catch {missed}", [TextEdits.Replace(caught, declaration)]) { UnsafeReason = null };
    }

    /// <summary>The users of one unregistered name share its handlers. The clients that one class creates share a diagnostic.</summary>
    private static bool SharesEdit(ClientFact client, ClientFact other) =>
        client.UnregisteredName is null
            ? (client.Kind, client.Name, client.Location.SourceTree) == (other.Kind, other.Name, other.Location.SourceTree)
                && !other.Resilience.IsPresentOrUnknown
            : client.UnregisteredName == other.UnregisteredName;
}
