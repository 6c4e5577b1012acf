using SpofAnalyzers.Interpreter;

namespace SpofAnalyzers.Tests.Search;

/// <summary>All threads share the nodes of path conditions, which must not change any result.</summary>
public sealed class ConditionTests
{
    [Fact]
    public void Equal_conditions_keep_their_own_spelling()
    {
        var other = Condition.CreateSettingTest("Zone", "west");

        var first = Condition.CreateSettingTest("Mode", "a").And(other);
        var second = Condition.CreateSettingTest("MODE", "a").And(other);

        Assert.Equal(first, second);
        Assert.Equal(["Mode", "MODE"], new[] { first, second }.Select(condition => condition.GetVariables().First().Key));
    }

    [Fact]
    public void Random_combinations_agree_with_their_truth_tables() => Parallel.For(0, 8, CheckRandomCombinations);

    private static void CheckRandomCombinations(int seed)
    {
        const string Names = "abcd";
        int[] columns = [0xAAAA, 0xCCCC, 0xF0F0, 0xFF00];
        var random = new Random(seed);
        var known = Names
            .Zip(columns, (name, rows) => (Test: Condition.CreateSettingTest($"{name}", "true"), Rows: rows))
            .ToList();
        for (var step = 0; step < 1000; step++)
        {
            var (left, right) = (known[random.Next(known.Count)], known[random.Next(known.Count)]);
            known.Add((left.Test.And(right.Test), left.Rows & right.Rows));
            known.Add((left.Test.Or(right.Test).Not(), ~(left.Rows | right.Rows)));
        }

        foreach (var (test, rows) in known)
        {
            var row = 1 << random.Next(16);
            var actual = test.Substitute(variable => (columns[Names.IndexOf(variable.Key[0])] & row) != 0);
            Assert.Equal((rows & row) != 0, actual.IsTrue);
        }
    }
}
