namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Represents the condition of a rule: <c>if</c> or <c>unless</c>, followed by ACL names and tests in braces that must all
/// match. <c>or</c> separates alternatives, and <c>!</c> negates a term.
/// </summary>
internal sealed class HAProxyCondition
{
    private readonly bool _isUnless;
    private readonly List<List<(IReadOnlyList<HAProxyAclTest> AnyOf, bool IsNot)>> _alternatives =
    [
        [],
    ];

    /// <summary>Parses a condition.</summary>
    /// <param name="words">The words after the rule; empty for a rule that always applies.</param>
    /// <param name="accessLists">The ACLs by name. An ACL with several lines matches if any line does.</param>
    public HAProxyCondition(IReadOnlyList<string> words, IReadOnlyDictionary<string, List<HAProxyAclTest>> accessLists)
    {
        _isUnless = words is ["unless", ..];
        var isNegated = false;
        for (var i = 1; i < words.Count; i++)
        {
            var word = words[i];
            if (word is "or" or "||")
            {
                _alternatives.Add([]);
                continue;
            }

            if (word.StartsWith('!'))
            {
                isNegated = !isNegated;
                word = word[1..];
            }

            if (word.Length == 0)
            {
                continue;
            }

            if (word == "{")
            {
                var test = words.Skip(i + 1).TakeWhile(w => w != "}").ToList();
                AddTerm([HAProxyAclTest.Parse(test)]);
                i += test.Count + 1;
            }
            else
            {
                AddTerm(accessLists.TryGetValue(word, out var tests) ? tests : [HAProxyAclTest.Parse([word])]);
            }
        }

        void AddTerm(IReadOnlyList<HAProxyAclTest> anyOf)
        {
            _alternatives[^1].Add((anyOf, isNegated));
            isNegated = false;
        }
    }

    public IEnumerable<HAProxyAclTest> Tests => _alternatives.SelectMany(a => a).SelectMany(t => t.AnyOf);

    /// <summary>Gets the backend whose server availability the condition tests, or null.</summary>
    public string? MonitoredBackend =>
        Tests.FirstOrDefault(t => t.Subject == HAProxyAclSubject.BackendAvailability)?.Values.FirstOrDefault();

    /// <summary>Returns whether the rule applies to requests for a host and path prefix, or null if it applies to some.</summary>
    public bool? Evaluate(string? host, string? path)
    {
        var holds = CombineWithOr(_alternatives.Select(terms => CombineWithAnd(terms.Select(EvaluateTerm))));
        return NegateIf(_isUnless, holds);

        bool? EvaluateTerm((IReadOnlyList<HAProxyAclTest> AnyOf, bool IsNot) term)
        {
            var anyMatches = CombineWithOr(term.AnyOf.Select(test => test.Evaluate(host, path)));
            return NegateIf(term.IsNot, anyMatches);
        }
    }

    private static bool? NegateIf(bool shouldNegate, bool? value) => shouldNegate ? !value : value;

    private static bool? CombineWithOr(IEnumerable<bool?> values) => values.Aggregate((bool?)false, (a, b) => a | b);

    private static bool? CombineWithAnd(IEnumerable<bool?> values) => values.Aggregate((bool?)true, (a, b) => a & b);
}
