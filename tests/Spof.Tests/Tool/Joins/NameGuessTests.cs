using System.Reflection;
using Spof.Model;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies that the name of a workload does not clear a finding silently.</summary>
public sealed class NameGuessTests
{
    [Theory]
    [InlineData("fleet-booking")]
    [InlineData("fleet-maintenance")]
    [InlineData("photo-backup")]
    [InlineData("ski-jump")]
    public async Task A_declared_ingress_takes_precedence_over_the_name(string name)
    {
        var system = new SmallSystem()
            .Deploy(name, 1)
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "web",
                $"spec: {{ defaultBackend: {{ service: {{ name: {name}, port: {{ number: 80 }} }} }} }}"
            );

        Assert.Equal(FindingLevel.Error, (await system.GetFindingAsync("SPOF7001"))?.Level);
    }

    [Theory]
    [InlineData("# no settings", 0)]
    [InlineData("entryPoints: [{ name: photos, match: { node: photo-backup }, tier: 1 }]", 1)]
    public async Task A_guess_is_shown_and_can_be_overruled(string settings, int exitCode)
    {
        using var folder = new TemporaryFolder()
            .WithFile("compose.prod.yaml", "services:\n  photo-backup: { image: acme/photos, ports: ['80:80'], restart: always }")
            .WithFile("spof.yml", settings);

        var (code, text, _) = await ShopFixture.RunAsync("scan", folder.Root);

        Assert.Equal(exitCode, code);
        Assert.Equal(exitCode == 0, text.Contains("Assumed not to serve users", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("photo-backup", FindingLevel.Error)]
    [InlineData("bastion", FindingLevel.Note)]
    public async Task A_load_balancer_takes_precedence_over_the_name_except_for_a_bastion(string name, FindingLevel level)
    {
        var system = new SmallSystem()
            .Deploy(name, 1)
            .AddObject(
                "v1",
                "Service",
                "public",
                $"spec: {{ type: LoadBalancer, selector: {{ app: {name} }}, ports: [{{ port: 80 }}] }}"
            );

        Assert.Equal(level, (await system.GetFindingAsync("SPOF7001"))?.Level);
    }

    [Fact]
    public async Task A_comparison_shows_the_guess_that_lets_a_new_workload_pass()
    {
        using var folder = new TemporaryFolder().WithFile("README.md", "");
        await ExternalPrograms.CommitAsync(folder.Root);
        folder.WithFile(
            "compose.prod.yaml",
            "services:\n  photo-backup: { image: acme/photos, ports: ['80:80'], restart: always }"
        );

        var (code, text, _) = await ShopFixture.RunAsync("scan", folder.Root, "--since", "HEAD");

        Assert.Equal(0, code);
        Assert.Contains("Assumed not to serve users", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Renaming_workloads_and_projects_at_random_changes_no_error_or_warning()
    {
        var random = new Random(55);
        Type[] guesses = [typeof(OperationsNames), typeof(OperationsNames).Assembly.GetType("Spof.Model.NonProductNames")!];
        var words = guesses
            .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
            .SelectMany(field => (string[])field.GetValue(null)!)
            .Distinct()
            .ToArray();
        random.Shuffle(words);

        var expected = await ScanShopAsync("fleet-booking", "stock-ledger");

        Assert.Equal(2, expected.Count(finding => finding == "SPOF7001 Error"));
        await Assert.AllAsync(words.Chunk(2).Take(RandomCases.IsLongRun ? words.Length : 6), async pair =>
            Assert.Equal(expected, await ScanShopAsync("fleet-" + pair[0], "stock-" + pair[^1]))
        );
    }

    [Theory]
    [InlineData("pricing-tool", true)]
    [InlineData("Pricing.Test", true)]
    [InlineData("pricing", false)]
    public async Task A_program_that_only_its_name_excuses_is_listed(string name, bool isListed)
    {
        const string Route = """app.MapGet("/", () => 1);""";
        var assessment = await new SmallSystem()
            .AddProgram("desk", "", Route)
            .AddProgram(name, "", Route)
            .Deploy("desk", 2)
            .ScanAsync();

        Assert.Equal(isListed, assessment.System.Assumptions.Any(assumption => assumption.Kind == PremiseKind.Program));
        Assert.Equal(!isListed, assessment.System.UnjoinedPrograms.Any());
    }

    private static async Task<string[]> ScanShopAsync(string front, string back)
    {
        var assessment = await new SmallSystem()
            .AddProgram(front, "", """app.MapGet("/", () => new HttpClient().GetStringAsync(app.Configuration["Next"]));""")
            .AddProgram(back, "", """app.MapGet("/", () => 1);""")
            .Deploy(front, 1, SmallSystem.FormatVariable("Next", "http://" + back))
            .Deploy(back, 1)
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "web",
                $"spec: {{ defaultBackend: {{ service: {{ name: {front}, port: {{ number: 80 }} }} }} }}"
            )
            .ScanAsync();
        return
        [
            .. assessment
                .AnalyzedFindings.Where(f => f.Level >= FindingLevel.Warning)
                .Select(f => $"{f.RuleId} {f.Level}")
                .Order(),
        ];
    }
}
