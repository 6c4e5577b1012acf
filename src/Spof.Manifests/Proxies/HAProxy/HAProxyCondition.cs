namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Represents the condition of a rule: <c>if</c> or <c>unless</c>, followed by ACL names and tests in braces that must all
/// match. <c>or</c> separates alternatives, and <c>!</c> negates a term.
/// </summary>
internal sealed class HAProxyCondition
{
    private readonly bool _isUnless;
    private readonly List<List<(IReadOnlyList<HAProxyTest> AnyOf, bool IsNot)>> _alternatives =
    [
        [],
    ];

    /// <param name="words">The words after the rule; empty for a rule that always applies.</param>
    /// <param name="lists">The ACLs by name. An ACL with several lines matches if any line does.</param>
    public HAProxyCondition(IReadOnlyList<string> words, IReadOnlyDictionary<string, List<HAProxyTest>> lists)
    {
        _isUnless = words is ["unless", ..];
        var isNot = false;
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
                isNot = !isNot;
                word = word[1..];
            }

            if (word.Length == 0)
            {
                continue;
            }

            if (word == "{")
            {
                var test = words.Skip(i + 1).TakeWhile(w => w != "}").ToList();
                Add([HAProxyTest.Parse(test)]);
                i += test.Count + 1;
            }
            else
            {
                Add(lists.TryGetValue(word, out var tests) ? tests : [HAProxyTest.Parse([word])]);
            }
        }

        void Add(IReadOnlyList<HAProxyTest> anyOf)
        {
            _alternatives[^1].Add((anyOf, isNot));
            isNot = false;
        }
    }

    public IEnumerable<HAProxyTest> Tests => _alternatives.SelectMany(a => a).SelectMany(t => t.AnyOf);

    /// <summary>Gets the backend whose server availability the condition tests, or null.</summary>
    public string? Watches => Tests.FirstOrDefault(t => t.Subject == TestSubject.Outage)?.Values.FirstOrDefault();

    /// <summary>Returns whether the rule applies to requests for a host and path prefix, or null if it applies to some.</summary>
    public bool? Applies(string? host, string? path)
    {
        var holds = Any(
            _alternatives.Select(a => All(a.Select(t => Not(t.IsNot, Any(t.AnyOf.Select(test => test.Holds(host, path)))))))
        );
        return Not(_isUnless, holds);
    }

    private static bool? Not(bool isNot, bool? value) => isNot ? !value : value;

    private static bool? Any(IEnumerable<bool?> values) => values.Aggregate((bool?)false, (a, b) => a | b);

    private static bool? All(IEnumerable<bool?> values) => values.Aggregate((bool?)true, (a, b) => a & b);
}
