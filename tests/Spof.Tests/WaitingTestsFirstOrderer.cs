using Spof.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(WaitingTestsFirstOrderer))]

namespace Spof.Tests;

/// <summary>
/// Starts the tests of <c>spof prove</c> first. They wait for outages and timeouts, and would leave the cores idle at the end of
/// a run. <c>xunit.runner.json</c> allows more tests than cores at a time for the same reason.
/// </summary>
internal sealed class WaitingTestsFirstOrderer : ITestCollectionOrderer
{
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [
            .. DefaultTestCollectionOrderer
                .Instance.OrderTestCollections(testCollections)
                .OrderByDescending(collection =>
                    collection.TestCollectionDisplayName.Contains("Spof.EndToEnd.Tests.Proving.", StringComparison.Ordinal)
                ),
        ];
}
