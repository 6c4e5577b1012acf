namespace Spof.Linking.Tests;

public sealed class RequestPathTests
{
    [Theory]
    [InlineData(null, "", true)]
    [InlineData("/", "", true)]
    [InlineData("/track", "track", true)]
    [InlineData("/track/", "track", true)]
    [InlineData("/track/{**rest}", "track", true)]
    [InlineData("{**catch-all}", "", true)]
    [InlineData("/api/{version}/track", "api", false)]
    [InlineData("/track(/|$)(.*)", "track", true)]
    [InlineData("/track/*", "track", true)]
    [InlineData("~ ^/track/(.*)$", "track", true)]
    [InlineData(@"~* \.php$", "", false)]
    [InlineData("/(orders|track)/", "", false)]
    [InlineData("/track$", "track", false)]
    public void The_literal_prefix_of_a_path_is_parsed_in_the_syntax_of_each_proxy(string? pattern, string start, bool takesAll)
    {
        var path = RequestPath.FromPattern(pattern);

        Assert.Equal((start, takesAll), (path.Prefix, path.MatchesAllUnderPrefix));
    }

    [Theory]
    [InlineData("/", "/track", true)]
    [InlineData("/track", "/track/old", true)]
    [InlineData("/Track", "/track/old", true)]
    [InlineData("/track", "/tracking", false)]
    [InlineData("/track*", "/tracking", true)]
    [InlineData("/track/old", "/track", false)]
    public void A_path_covers_its_subpaths(string one, string other, bool covers) =>
        Assert.Equal(covers, RequestPath.FromPattern(one).Covers(RequestPath.FromPattern(other)));
}
