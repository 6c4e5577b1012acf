using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>The models recognize a library before and after a major release has changed its API.</summary>
public sealed class LibraryVersionTests
{
    private const string Address = """.ConfigureHttpClient(c => c.BaseAddress = new Uri("http://10.1.2.3"))""";

    [Theory]
    [InlineData("8.0.0", """AddSingleton(RestService.For<ITides>("http://10.1.2.3"))""", "")]
    [InlineData("8.0.0", "AddRefitClient<ITides>()" + Address, "")]
    [InlineData("16.4.0", """AddKeyedRefitClient<ITides>("a")""" + Address, """[FromKeyedServices("a")]""")]
    [InlineData("17.0.0", """AddSingleton(RestService.ForGenerated<ITides>("http://10.1.2.3"))""", "")]
    [InlineData("17.0.0", "AddRefitGeneratedClient<ITides>()" + Address, "")]
    [InlineData("17.0.0", """AddKeyedRefitGeneratedClient<ITides>("a")""" + Address, """[FromKeyedServices("a")]""")]
    public async Task A_route_requires_the_server_of_its_Refit_client(string version, string registration, string attribute)
    {
        var assessment = await ScanRefitAsync(version, registration, attribute);

        var program = Assert.Single(assessment.System.Projects);
        var need = Assert.Single(program.Entries.Single(entry => entry.Name == "GET /").Needs);
        Assert.Equal(DependencyStrength.Hard, need.Level);
        Assert.Equal("10.1.2.3", program.Dependencies.Single(d => d.Id == need.Dependency).Address.Endpoints[0].Host);
        Assert.Superset(new HashSet<string> { "SPOF1002", "SPOF3001" }, assessment.Findings.Select(f => f.RuleId).ToHashSet());
    }

    [Fact]
    public async Task A_call_to_a_service_that_an_unknown_factory_makes_is_unresolved()
    {
        var assessment = await ScanRefitAsync("17.0.0", "AddSingleton((ITides)AppContext.GetData(args[0])!)", "");

        Assert.NotEmpty(assessment.System.Projects[0].Entries.Single(entry => entry.Name == "GET /").Unknowns);
    }

    [Theory]
    [InlineData("3.15.1", "Task Execute(IJobExecutionContext context)")]
    [InlineData("4.7.3", "ValueTask Execute(IJobExecutionContext context, CancellationToken token)")]
    public async Task A_Quartz_job_and_its_store_are_found(string version, string signature)
    {
        var assessment = await new SmallSystem()
            .AddProgram(
                "desk",
                """
                builder.Services.AddQuartz(q => q.UseInMemoryStore()).AddQuartzHostedService();
                """,
                "",
                $$"""class Report : IJob { public async {{signature}} => await new HttpClient().GetAsync("http://reports"); }""",
                $"Quartz.Extensions.Hosting@{version}"
            )
            .AddUsings("desk", "Quartz")
            .ScanAsync();

        Assert.NotEmpty(assessment.System.Projects[0].Entries.Single(entry => entry.Kind == EntryKind.Job).Needs);
        Assert.Contains(assessment.Findings, finding => finding is { RuleId: "SPOF4006", Basis: PremiseBasis.Read });
    }

    [Theory]
    [InlineData("3.15.1", "q.UsePersistentStore(s => s.UseClustering());", true)]
    [InlineData("3.15.1", """q.SchedulerId = "AUTO"; q.UsePersistentStore(s => s.UseClustering());""", false)]
    [InlineData("3.15.1", """q.SetProperty("quartz.jobStore.type", args[0]);""", false)]
    [InlineData("4.7.3", "q.UsePersistentStore(s => s.UseClustering());", false)]
    public async Task Only_a_cluster_of_Quartz_3_needs_a_scheduler_ID(string version, string setup, bool isReported)
    {
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.AddQuartz(q => {{ {setup} }});", "", "", $"Quartz.AspNetCore@{version}")
            .AddUsings("desk", "Quartz");

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF4006") is not null);
    }

    private static Task<Assessment> ScanRefitAsync(string version, string registration, string attribute) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                $"builder.Services.{registration};",
                $"""app.MapGet("/", ({attribute} ITides tides) => tides.Get());""",
                """public interface ITides { [Get("/today")] Task<string> Get(); }""",
                $"Refit.HttpClientFactory@{version}"
            )
            .AddUsings("desk", "Refit")
            .ScanAsync();
}
