using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>
/// Verifies that business-critical routes named in the settings rank first, even if other routes have the same dependencies.
/// </summary>
public sealed class CriticalRouteTests
{
    [Theory]
    [InlineData("POST /orders", "buying 0 [POST /orders], front 1 [GET /orders, GET /orders/{id}]")]
    [InlineData("/orders", "buying 0 [GET /orders, POST /orders], front 1 [GET /orders/{id}]")]
    [InlineData("/orders*", "buying 0 [GET /orders, GET /orders/{id}, POST /orders]")]
    [InlineData("/basket", "front 1 []")]
    public void A_configured_route_is_matched_by_path_or_by_method_and_path(string path, string expected)
    {
        var front = TestModels.CreateWorkload("front");
        var project = TestModels.CreateProject("Front") with
        {
            Entries =
            [
                .. new[] { "GET /orders", "GET /orders/{id}", "POST /orders" }.Select(r => new ProgramEntry(
                    EntryKind.Route,
                    r,
                    [],
                    null,
                    []
                )),
            ],
        };
        var settings = new SpofSettings
        {
            EntryPoints = [new EntryPointSetting("buying", "front", path, 0, null, null, new SourcePosition("spof.yml", 3))],
        };

        var target = TestModels.Link(settings, TestModels.CreateCluster([front]), project);
        Assert.Equal(
            expected,
            string.Join(", ", target.EntryPoints.Select(e => $"{e.Name} {e.Tier} [{string.Join(", ", e.Routes)}]"))
        );
    }
}
