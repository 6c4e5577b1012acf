using System.Text.Json.Nodes;
using Spof.Tool.Tests.Proving;

namespace Spof.EndToEnd.Tests.Proving;

/// <summary>Tests that <c>spof prove</c> reaches the GET routes of a protected program without a written request.</summary>
[EndToEnd]
public sealed class DefaultRequestTests(DefaultRequestTests.Shop shop) : IClassFixture<DefaultRequestTests.Shop>
{
    private const string Stubs = """
        stubs: { api.exchangerate.host: [{ body: '2' }] }

        """;

    [Fact]
    public async Task The_test_issuer_signs_in_with_a_token_and_a_cookie_and_parameters_are_filled()
    {
        shop.Add(".spof/prove.yml", Stubs + "signIn: { roles: [clerk], scopes: [read, write] }");
        shop.Add(".spof/requests.http", "POST {{shop}}/account");

        var outcomes = await TraceAsync();

        Assert.Equal("succeeded 200", outcomes["GET /v{version:apiVersion}/orders"]);
        Assert.Equal("succeeded 200", outcomes["GET /v{version:apiVersion}/orders/{orderId}"]);
        Assert.Equal("succeeded 200", outcomes["GET /search"]);
        Assert.Equal("succeeded 200", outcomes["GET /account"]);
        Assert.Equal("succeeded 200", outcomes["POST /account"]);
        Assert.Equal("succeeded 404", outcomes["GET /bills/{id:guid}"]);
        Assert.Equal("failed 404", outcomes["GET /nothing/{id}"]);
        Assert.Equal("failed 403", outcomes["GET /admin"]);
        Assert.Equal("failed 401", outcomes["GET /key"]);
        Assert.Equal("succeeded 200", outcomes["ANY /any"]);
        Assert.Equal("failed 401", outcomes["GET /health"]);
    }

    [Fact]
    public async Task The_program_still_checks_the_audience()
    {
        shop.Add(".spof/prove.yml", Stubs + "signIn: { audience: other, roles: [clerk], scopes: [read] }");

        Assert.Equal("failed 401", (await TraceAsync())["GET /v{version:apiVersion}/orders"]);
    }

    [Fact]
    public async Task A_remote_identity_provider_is_replaced_without_a_setting()
    {
        var plan = await shop.Add(".spof/prove.yml", "").CreatePlanAsync();

        Assert.Contains(plan.Dependencies, dependency => dependency.IsIssuer);
    }

    [Fact]
    public async Task A_failed_start_shows_its_message_without_the_setting()
    {
        shop.Add(".spof/prove.yml", "settings: { License: not-a-real-license }");

        var (code, result) = await shop.ProveAsync("--trace");

        Assert.Equal(4, code);
        Assert.StartsWith(
            "Shop crashed with \"System.Exception: The license *** has expired\"",
            $"{result["warnings"]![0]}",
            StringComparison.Ordinal
        );
    }

    private async Task<Dictionary<string, string>> TraceAsync()
    {
        var (_, result) = await shop.ProveAsync("--trace");
        return result["requests"]!
            .AsArray()
            .ToDictionary(request => $"{request!["route"]}", request => Describe(request!["outcome"]!));

        static string Describe(JsonNode outcome) => $"{outcome["kind"]} {outcome["description"]}";
    }

    public sealed class Shop()
        : ProofFolder(
            """
            if (builder.Configuration["License"] is { } license)
            {
                throw new Exception($"The license {license} has expired");
            }

            // The program ignores the address that it is given.
            builder.WebHost.ConfigureKestrel(options => options.Listen(System.Net.IPAddress.Loopback, FindFreePort()));
            builder.Services.AddRouting(options => options.SetParameterPolicy<SecondVersion>("apiVersion"));
            builder.Services.AddHttpClient<RatesClient>(client => client.BaseAddress = new Uri("https://api.exchangerate.host"));
            builder.Services.AddAuthentication("Bearer")
                .AddJwtBearer(options =>
                {
                    options.Authority = builder.Configuration["Login:Authority"];
                    options.Audience = builder.Configuration["Login:Audience"];
                })
                .AddCookie(options => options.ForwardChallenge = "OpenIdConnect")
                .AddOpenIdConnect(options =>
                {
                    options.Authority = builder.Configuration["Login:Authority"];
                    options.ClientId = "pages";
                    options.ResponseType = "code";
                    options.SignInScheme = "Cookies";
                });
            builder.Services.AddAuthorization().AddHealthChecks();
            var app = builder.Build();
            var orders = app.MapGroup("/v{version:apiVersion}/orders")
                .RequireAuthorization(policy => policy.RequireRole("clerk").RequireClaim("scope", "read"));
            orders.MapGet("", async (RatesClient rates) => new[] { new { Id = "A-17", Rate = await rates.GetAsync() } });
            orders.MapGet("/{orderId}", async (string orderId, RatesClient rates) =>
                orderId == "A-17" ? Results.Ok(await rates.GetAsync()) : Results.BadRequest());
            app.MapGet("/search", (Guid shop, RatesClient rates) => rates.GetAsync());
            app.MapGet("/bills/{id:guid}", async (RatesClient rates) => Results.NotFound(await rates.GetAsync()));
            app.MapGet("/key", async (RatesClient rates) => await rates.GetAsync() == "key" ? Results.Ok() : Results.Unauthorized());
            app.Map("/any", (RatesClient rates) => rates.GetAsync());
            app.MapGet("/nothing/{id}", () => Results.NotFound());
            app.MapHealthChecks("/health").RequireAuthorization();
            app.MapGet("/admin", () => 1).RequireAuthorization(policy => policy.RequireRole("admin"));
            app.MapGet("/account", () => 1).RequireAuthorization(policy => policy.AddAuthenticationSchemes("Cookies").RequireRole("clerk"));
            app.MapPost("/account", () => 1).RequireAuthorization(policy => policy.AddAuthenticationSchemes("Cookies").RequireRole("clerk"));
            app.Run();

            static int FindFreePort()
            {
                using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
                listener.Start();
                return ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;
            }

            public class SecondVersion : IRouteConstraint
            {
                public bool Match(HttpContext http, IRouter route, string key, RouteValueDictionary values, RouteDirection direction) =>
                    values[key] is "2";
            }

            public class RatesClient(HttpClient http)
            {
                public Task<string> GetAsync() => http.GetStringAsync("/v1/rate");
            }
            """,
            "Microsoft.AspNetCore.Authentication.JwtBearer/10.0.15",
            "Microsoft.AspNetCore.Authentication.OpenIdConnect/10.0.15"
        ),
            IAsyncLifetime
    {
        public async ValueTask InitializeAsync()
        {
            Assert.SkipUnless(OperatingSystem.IsLinux(), "Only on Linux does a program trust the certificate of the issuer.");
            Add(
                "Shop/appsettings.json",
                """{ "Login": { "Authority": "https://login.acme.io/realms/shop", "Audience": "orders" } }"""
            );
            await BuildAsync();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
