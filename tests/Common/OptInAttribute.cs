using System.Runtime.CompilerServices;
using Xunit.Sdk;
using Xunit.v3;

namespace Spof.Testing;

/// <summary>
/// Marks a test that exists only if an environment variable is set, as the scripts in <c>eng</c> do. Without it, the test is not
/// listed, so that a skipped test always means that something can be installed.
/// </summary>
[XunitTestCaseDiscoverer(typeof(Discoverer))]
internal class OptInFactAttribute(
    string variable,
    [CallerFilePath] string? sourceFilePath = null,
    [CallerLineNumber] int sourceLineNumber = -1
) : FactAttribute(sourceFilePath, sourceLineNumber)
{
    private bool IsEnabled => Environment.GetEnvironmentVariable(variable) is [_, ..];

    private sealed class Discoverer : FactDiscoverer
    {
        public override ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
            ITestFrameworkDiscoveryOptions discoveryOptions,
            IXunitTestMethod testMethod,
            IFactAttribute factAttribute
        ) => ((OptInFactAttribute)factAttribute).IsEnabled ? base.Discover(discoveryOptions, testMethod, factAttribute) : new([]);
    }
}

/// <inheritdoc cref="OptInFactAttribute"/>
[XunitTestCaseDiscoverer(typeof(Discoverer))]
internal class OptInTheoryAttribute(
    string variable,
    [CallerFilePath] string? sourceFilePath = null,
    [CallerLineNumber] int sourceLineNumber = -1
) : TheoryAttribute(sourceFilePath, sourceLineNumber)
{
    private bool IsEnabled => Environment.GetEnvironmentVariable(variable) is [_, ..];

    private sealed class Discoverer : TheoryDiscoverer
    {
        public override ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
            ITestFrameworkDiscoveryOptions discoveryOptions,
            IXunitTestMethod testMethod,
            IFactAttribute factAttribute
        ) =>
            ((OptInTheoryAttribute)factAttribute).IsEnabled
                ? base.Discover(discoveryOptions, testMethod, factAttribute)
                : new([]);
    }
}

/// <summary>Marks a slow test of a rare setup, or of inputs that seldom change. Only <c>eng/long-tests</c> runs it.</summary>
internal sealed class LongFactAttribute(
    [CallerFilePath] string? sourceFilePath = null,
    [CallerLineNumber] int sourceLineNumber = -1
) : OptInFactAttribute("SPOF_TEST_LONG", sourceFilePath, sourceLineNumber);

/// <inheritdoc cref="LongFactAttribute"/>
internal sealed class LongTheoryAttribute(
    [CallerFilePath] string? sourceFilePath = null,
    [CallerLineNumber] int sourceLineNumber = -1
) : OptInTheoryAttribute("SPOF_TEST_LONG", sourceFilePath, sourceLineNumber);
