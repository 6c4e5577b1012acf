namespace Spof.Testing;

/// <summary>Decides how many random cases a test tries.</summary>
internal static class RandomCases
{
    private const int LongRunFactor = 40;

    /// <summary>Gets whether <c>eng/long-tests</c> started the tests.</summary>
    public static bool IsLongRun { get; } = Environment.GetEnvironmentVariable("SPOF_TEST_LONG") == "1";

    /// <summary>Returns the usual count, or 40 times as many in a long run.</summary>
    public static int GetCount(int usual) => IsLongRun ? usual * LongRunFactor : usual;
}
