namespace Spof.Reporting;

/// <summary>What the best change that removes a finding does, as it was tried out on the model.</summary>
internal sealed class FixEffects(Assessment assessment)
{
    private readonly Dictionary<(string? Target, string Id), Advice> _advice = assessment
        .Targets.SelectMany(t => t.Advice, (t, advice) => (Key: ((string?)t.TargetId, advice.Id), Advice: advice))
        .DistinctBy(a => a.Key)
        .ToDictionary(a => a.Key, a => a.Advice);

    private readonly Dictionary<string, EffectText> _words = assessment
        .System.Targets.DistinctBy(t => t.Id)
        .ToDictionary(t => t.Id, t => new EffectText(t), StringComparer.Ordinal);

    /// <summary>
    /// Such as "about 40 minutes a year for checkout, by standby:orders-db"; null where no change was tried out.
    /// </summary>
    public string? EffectOfFix(Finding finding)
    {
        if (finding.Advice is not { } id || !_advice.TryGetValue((finding.TargetId, id), out var advice))
        {
            return null;
        }

        var words = _words[finding.TargetId!];
        var wins = words.Wins(advice.Effect, 1);
        string[] others = [.. advice.Effect.Removes.Where(r => r != finding.NodeId)];
        return $"{(wins.Length > 0 ? wins : "nothing stops with it any more")}, by {id}{(others.Length > 0 ? $"; also removes {words.Names(others)}" : "")}";
    }
}
