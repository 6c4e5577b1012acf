global using Microsoft.AspNetCore.Diagnostics.HealthChecks;
global using Microsoft.Extensions.Diagnostics.HealthChecks;

//# SPOF5002 | An extension method that returns outside of development
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
var app = builder.Build();
app.MapHealthCheckEndpoints();
app.MapGet("/orders", () => "none");
app.Run();

static class HealthCheckEndpoints
{
    public static void MapHealthCheckEndpoints(this WebApplication app)
    {
        if (!app.Environment.IsDevelopment())
            return;
        app.MapHealthChecks("/health");
        app.MapHealthChecks("/alive", new() { Predicate = r => r.Tags.Contains("live") });
    }
}

//# SPOF5002 | The template's method in the service itself
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks().AddCheck("self", () => HealthCheckResult.Healthy(), ["live"]);
var app = builder.Build();
app.MapDefaultEndpoints();
app.MapGet("/orders", () => "none");
app.Run();

static class Extensions
{
    private const string HealthEndpointPath = "/health";
    private const string AlivenessEndpointPath = "/alive";

    public static WebApplication MapDefaultEndpoints(this WebApplication app)
    {
        // Adding health checks endpoints to applications in non-development environments has security implications.
        if (app.Environment.IsDevelopment())
        {
            app.MapHealthChecks(HealthEndpointPath);
            app.MapHealthChecks(AlivenessEndpointPath, new HealthCheckOptions { Predicate = r => r.Tags.Contains("live") });
        }

        return app;
    }
}

//# none | Everywhere, with the condition left empty
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
var app = builder.Build();
if (app.Environment.IsDevelopment())
{
}

app.UseHttpsRedirection();
app.MapHealthChecks("/health");
app.Run();

//# none | Readiness and liveness for all environments
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
var app = builder.Build();
app.MapHealthChecks("/health/live", new HealthCheckOptions { Predicate = r => r.Tags.Contains("live") });
app.MapHealthChecks("/health/ready", new HealthCheckOptions { Predicate = r => r.Tags.Contains("ready") });
app.Run();

//# none | The template's method, and a health controller of the service
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
builder.Services.AddControllers();
var app = builder.Build();
if (app.Environment.IsDevelopment())
{
    app.MapHealthChecks("/health");
}

app.MapControllers();
app.Run();

[Microsoft.AspNetCore.Mvc.Route("status")]
public class HealthController : Microsoft.AspNetCore.Mvc.ControllerBase
{
    [Microsoft.AspNetCore.Mvc.HttpGet]
    public string Get() => "ok";
}

//# SPOF5002 | Swagger and health together in the developer's branch
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
builder.Services.AddControllers();
var app = builder.Build();
if (app.Environment.IsDevelopment())
{
    app.UseDeveloperExceptionPage();
    app.MapHealthChecks("/health");
}

app.MapControllers();
app.Run();

//# none | A flag of the settings may switch it on elsewhere
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
var app = builder.Build();
if (app.Environment.IsDevelopment() || app.Configuration.GetValue<bool>("ExposeHealth"))
{
    app.MapHealthChecks("/health");
}

app.Run();

//# none | Detailed answers for developers, a plain one for the probe
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
var app = builder.Build();
if (app.Environment.IsDevelopment())
{
    app.MapHealthChecks("/health/details");
}

app.MapGet("/healthz", () => Results.Ok());
app.Run();

//# SPOF5002 | A group of endpoints with time-outs and caching, in development only
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
builder.Services.AddOutputCache();
var app = builder.Build();
app.MapDefaults();
app.MapGet("/orders", () => "none");
app.Run();

static class Defaults
{
    public static WebApplication MapDefaults(this WebApplication app)
    {
        if (app.Environment.IsDevelopment())
        {
            var healthChecks = app.MapGroup("");
            healthChecks.CacheOutput("HealthChecks");
            healthChecks.MapHealthChecks("/health");
            healthChecks.MapHealthChecks("/alive", new() { Predicate = static r => r.Tags.Contains("live") });
        }

        return app;
    }
}

//# none | Not in production, but on every stage before it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHealthChecks();
var app = builder.Build();
if (!app.Environment.IsProduction())
{
    app.MapHealthChecks("/health");
}

app.Run();
