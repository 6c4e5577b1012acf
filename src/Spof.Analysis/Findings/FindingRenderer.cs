using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Holds the text of a finding. See the members of <see cref="Finding"/> with the same names.</summary>
internal sealed record FindingWording(string Problem, string? Consequence, string Statement, string Message, Remedy Remedy);

/// <summary>Words a finding: its problem, its consequence and its action, and a message of <see cref="Finding.MaxMessageLength"/> characters.</summary>
internal static class FindingRenderer
{
    /// <param name="finding">The decided finding, which has no text yet.</param>
    /// <param name="violation">What its rule has found.</param>
    public static FindingWording Render(Finding finding, Violation violation)
    {
        var consequence = violation is CodeViolation { Code: var code } ? code.Consequence : OutageSentences.Describe(finding);
        var problem = Join(Describe(violation.Contradiction), violation.Problem);

        // The sentence about an optional use has the consequence in it.
        var statement = violation.Contradiction is Contradiction.OptionalUse ? problem : Join(problem, consequence);
        var remedy = finding.CannotRestart is { } blocked
            ? violation.Fix.AddCaution(
                $"To let {Messages.FormatNames(blocked.Services)} restart, {Phrases.Uncapitalize(blocked.Fix)}"
            )
            : violation.Fix;
        return new(problem, consequence, statement, Fit(ListMessages(finding, violation)), remedy);
    }

    /// <summary>Returns the message of a finding, which ends with the date on which its acceptance has expired.</summary>
    public static string RenderMessage(Finding origin, FindingStatus status)
    {
        if (origin.Acceptance is not null || status.Acceptance is not { State: not AcceptanceState.Accepted } expired)
        {
            return origin.Message;
        }

        var (expiry, first) = (
            $"Its acceptance expired on {expired.Until:yyyy-MM-dd}.",
            Phrases.GetFirstSentence(origin.Message)
        );
        return Fit([Join(origin.Message, expiry), Join(first, expiry), first]);
    }

    /// <summary>Returns the lines that show the cause. A text that describes its line instead of quoting it is in parentheses.</summary>
    public static ImmutableArray<Evidence> RenderKeyEvidence(Finding origin, FindingStatus status) =>
        status.DescribedLines.IsEmpty
            ? origin.KeyEvidence
            :
            [
                .. (origin.KeyEvidence.IsEmpty ? status.DescribedLines : origin.KeyEvidence).Select(line =>
                    status.DescribedLines.Contains(line) ? line with { Text = $"({line.Text})" } : line
                ),
            ];

    private static string? Describe(Contradiction? contradiction) =>
        contradiction switch
        {
            Contradiction.Standby(var server) => $"'{server}' has a standby, but a client is not prepared for its failover.",
            Contradiction.OptionalUse(var server, var routes, var service) =>
                $"{(routes == 0 ? "No route is" : $"Only {Phrases.FormatCount(routes, "route is", "routes are")}")} known to require '{server}', but {service ?? "the service"} cannot start without it.",
            _ => null,
        };

    /// <summary>Returns the possible messages, from the most to the least detailed.</summary>
    private static IEnumerable<string> ListMessages(Finding finding, Violation violation)
    {
        var problem = finding.Condition is null ? violation.Problem : $"Assuming that {finding.Condition}: {violation.Problem}";
        var (action, first) = (violation.Fix.GetAction(), Phrases.GetFirstSentence(problem));
        IEnumerable<string> messages = violation switch
        {
            CodeViolation { Code: var code } =>
            [
                finding.Condition is null
                    ? code.Message
                    : new RuleMessage(problem, code.Consequence, code.Action).Format(code.IsReplicated),
            ],
            ChangeViolation => [Join(problem, action), Join(first, action)],
            _ => ListOutageMessages(finding, problem),
        };
        return messages.Concat([problem, first]);
    }

    private static IEnumerable<string> ListOutageMessages(Finding finding, string problem)
    {
        string[] actions = [finding.Remedy.GetAction(), finding.Remedy.GetShortAction()];
        string[] consequences = [.. OutageSentences.GetConsequences(finding)];
        var complete = actions.SelectMany(_ => consequences, (action, consequence) => Join(problem, consequence, action));

        // If the cause is a setting, the problem already states the consequence. Otherwise, the consequence takes priority.
        string?[] endings = finding.Properties.Cause is null ? ["'spof explain' shows the fix.", null] : [];
        var withoutAction = endings.SelectMany(_ => consequences, (ending, consequence) => Join(problem, consequence, ending));
        return complete.Concat(withoutAction).Concat(actions.Select(action => Join(problem, action)));
    }

    /// <summary>Returns the first message that is short enough, or else the start of the last one.</summary>
    private static string Fit(IEnumerable<string> messages) =>
        messages.FirstOrDefault(message => message.Length <= Finding.MaxMessageLength)
        ?? messages.Last()[..(Finding.MaxMessageLength - 1)] + "…";

    private static string Join(params string?[] sentences) => string.Join(' ', sentences.OfType<string>());
}
