using Spof.Analysis.Rules;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Builds the messages of findings. A rule states the problem; <see cref="Complete"/> adds the consequence and the action, within
/// <see cref="Finding.MaxMessageLength"/> characters.
/// </summary>
internal static class Messages
{
    private const int MaxListedServices = 3;

    /// <summary>Returns a short list of names, with a count of the rest.</summary>
    public static string FormatNames(IReadOnlyList<string> names) => Phrases.FormatList(names, maxShown: 2);

    /// <summary>Returns "1 instance" or "3 instances".</summary>
    public static string FormatInstanceCount(int count) => Phrases.FormatCount(count, "instance", "instances");

    /// <summary>Returns the finding with its final message, statement and fix. Findings of code rules already include the action.</summary>
    public static Finding Complete(Finding finding)
    {
        var conditional = AddCondition(finding);
        var message = finding.TargetId is null
            ? conditional.Message
            : GetCandidateMessages(conditional).FirstOrDefault(FitsMaxLength) ?? conditional.Message;
        var consequence = finding.TargetId is null ? finding.Consequence : DescribeConsequence(finding);
        return finding with
        {
            Message = Shorten(message),
            Statement = finding.TargetId is null ? finding.Statement : $"{finding.Message} {consequence}".TrimEnd(),
            Consequence = consequence,
            Remedy = AppendStartupFix(finding),
        };
    }

    private static string? DescribeConsequence(Finding finding) =>
        DescribeStartupContradiction(finding) ?? GetConsequences(finding).FirstOrDefault();

    /// <summary>Describes a component that only startup requires; null for any other finding.</summary>
    private static string? DescribeStartupContradiction(Finding finding)
    {
        if (finding is not { IsAboutFailure: true, Modes: [OperationMode.Start], Verdict: OutageCertainty.Certain })
        {
            return null;
        }

        var names = finding.Services.Where(s => s.Backends is null && s.ServiceId != finding.NodeId).Select(s => s.Name).ToList();
        var effect = finding.Properties.ContainsKey(SingleFailureDescription.IdentityProviderProperty)
            ? "cannot validate tokens after a restart without it"
            : "cannot start without it";
        return names.Count == 0
            ? null
            : $"No route is known to require it, but {Phrases.FormatAll([.. names], MaxListedServices)} {effect}.";
    }

    private static Finding AddCondition(Finding finding) =>
        finding.Condition is null ? finding : finding with { Message = $"Assuming that {finding.Condition}: {finding.Message}" };

    private static Remedy AppendStartupFix(Finding finding) =>
        finding.CannotRestart is { } blocked
            ? finding.Remedy.AddCaution($"To let {FormatNames(blocked.Services)} restart, {Phrases.Uncapitalize(blocked.Fix)}")
            : finding.Remedy;

    /// <summary>Omits sentences of a message that is too long. Only a first sentence that is too long by itself is cut.</summary>
    public static string Shorten(string message)
    {
        var shortened = RuleMessage.Parse(message).Format();
        return FitsMaxLength(shortened) ? shortened : shortened[..(Finding.MaxMessageLength - 1)] + "…";
    }

    private static bool FitsMaxLength(string message) => message.Length <= Finding.MaxMessageLength;

    /// <summary>Returns the possible messages, from the most to the least detailed.</summary>
    private static IEnumerable<string> GetCandidateMessages(Finding finding)
    {
        string[] actions = [finding.Remedy.GetAction(), finding.Remedy.GetShortAction()];
        string[] consequences = [.. GetConsequences(finding)];
        foreach (var action in actions)
        {
            foreach (var consequence in consequences)
            {
                yield return $"{finding.Message} {consequence} {action}";
            }
        }

        // If the cause is a setting, the message already states the consequence. Otherwise, the consequence takes priority.
        string[] endings = [" 'spof explain' shows the fix.", ""];
        var withoutAction = endings.SelectMany(
            _ => consequences,
            (ending, consequence) => $"{finding.Message} {consequence}{ending}"
        );
        var withoutConsequence = actions.Select(action => $"{finding.Message} {action}");
        var shorterMessages = finding.Properties.ContainsKey(Finding.CauseProperty)
            ? withoutConsequence
            : withoutAction.Concat(withoutConsequence);
        foreach (var form in shorterMessages)
        {
            yield return form;
        }
    }

