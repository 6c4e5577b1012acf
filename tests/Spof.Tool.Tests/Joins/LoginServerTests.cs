using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

public sealed class LoginServerTests
{
    [Theory]
    [InlineData("JwtBearer", "Authority", "rejects every token")]
    [InlineData("OpenIdConnect", "Authority", "new sign-ins require the identity provider")]
    [InlineData("JwtBearer", "Audience", null)]
    public async Task The_authority_is_needed_by_some_requests(string scheme, string property, string? reason)
    {
        var assessment = await new SmallSystem()
            .Deploy("desk", 2, Variable("Issuer", "http://gate/realms/library"))
            .Deploy("gate", 1, image: "keycloak/keycloak:26")
            .Program(
                "desk",
                $$"""builder.Services.AddAuthentication().Add{{scheme}}("main", o => { o.{{property}} = builder.Configuration["Issuer"]; });""",
                """app.MapGet("/", () => "yours").RequireAuthorization();""",
                "",
                "Microsoft.AspNetCore.Authentication." + scheme
            )
            .ScanAsync();
        var said = assessment.Findings.SingleOrDefault(f =>
            f.NodeName == "gate" && f.Chain.Any(e => e.Layer == EvidenceLayer.Code)
        );
        Assert.Equal(reason is null, said is null);
        if (said is not null)
        {
            Assert.Contains(said.Unknowns, u => u.Reason.Contains(reason!, StringComparison.Ordinal));
        }
    }

    [Theory]
    [InlineData("""Bind("Login", o)""", true)]
    [InlineData("""GetSection("Login").Bind(o)""", true)]
    [InlineData("""Bind("Other", o)""", false)]
    public async Task A_section_that_is_bound_to_the_options_holds_the_authority(string binding, bool isNeeded)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("gate", 1, image: "keycloak/keycloak:26")
            .Program(
                "desk",
                $"builder.Services.AddAuthentication().AddJwtBearer(o => builder.Configuration.{binding});",
                """app.MapGet("/", () => "yours").RequireAuthorization();""",
                "",
                "Microsoft.AspNetCore.Authentication.JwtBearer"
            )
            .File("desk/appsettings.json", """{ "Login": { "Authority": "http://gate" } }""");

        Assert.Equal(isNeeded, (await system.FindingAsync("SPOF7001"))?.NodeName == "gate");
    }
}
