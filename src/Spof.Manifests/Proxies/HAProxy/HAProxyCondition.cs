namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// When a rule applies: <c>if</c> or <c>unless</c>, then names of access lists and tests in braces, all of which must hold; <c>or</c>
/// parts alternatives, and <c>!</c> turns one around.
/// </summary>
internal sealed class HAProxyCondition
{
    private readonly bool _isUnless;
    private readonly List<List<(IReadOnlyList<HAProxyTest> AnyOf, bool IsNot)>> _alternatives =
    [
        [],
    ];

    /// <param name="words">The words after the rule itself; none for a rule that always applies.</param>
    /// <param name="lists">Access lists by name; several lines of one name hold when one of them does.</param>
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

    /// <summary>The backend whose servers decide whether the rule applies; null where none does.</summary>
    public string? Watches => Tests.FirstOrDefault(t => t.Subject == TestSubject.Outage)?.Values.FirstOrDefault();

    /// <summary>Whether the rule applies to the requests to a host and below a path; null where it does to some of them.</summary>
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
