namespace Spof.Reporting;

/// <summary>Describes the services that a finding affects.</summary>
internal static class ImpactText
{
    /// <summary>Returns a list that describes each service, such as "webapp, 3 routes of identity-api and 5 more".</summary>
    public static string ListServices(IEnumerable<ServiceImpact> services, int maxItems) =>
        Phrases.FormatList(services.Select(s => s.Describe()), maxItems);

    /// <summary>Returns one service with its affected routes, such as "webapp: GET /cart, GET /checkout".</summary>
    public static string DescribeRoutes(ServiceImpact service, int maxItems) =>
        service switch
        {
            { Backends: [_, ..] backends, IsWhole: true } =>
                $"{service.Name}: all routes to {Phrases.FormatList(backends, maxItems)}",
            { Backends: [_, ..] backends } => $"{service.Name}: routes to {Phrases.FormatList(backends, maxItems)}",
            { IsWhole: true } => service.Name,
            _ => $"{service.Name}: {Phrases.FormatList([.. service.Routes, .. service.Jobs], maxItems)}",
        };

    /// <summary>Returns the phrase for the effect of the failure, such as "Takes down" or "Blocks the startup of".</summary>
    public static string GetVerb(Finding finding) =>
        finding switch
        {
            { IsAboutFailure: false } => "Affects",
            { Verdict: OutageCertainty.Possible } => "May take down",
            { Modes: [OperationMode.Start] } => "Blocks the startup of",
            { Modes: [OperationMode.Write] or [OperationMode.Write, OperationMode.Start] } => "Blocks the writes of",
            _ => "Takes down",
        };

    /// <summary>Returns a sentence about the services other than the failed one; null when there are none.</summary>
    public static string? Describe(Finding finding, int maxItems)
    {
        if (finding.Services is [{ Backends: [_, ..] backends, IsWhole: true } gateway] && gateway.ServiceId == finding.NodeId)
        {
            return $"{GetVerb(finding)} its routes to {Phrases.FormatList(backends, maxItems)}.";
        }

        ServiceImpact[] others = [.. finding.Services.Where(s => s.ServiceId != finding.NodeId)];
        var nounSuffix = (others.Length - maxItems) switch
        {
            < 1 => "",
            1 => " service",
            _ => " services",
        };
        return others.Length == 0 ? null : $"{GetVerb(finding)} {ServiceImpact.Describe(others, maxItems)}{nounSuffix}.";
    }

    /// <summary>Returns a self-contained title, such as "Single point of failure: orders-db takes down orders".</summary>
    public static string GetTitle(Finding finding)
    {
        if (!finding.IsCertainSingleFailure)
        {
            return SafeText.MakeSafe($"{RuleBook.Find(finding.RuleId)?.Title ?? finding.RuleId}: {finding.NodeName}");
        }

        var impact = Describe(finding, maxItems: 2) is { } sentence ? " " + Phrases.Uncapitalize(sentence.TrimEnd('.')) : "";
        return SafeText.MakeSafe($"Single point of failure: {finding.NodeName}{impact}");
    }
}
