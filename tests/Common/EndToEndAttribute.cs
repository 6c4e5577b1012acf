using Xunit.v3;

namespace Spof.Testing;

/// <summary>
/// Marks tests that start the tool, the SDK, a server or another slow program. All other tests are unit tests, which
/// <c>dotnet test --filter-not-trait Category=EndToEnd</c> selects.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class EndToEndAttribute : Attribute, ITraitAttribute
{
    public const string Name = "Category";
    public const string Value = "EndToEnd";

    /// <summary>Fails if the current test is a unit test. Helpers that start a slow program call this method.</summary>
    public static void AssertApplied() =>
        Assert.True(
            TestContext.Current.Test is not { } test || test.Traits.GetValueOrDefault(Name)?.Contains(Value) == true,
            "This test starts a slow program. Mark it with [EndToEnd]."
        );

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Name, Value)];
}
