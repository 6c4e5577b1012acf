namespace Spof.Fuzzer;

internal static class RandomChoices
{
    /// <summary>Returns one item of a list that is not empty.</summary>
    public static T Pick<T>(this Random random, IReadOnlyList<T> items) => items[random.Next(items.Count)];

    /// <summary>Returns true with the given probability in percent.</summary>
    public static bool RollChance(this Random random, int percent) => random.Next(100) < percent;
}
