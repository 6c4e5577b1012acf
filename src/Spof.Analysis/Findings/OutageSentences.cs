using Spof.Analysis.Rules;

namespace Spof.Analysis.Findings;

/// <summary>Words what is down after the failure that a finding is about.</summary>
internal static class OutageSentences
{
    private const int MaxListedServices = 3;

    /// <summary>Returns the most detailed sentence; null for a finding that is not about an outage.</summary>
    public static string? Describe(Finding finding) =>
        DescribeStartupContradiction(finding) ?? GetConsequences(finding).FirstOrDefault();

    /// <summary>Returns the sentences that state the outage of a finding, from the most to the least detailed.</summary>
    public static IEnumerable<string> GetConsequences(Finding finding)
    {
        var outages = GetOutages(finding).ToList();
        return finding.CannotRestart is { Services: var names }
            ? outages.Select(outage => $"{outage[..^1]}, and {Messages.FormatNames(names)} cannot restart.").Concat(outages)
            : outages;
    }

    private static IEnumerable<string> GetOutages(Finding finding)
    {
        if (!finding.IsAboutFailure || finding.AffectedServices.Count == 0)
        {
            yield break;
        }

        var condition = GetCondition(finding);
        var isCertain = finding.Verdict == OutageCertainty.Certain;
        var otherServices = finding.AffectedServices.RemoveWholeService(finding.NodeId);
        if (otherServices.Count == 0)
        {
            var isGateway = finding.Services[0].Backends is not null;
            var subject = isGateway ? "all routes behind it" : "the service";
            yield return $"{condition}, {subject} {DescribeEffect(finding, isCertain, isPlural: isGateway)}.";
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
                isCertain = false;
            }
        }

        var isPlural =
            otherServices.GetFirst(2)
            is not [{ IsWhole: true } or { Backends: null, Routes.Length: 1 } or { Routes.Length: 0, Jobs.Length: 1 }];
        for (var maxShown = Math.Min(MaxListedServices, otherServices.Count); maxShown > 0; maxShown--)
        {
            yield return $"{condition}, {otherServices.Describe(maxShown)} {DescribeEffect(finding, isCertain, isPlural)}{more}.";
        }

        yield return $"{condition}, {Phrases.FormatCount(otherServices.Count, "service", "services")} {DescribeEffect(finding, isCertain, otherServices.Count > 1)}.";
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

    private static string DescribeEffect(Finding finding, bool isCertain, bool isPlural)
    {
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
}
