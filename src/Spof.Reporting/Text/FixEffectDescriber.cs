namespace Spof.Reporting;

/// <summary>Describes the simulated effect of the best change that resolves a finding.</summary>
internal sealed class FixEffectDescriber(Assessment assessment)
{
    private readonly Dictionary<(string? Target, string Id), Advice> _advice = assessment
        .Targets.SelectMany(t => t.Advice, (t, advice) => (Key: ((string?)t.TargetId, advice.Id), Advice: advice))
        .DistinctBy(a => a.Key)
        .ToDictionary(a => a.Key, a => a.Advice);

    private readonly Dictionary<string, Lazy<ChangeEffectText>> _effectTextByTarget = assessment
        .System.Targets.DistinctBy(t => t.Id)
        .ToDictionary(t => t.Id, t => new Lazy<ChangeEffectText>(() => new(t)), StringComparer.Ordinal);

    /// <summary>
    /// Returns a text such as "about 40 minutes a year for checkout (standby:orders-db)", or null if no change was simulated.
    /// </summary>
    public string? DescribeFixEffect(Finding finding)
    {
        if (finding.Advice is not { } id || !_advice.TryGetValue((finding.TargetId, id), out var advice))
        {
            return null;
        }

        var effectText = _effectTextByTarget[finding.TargetId!].Value;
        var savings = effectText.DescribeSavings(advice.Effect, 1);
        string[] others = [.. advice.Effect.Removes.Where(r => r != finding.NodeId).Select(effectText.GetName)];
        var also = others.Length > 0 ? $"; also resolves {Phrases.FormatList(others)}" : "";
        var saved = savings.Length > 0 ? savings : "an outage";
        return $"{saved} ({id}){also}";
    }
}
