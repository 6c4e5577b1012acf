using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests the probes that call the gRPC health service.</summary>
public sealed class GrpcProbeTests
{
    private const string Services =
        """o => { o.Services.Map("live", _ => false); o.Services.Map("ready", c => c.Tags.Contains("remote")); }""";

    [Theory]
    [InlineData("grpc: { port: 80 }", "", FindingLevel.Warning)]
    [InlineData("exec: { command: [/bin/grpc_health_probe, '-addr=:80'] }", "", FindingLevel.Warning)]
    [InlineData("grpc: { port: 80, service: ready }", Services, FindingLevel.Warning)]
    [InlineData("grpc: { port: 80, service: live }", Services, null)]
    [InlineData("exec: { command: [grpc_health_probe, -service, live] }", Services, null)]
    [InlineData("tcpSocket: { port: 80 }", "", null)]
    public async Task A_probe_runs_the_checks_of_its_service(string probe, string options, FindingLevel? level)
    {
        var system = CreateDesk(
            probe,
            $"""builder.Services.AddGrpcHealthChecks({options}).AddCheck<CoverCheck>("covers", tags: ["remote"]);""",
            "app.MapGrpcHealthChecksService();",
            """
            class CoverCheck(Covers covers) : IHealthCheck
            {
                public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken stop) =>
                    HealthCheckResult.Healthy(await covers.GetAsync());
            }
            """
        );

        Assert.Equal(level, (await system.GetFindingAsync("SPOF7009"))?.Level);
    }

    [Theory]
    [InlineData("await covers.GetAsync();", FindingLevel.Warning)]
    [InlineData(
        "try { await covers.GetAsync(); } catch (Exception) { return new() { Status = HealthCheckResponse.Types.ServingStatus.NotServing }; }",
        FindingLevel.Warning
    )]
    [InlineData("try { await covers.GetAsync(); } catch (Exception) { }", null)]
    [InlineData("""if (request.Service == "ready") await covers.GetAsync();""", null)]
    public async Task A_probe_runs_the_health_service_of_the_program(string check, FindingLevel? level)
    {
        var system = CreateDesk(
            "grpc: { port: 80 }",
            "builder.Services.AddGrpc();",
            "app.MapGrpcService<Pulse>();",
            $$"""
            class Pulse(Covers covers) : Health.HealthBase
            {
                public override async Task<HealthCheckResponse> Check(HealthCheckRequest request, ServerCallContext context)
                {
                    {{check}}
                    return new() { Status = HealthCheckResponse.Types.ServingStatus.Serving };
                }
            }
            """
        );

        Assert.Equal(level, (await system.GetFindingAsync("SPOF7009"))?.Level);
    }

    private static SmallSystem CreateDesk(string probe, string setup, string mapping, string types) =>
        new SmallSystem()
            .AddUsings("desk", "Microsoft.Extensions.Diagnostics.HealthChecks", "Grpc.Core", "Grpc.Health.V1")
            .Deploy("desk", 2, $"{SmallSystem.FormatVariable("Covers", "http://covers")}, livenessProbe: {{ {probe} }}")
            .Deploy("covers", 1)
            .AddProgram(
                "desk",
                $"""builder.Services.AddHttpClient<Covers>(c => c.BaseAddress = new(builder.Configuration["Covers"]!)); {setup}""",
                $"""{mapping} app.MapGet("/hours", () => "9 to 5"); app.MapGet("/cover", (Covers covers) => covers.GetAsync());""",
                $$"""class Covers(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("one"); } {{types}}""",
                "Grpc.AspNetCore",
                "Grpc.AspNetCore.HealthChecks"
            );
}
