using System.Text.Json.Nodes;
using Spof.Tool.Tests.Joins;
using Spof.Tool.Tests.Proving;
using static Spof.Tool.Tests.Proving.ProofFolder;

namespace Spof.EndToEnd.Tests.Proving;

/// <summary>Tests the second instance and the restart of <c>spof prove</c> on running programs without servers.</summary>
[EndToEnd]
public sealed class InstanceTests
{
    private const string Stateful = """
        builder.Services.AddAuthentication().AddCookie();
        builder.Services.AddControllers();
        Directory.CreateDirectory("uploads");
        builder.Services.AddSingleton<Carts>();
        var app = builder.Build();
        using var only = builder.Configuration["Lock"] is { } path ? File.Open(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None) : null;
        app.MapPost("/login", () => Results.SignIn(new(new System.Security.Claims.ClaimsIdentity("user"))));
        app.MapGet("/me", () => "ada").RequireAuthorization();
        app.MapPost("/carts/{id}", (int id, Carts carts) => { carts.Lines[id] = "tea"; });
        app.MapControllers();
        app.MapPut("/photos/{id}", (int id, IFormFile file) => File.WriteAllText($"uploads/{id}.jpg", $"{file.Length}")).DisableAntiforgery();
        app.MapGet("/photos/{id}", (int id) => File.Exists($"uploads/{id}.jpg") ? Results.Text(File.ReadAllText($"uploads/{id}.jpg")) : Results.NotFound());
        app.MapGet("/broken", string () => throw new InvalidOperationException($"No rate for {builder.Configuration["Rates:Key"]}"));
        app.Run();

        public class Carts { public System.Collections.Concurrent.ConcurrentDictionary<int, string> Lines { get; } = new(); }
        """;

    private const string Controller = """
        using Microsoft.AspNetCore.Mvc;
        public class BasketController(Carts carts) : ControllerBase { [HttpGet("/carts")] public object List() => carts.Lines.Values; }
        """;

    private const string Requests = """
        # @setup
        POST {{shop}}/login
        ###
        POST {{shop}}/carts/7
        ###
        PUT {{shop}}/photos/1
        Content-Type: multipart/form-data; boundary=part

        --part
        Content-Disposition: form-data; name="file"; filename="a.jpg"

        < ./a.jpg
        --part--
        ###
        # @expect 5
        GET {{shop}}/photos/1
        """;

    private const string Harmless = """
        var (app, id) = (builder.Build(), Guid.NewGuid());
        app.MapGet("/instance", () => id);
        app.MapGet("/second", () => DateTimeOffset.UtcNow.ToUnixTimeSeconds());
        app.MapGet("/random", () => Guid.NewGuid());
        app.MapGet("/link", (HttpRequest request) => $"http://{request.Host}/next {app.Environment.ContentRootPath}");
        app.MapPut("/theme", () => AppContext.SetData("theme", "dark"));
        app.MapGet("/theme", () => AppContext.GetData("theme") is { } theme ? Results.Ok(theme) : Results.NotFound());
        app.MapPost("/echo", () => "done");
        app.Run();
        """;

    [Fact]
    public async Task The_state_in_the_scan_explains_the_differences()
    {
        using var shop = new ProofFolder(Stateful).Add("Shop/BasketController.cs", Controller);
        shop.Add(".spof/requests.http", Requests)
            .Add(".spof/a.jpg", "photo")
            .Add(".spof/prove.yml", "settings: { 'Rates:Key': not-a-real-key }");
        await shop.BuildAsync();

        var (code, result) = await shop.ProveAsync("Shop");

        foreach (var phase in new[] { "secondInstance", "restart" })
        {
            Assert.Equal("confirmed SPOF4004 ", Describe(result, "GET /me", phase));
            Assert.Equal("confirmed SPOF4001 POST /carts/{id}", Describe(result, "GET /carts", phase));
            Assert.Equal("observed SPOF4011 PUT /photos/{id}", Describe(result, "GET /photos/{id}", phase));
        }

        Assert.Equal((1, "Failed: instances of Shop differ and a restart of Shop loses data."), (code, $"{result["summary"]}"));
        Assert.Contains("InvalidOperationException: No rate for ***", result.ToJsonString(), StringComparison.Ordinal);
        Assert.False(File.Exists(shop[".spof/instances.json"]));

        shop.Add(".spof/prove.yml", $"settings: {{ Lock: '{shop["lock"]}' }}");
        var (_, text, _) = await shop.RunAsync("prove", "Shop", "--yes", "--no-build");

        Assert.Contains("One copy started, and the other crashed with \"System.IO.IOException", text, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task Only_a_passed_run_makes_the_second_instance_safe_and_only_until_the_code_changes()
    {
        using var shop = new ProofFolder(Harmless);
        new SmallSystem().Deploy("shop", 1).WriteTo((path, text) => shop.Add(path, text.Replace("ClusterIP", "LoadBalancer")));
        await shop.BuildAsync();
        var (refutedCode, refuted) = await shop.Add(".spof/requests.http", "PUT {{shop}}/theme").ProveAsync("shop");
        await shop.Add(".spof/requests.http", "POST {{shop}}/missing").ProveAsync("shop");
        shop.Add(".spof/requests.http", "POST {{shop}}/echo");
        var (_, untested, _) = await shop.RunAsync("fix", "shop");

        var (code, result) = await shop.ProveAsync("shop");
        var (_, tested, _) = await shop.RunAsync("fix", "shop");
        File.AppendAllText(shop["Shop/Program.cs"], "// changed\n");
        var (_, changed, _) = await shop.RunAsync("fix", "shop");

        Assert.Equal((1, "refuted  PUT /theme"), (refutedCode, Describe(refuted, "GET /theme", "restart")));
        Assert.Equal((0, "works confirmed"), (code, GetVerdicts(result, "GET /instance", "shop")));
        Assert.StartsWith("Blocked", untested, StringComparison.Ordinal);
        Assert.StartsWith("shop: run 2 replicas", tested, StringComparison.Ordinal);
        Assert.Matches(@"\d\s+GET\s+routes\s+and\s+1\s+write\s+were\s+tried", tested);
        Assert.StartsWith("Blocked", changed, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_health_check_that_calls_the_dependency_does_not_refute_the_claim_about_startup()
    {
        using var shop = new ProofFolder(
            """
            string rate = null;
            builder.Services.AddHealthChecks().AddAsyncCheck("rates", async () =>
                new(Microsoft.Extensions.Diagnostics.HealthChecks.HealthStatus.Healthy, rate ??= await new HttpClient().GetStringAsync("https://api.exchangerate.host/rate")));
            var app = builder.Build();
            app.MapHealthChecks("/health");
            app.Run();
            """
        );
        await shop.Add(".spof/prove.yml", "stubs: { api.exchangerate.host: [{ request: GET /rate }] }").BuildAsync();

        var (_, result) = await shop.ProveAsync("api.exchangerate.host");

        Assert.Equal("works confirmed", GetVerdicts(result, "startup", "api.exchangerate.host"));
    }

    private static string Describe(JsonNode result, string route, string phase)
    {
        var claim = result["claims"]!.AsArray().Single(claim => $"{claim!["subject"]}" == route && $"{claim["phase"]}" == phase)!;
        return $"{claim["verdict"]} {claim["ruleId"]} {claim["write"]}";
    }
}
