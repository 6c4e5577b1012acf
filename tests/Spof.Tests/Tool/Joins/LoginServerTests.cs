using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

public sealed class LoginServerTests
{
    [Theory]
    [InlineData("JwtBearer", "Authority", "Startup Hard")]
    [InlineData("OpenIdConnect", "Authority", "Request Unknown")]
    [InlineData("JwtBearer", "Audience", "")]
    public async Task Tokens_require_their_issuer_once_and_new_sign_ins_always(string scheme, string property, string expected)
    {
        var assessment = await new SmallSystem()
            .Deploy("desk", 2, FormatVariable("Issuer", "http://gate/realms/library"))
            .Deploy("gate", 1, image: "keycloak/keycloak:26")
            .AddProgram(
                "desk",
                $$"""builder.Services.AddAuthentication().Add{{scheme}}("main", o => { o.{{property}} = builder.Configuration["Issuer"]; });""",
                """app.MapGet("/", () => "yours").RequireAuthorization();""",
                "",
                "Microsoft.AspNetCore.Authentication." + scheme
            )
            .ScanAsync();
        var needs = assessment
            .System.Targets[0]
            .Dependencies.Where(dependency => dependency.Evidence.Any(evidence => evidence.Layer == EvidenceLayer.Code))
            .Where(dependency => dependency.Targets.Any(id => id.EndsWith("/gate", StringComparison.Ordinal)))
            .Select(dependency => $"{dependency.Phase} {dependency.Strength}");

        Assert.Equal(expected, string.Join(", ", needs.Distinct()));
    }

    [Theory]
    [InlineData("""Bind("Login", o)""", true)]
    [InlineData("""GetSection("Login").Bind(o)""", true)]
    [InlineData("""Bind("Other", o)""", false)]
    public async Task The_authority_is_read_from_the_section_that_is_bound_to_the_options(string binding, bool isNeeded)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("gate", 1, image: "keycloak/keycloak:26")
            .AddProgram(
                "desk",
                $"builder.Services.AddAuthentication().AddJwtBearer(o => builder.Configuration.{binding});",
                """app.MapGet("/", () => "yours").RequireAuthorization();""",
                "",
                "Microsoft.AspNetCore.Authentication.JwtBearer"
            )
            .AddFile("desk/appsettings.json", """{ "Login": { "Authority": "http://gate" } }""");

        Assert.Equal(isNeeded, (await system.GetFindingAsync("SPOF7001"))?.NodeName == "gate");
    }
}
