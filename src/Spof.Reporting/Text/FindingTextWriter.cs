namespace Spof.Reporting;

/// <summary>Writes one finding in the list of a text report.</summary>
internal sealed class FindingTextWriter(TextWriter output, Assessment assessment, FollowUpCommands commands)
{
    private const int HeadingWidth = 80;
    private const int MaxServicesShown = 10;

    /// <summary>
    /// The maximum evidence lines for a failure domain. <c>spof.json</c> and <c>spof explain</c> have all of them.
    /// </summary>
    private const int MaxDomainEvidenceLines = 5;

    private readonly Dictionary<(string? Target, string Id), Component> _components = assessment
        .System.Targets.SelectMany(t => t.Components.Select(c => (Key: ((string?)t.Id, c.Id), Component: c)))
        .DistinctBy(c => c.Key)
        .ToDictionary(c => c.Key, c => c.Component);

    private readonly bool _hasSeveralTargets = assessment.System.Targets.Count(t => t.Role == TargetRole.Analyzed) > 1;

    private readonly OwnershipResolver _ownership = new(assessment.System);

    private readonly FixEffectDescriber _effects = new(assessment);

    /// <summary>Writes a finding with its impact, its evidence, its fix and the command that accepts it.</summary>
    public void Write(Finding finding)
    {
        var component = _components.GetValueOrDefault((finding.TargetId, finding.NodeId));
        var kind = DescribeKind(finding, component);
        var kindSuffix = kind.Length > 0 ? $"  ({kind})" : "";
        var heading =
            $"{DisplayText.Describe(finding.Level), -5}  {SafeText.MakeSafe(finding.NodeName)}{kindSuffix}{FormatTargetSuffix(finding)}";
        var padding = new string(' ', Math.Max(2, HeadingWidth - heading.Length - finding.RuleId.Length));
        output.WriteLine(heading + padding + finding.RuleId);
        output.WriteWrapped("", FindingText.Describe(finding));
        if (finding is { IsAboutFailure: true, Services: [_, _, ..] or [{ IsWhole: false }] })
        {
            output.WriteWrapped("affects   ", ImpactText.ListServices(finding.Services, MaxServicesShown));
        }

        if (finding.CallPath is { } path)
        {
            output.WriteWrapped("call path ", string.Join(" -> ", path.Steps.Select(step => step.At.ToString()).Distinct()));
        }

        if (finding.CannotRestart is { Services: var names })
        {
            output.WriteWrapped("startup   ", $"{Phrases.FormatList(names, MaxServicesShown)} cannot restart");
        }

        var shown = finding.Class > FailureClass.ThirdParty ? [.. finding.Chain.Take(MaxDomainEvidenceLines)] : finding.Chain;
        var locations = shown.Select(e => e.At.ToString()).ToArray();
        var width = Math.Clamp(locations.Select(p => p.Length).DefaultIfEmpty(0).Max(), 20, 44);
        foreach (var (step, location) in shown.Zip(locations))
        {
            var how = step.IsGuess ? "  (inferred)" : "";
            output.WriteLine(
                $"{WrappedText.Indent}{DisplayText.Describe(step.Layer), -8}  {SafeText.MakeSafe(location).PadRight(width)}  {SafeText.MakeSafe(step.Text, 100)}{how}{DisplayText.FormatOwnerSuffix(_ownership.FindByPosition(step.At))}"
            );
        }

        if (shown.Length < finding.Chain.Length)
        {
            output.WriteWrapped("          ", $"and {finding.Chain.Length - shown.Length} more");
        }

        foreach (var unknown in finding.Unknowns.Take(3))
        {
            output.WriteWrapped("unknown   ", DisplayText.Describe(unknown));
        }

        output.WriteWrapped("fix       ", finding.Fix);
        if (_effects.DescribeFixEffect(finding) is { } effect)
        {
            output.WriteWrapped("saves     ", effect);
        }

        if (finding.Acceptance is { State: AcceptanceState.Accepted } valid)
        {
            output.WriteWrapped("accepted  ", DisplayText.Describe(valid));
        }
        else if (finding.Acceptance is { } expired)
        {
            output.WriteWrapped(
                "expired   ",
                $"on {expired.Until:O}, accepted by {expired.Owner}: {expired.Reason} ({expired.At})"
            );
        }

        if (finding.AcceptedElsewhere is { } elsewhere)
        {
            output.WriteWrapped("accepted  ", DisplayText.Describe(elsewhere));
        }

        output.WriteLine($"{WrappedText.Indent}accept    {DisplayText.FormatAcceptCommand(finding, assessment.System)}");
        output.WriteLine(
            $"{WrappedText.Indent}          {SafeText.MakeSafe(commands.FormatExplainCommand(finding.Fingerprint[..8]))}"
        );
        output.WriteLine();
    }

    private static string DescribeKind(Finding finding, Component? component)
    {
        if (component is not null)
        {
            return DisplayText.Describe(component);
        }

        return finding.Class is { } failureClass ? DisplayText.Describe(failureClass) : "";
    }

    private string FormatTargetSuffix(Finding finding) =>
        _hasSeveralTargets ? "  in " + SafeText.MakeSafe(finding.TargetId ?? "code") : "";
}
