namespace Spof.Linking.Tests;

public sealed class RouteIndexTests
{
    private static readonly RouteIndex<string> Routes = new(
        ["GET /api/ships/{id}", "GET /api/ships/newest", "POST /api/ships", "ANY /tides", "GET /v2/ships/{name}", "GET /{page}"],
        route => [route]
    );

    [Theory]
    [InlineData("GET /api/ships/{ship.Id}", "GET /api/ships/{id}")]
    [InlineData("GET /api/ships/7", "GET /api/ships/{id}")]
    [InlineData("GET /API/Ships/newest", "GET /api/ships/newest")]
    [InlineData("GET /ships/{}", "GET /api/ships/{id}", "GET /v2/ships/{name}")]
    [InlineData("POST /ships", "POST /api/ships")]
    [InlineData("DELETE /tides", "ANY /tides")]
    public void A_call_matches_the_routes_whose_suffix_has_most_of_its_segments(string call, params string[] routes) =>
        Assert.Equal(routes, Routes.FindMatchingGroups(call));

    [Theory]
    [InlineData("PUT /api/ships")]
    [InlineData("POST /harbour/api/ships")]
    [InlineData("GET /about")]
    [InlineData("GET /")]
    [InlineData(null)]
    public void A_different_method_a_longer_path_or_only_placeholders_match_no_route(string? call) =>
        Assert.Empty(Routes.FindMatchingGroups(call));
}
