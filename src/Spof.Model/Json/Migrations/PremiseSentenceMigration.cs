using System.Text.RegularExpressions;

namespace Spof.Model.Json.Migrations;

/// <summary>Migrates the sentences by which earlier versions identify premises, in <c>spof.yml</c> and in stored results.</summary>
public static class PremiseSentenceMigration
{
    /// <summary>The sentences without their quotation marks. The groups are the subjects.</summary>
    private static readonly (PremiseCode Code, string Pattern)[] Sentences =
    [
        (PremiseCode.Required, "a route or job requires (.+) in (.+)"),
        (PremiseCode.Used, "production uses (.+) in (.+)"),
        (PremiseCode.KeysUsed, "a cookie, token or form uses the keys of (.+)"),
        (PremiseCode.NoRetries, "(.+) in (.+) does not retry(?: calls to (.+))?"),
        (PremiseCode.NoRetriesFrom, "no retries come from ([^, ]+).*"),
        (PremiseCode.Unshared, "(.+) in (.+) must still be shared"),
        (PremiseCode.Exclusive, "only one instance may (?:run|use) (.+) in (.+)"),
        (PremiseCode.DefaultListener, "no argument or unread variable changes how (.+) listens"),
        (PremiseCode.Unmapped, "no unread setting of (.+) maps (.+)"),
        (PremiseCode.Unanswered, "no library or middleware of (.+) answers (.+)"),
        (PremiseCode.SlowMigration, "a migration of (.+) can take over .+"),
        (PremiseCode.FewZones, "the cluster has only .+ zones"),
        (PremiseCode.UpdatedAtMinimum, "(.+) is updated while it runs its fewest instances"),
        (PremiseCode.ChangesHost, "a new pod of (.+) can get another host"),
        (PremiseCode.RunsWhenIdle, "(.+) must run while there are no requests"),
        (PremiseCode.StaysConnected, "(.+) stays connected during a failover of (.+)"),
    ];

    /// <summary>Returns the ID of the premise that a sentence states; null for any other text, such as an ID.</summary>
    public static string? FindId(string text)
    {
        var sentence = text.Replace("'", "", StringComparison.Ordinal);
        return Sentences
            .Select(known => Match(known.Pattern) is { } subjects ? known.Code.FormatId(subjects) : null)
            .Append(
                Match("(.+) calls (.+) on port (.+), which it does not offer") is [var caller, var server, var port]
                    ? PremiseCode.FailedCheck.FormatId(caller, $"port {server}:{port}")
                    : null
            )
            .Append(
                Match("(.+) runs a SignalR hub on .+ instances without session affinity, .+") is [var program]
                    ? PremiseCode.FailedCheck.FormatId(program, "hub.session-affinity")
                    : null
            )
            .FirstOrDefault(id => id is not null);

        string[]? Match(string pattern) =>
            Regex.Match(sentence, $"^{pattern}$", RegexOptions.NonBacktracking) is { Success: true } match
                ? [.. match.Groups.Values.Skip(1).Where(group => group.Success).Select(group => group.Value)]
                : null;
    }
}
