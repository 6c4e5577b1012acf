using System.Text.RegularExpressions;

namespace Spof.Manifests.Pipelines;

/// <summary>Recognizes the pipelines and jobs that only pull requests start.</summary>
internal static partial class PullRequestTriggers
{
    /// <param name="triggers">The value of <c>on</c> in a GitHub workflow.</param>
    public static bool IsWorkflowForPullRequests(YamlNode? triggers)
    {
        var events = (triggers?.Entries ?? []).Select(entry => entry.Key).Concat(ListTexts(triggers)).ToList();

        // A workflow that runs when a pull request closes often releases what was merged.
        var runsAfterMerge = (triggers?.Entries ?? []).Any(entry => ListTexts(entry.Value["types"]) is ["closed"]);
        return events.Count > 0 && !runsAfterMerge && events.TrueForAll(IsPullRequestEvent);
    }

    /// <param name="root">The root of an Azure pipeline.</param>
    public static bool IsAzurePipelineForPullRequests(YamlNode root) =>
        root["trigger"]?.Text == "none" && root["pr"] is { Text: not "none" } && root["schedules"] is null;

    /// <summary>Returns true for a job of any CI system whose condition requires a pull request.</summary>
    public static bool IsJobForPullRequests(YamlNode job)
    {
        var rules = (job["rules"]?.Items ?? []).Where(rule => rule["when"]?.Text != "never").ToList();
        return RequiresPullRequest(job["if"] ?? job["condition"])
            || ListTexts(job["only"]) is ["merge_requests"]
            || (rules.Count > 0 && rules.TrueForAll(rule => RequiresPullRequest(rule["if"])));
    }

    private static bool IsPullRequestEvent(string name) => name is "pull_request" or "pull_request_target" or "merge_group";

    private static bool RequiresPullRequest(YamlNode? condition) =>
        condition?.Text is { } text && GetPullRequestTestRegex().IsMatch(text) && !GetAlternativeRegex().IsMatch(text);

    private static string[] ListTexts(YamlNode? node) =>
        node?.Text is { } text ? [text] : [.. (node?.Items ?? []).Select(item => item.Text).OfType<string>()];

    [GeneratedRegex(
        """event_name *== *'pull_request|\beq\( *variables[.\[]'?Build\.Reason'?\]?, *'PullRequest'|== *["']merge_request_event"""
    )]
    private static partial Regex GetPullRequestTestRegex();

    [GeneratedRegex(@"\|\||\b(?:or|not) *\(|! *\(|\bmerged\b")]
    private static partial Regex GetAlternativeRegex();
}