    private static IEnumerable<string> GetConsequences(Finding finding)
    {
        var outages = GetOutages(finding).ToList();
        return finding.CannotRestart is { Services: var names }
            ? outages.Select(outage => $"{outage[..^1]}, and {FormatNames(names)} cannot restart.").Concat(outages)
            : outages;
    }

    private static IEnumerable<string> GetOutages(Finding finding)
    {
        if (!finding.IsAboutFailure || finding.AffectedServices.Count == 0)
        {
            yield break;
        }

        var condition = GetCondition(finding);
        var otherServices = finding.AffectedServices.RemoveWholeService(finding.NodeId);
        if (otherServices.Count == 0)
        {
            var isGateway = finding.Services[0].Backends is not null;
            var subject = isGateway ? "all routes behind it" : "the service";
            yield return $"{condition}, {subject} {DescribeEffect(finding, isPlural: isGateway)}.";
            yield break;
        }

        var more = "";
        if (finding.GuessedServiceIds is { } guessedIds)
        {
            var isGuessed = otherServices.ToList().ToLookup(service => guessedIds.Contains(service.ServiceId));
            if (isGuessed[false].Any())
            {
                otherServices = AffectedServices.FromList([.. isGuessed[false]]);
                more = $", and maybe {ServiceImpact.Describe([.. isGuessed[true]], maxNames: 2)}";
            }
            else
            {
                finding = finding with { Verdict = OutageCertainty.Possible };
            }
        }

        var isPlural =
            otherServices.GetFirst(2)
            is not [{ IsWhole: true } or { Backends: null, Routes.Length: 1 } or { Routes.Length: 0, Jobs.Length: 1 }];
        for (var maxShown = Math.Min(MaxListedServices, otherServices.Count); maxShown > 0; maxShown--)
        {
            yield return $"{condition}, {otherServices.Describe(maxShown)} {DescribeEffect(finding, isPlural)}{more}.";
        }

        yield return $"{condition}, {Phrases.FormatCount(otherServices.Count, "service", "services")} {DescribeEffect(finding, otherServices.Count > 1)}.";
    }

    private static string GetCondition(Finding finding) =>
        finding switch
        {
            { Class: null } => "As a result",
            { Class: FailureClass.Region } when finding.Witness is [var only] && only == finding.NodeId => "If it fails",
            { Class: > FailureClass.ThirdParty and var domain } => $"If that {domain.ToString().ToLowerInvariant()} fails",
            _ => GetComponentCondition(finding),
        };

    private static string GetComponentCondition(Finding finding)
    {
        if (finding.Properties.ContainsKey(SingleFailureRule.OnlyPrimaryProperty))
        {
            return "If the primary fails";
        }

        if (finding.Properties.ContainsKey(SingleFailureRule.AllInstancesRequiredProperty))
        {
            return "If one instance fails";
        }

        return finding.Properties.ContainsKey(Finding.CauseProperty) ? $"If '{finding.NodeName}' fails" : "If it fails";
    }

    private static string DescribeEffect(Finding finding, bool isPlural)
    {
        var isCertain = finding.Verdict == OutageCertainty.Certain;
        var be = isPlural ? "are" : "is";
        return (finding.Modes, isCertain) switch
        {
            ([OperationMode.Start], true) => "cannot restart",
            ([OperationMode.Start], false) => "may not restart",
            ([OperationMode.Write] or [OperationMode.Write, OperationMode.Start], true) => "cannot write",
            ([OperationMode.Write] or [OperationMode.Write, OperationMode.Start], false) => "may be unable to write",
            (_, true) => $"{be} down",
            _ => "may be down",
        };
    }
}
