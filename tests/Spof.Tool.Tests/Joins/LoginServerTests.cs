using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

public sealed class LoginServerTests
{
    [Theory]
    [InlineData("JwtBearer", "Authority", "refuses every token")]
    [InlineData("OpenIdConnect", "Authority", "nobody can sign in")]
    [InlineData("JwtBearer", "Audience", null)]
    public async Task The_authority_is_needed_by_some_requests(string scheme, string property, string? reason)
    {
        var assessment = await new SmallSystem().Deploy("desk", 2, Variable("Login", "http://gate/realms/library")).Deploy("gate", 1, image: "keycloak/keycloak:26").Program(
            "desk", $$"""builder.Services.AddAuthentication().Add{{scheme}}("main", o => { o.{{property}} = builder.Configuration["Login"]; });""",
            """app.MapGet("/", () => "yours").RequireAuthorization();""", "", "Microsoft.AspNetCore.Authentication." + scheme).ScanAsync();
        var said = assessment.Findings.SingleOrDefault(f => f.NodeName == "gate" && f.Chain.Any(e => e.Layer == EvidenceLayer.Code));
        Assert.Contains(reason ?? "nothing", said?.Message ?? "nothing", StringComparison.Ordinal);
    }
}
