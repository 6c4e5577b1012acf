using Spof.Model;

namespace Spof.Tool.Tests.Joins;

public sealed class ConfiguredFolderTests
{
    private const string Upload = """
        app.MapPut("/{id}", (string id, Microsoft.Extensions.Options.IOptions<Shelf> shelf, IWebHostEnvironment host) =>
            File.WriteAllText(Path.Combine(host.WebRootPath, shelf.Value.Folder, id), "leaf"));
        """;

    [Theory]
    [InlineData("leaves", "/app/wwwroot/leaves", FindingLevel.Note)]
    [InlineData("leaves", "/app/wwwroot/other", FindingLevel.Warning)]
    [InlineData("/data", "/data", FindingLevel.Note)]
    [InlineData("/data", "/app/wwwroot", FindingLevel.Warning)]
    [InlineData("${FOLDER}", "/app/wwwroot/leaves", FindingLevel.Note)]
    [InlineData("${FOLDER}", "/keys", FindingLevel.Warning)]
    public async Task A_volume_at_the_folder_that_a_setting_names_keeps_the_files(string folder, string mount, FindingLevel level)
    {
        var scan = await new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.Configure<Shelf>(builder.Configuration.GetSection("Shelf"));""",
                Upload,
                "class Shelf { public string Folder { get; set; } }"
            )
            .AddFile(
                "compose.yml",
                $$"""
                services:
                  desk: { image: acme/desk, ports: ["80:80"], environment: ["Shelf__Folder={{folder}}"], volumes: ["up:{{mount}}"] }
                volumes: { up: {} }
                """
            )
            .ScanAsync();

        Assert.Equal(level, Assert.Single(scan.Findings, f => f.RuleId == "SPOF4011").Level);
        var blockers = scan.System.Targets[0].Components.SelectMany(c => c.ScaleOutBlockers);
        Assert.Equal(level == FindingLevel.Warning, blockers.Any());
    }
}
