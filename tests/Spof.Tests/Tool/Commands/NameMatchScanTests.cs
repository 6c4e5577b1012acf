namespace Spof.Tool.Tests.Commands;

/// <summary>Tests a call that does not bind, from the C# source to the exit code.</summary>
public sealed class NameMatchScanTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public NameMatchScanTests()
    {
        _shop.Write(
            "deploy/app.yaml",
            ShopFixture.Manifest.Replace(
                "replicas: 1\n  selector: { matchLabels: { app: web } }",
                "replicas: 3\n  selector: { matchLabels: { app: web } }",
                StringComparison.Ordinal
            )
        );
        _shop.Write(
            "src/Web/Web.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><PackageReference Include="Acme.Modules.Npgsql" Version="1.0.0" /></ItemGroup>
            </Project>
            """
        );
        WriteProgram("Acme.Modules.Add(c => c.UseNpgsql(builder.Configuration[\"DB\"]));");
    }

    public void Dispose() => _shop.Dispose();

    private void WriteProgram(string statement, string handler = "(Acme.Modules.Store db) => db.SaveChanges()") =>
        _shop.Write(
            "src/Web/Program.cs",
            $"var builder = WebApplication.CreateBuilder(args);\n{statement}\nvar app = builder.Build();\napp.MapGet(\"/\", {handler});\napp.Run();\n"
        );

    [Fact]
    public async Task A_call_matched_by_name_is_linked_but_is_not_an_error()
    {
        var (code, text, _) = await _shop.ScanAsync("-v", "detailed", "--no-cache");
        Assert.Equal(0, code);
        Assert.Contains("NOTE   orders-db", text, StringComparison.Ordinal);
        Assert.Contains(
            "code      src/Web/Program.cs:2  Acme.Modules.Add(c => c.UseNpgsql(builder.Configuration[\"DB\"]));  (inferred)",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains(": 0 endpoints unresolved", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Acme.Modules.Add(c => c.UseNpgsql(builder.Configuration[\"DB\"]));", 0)]
    [InlineData("Acme.Modules.Add(c => c.UseMySql(builder.Configuration[\"DB\"]));", 4)]
    public async Task Coverage_below_the_gate_exits_with_4_and_a_call_matched_by_name_does_not_lower_it(
        string statement,
        int exitCode
    )
    {
        WriteProgram(statement);
        _shop.Write("spof.yml", "gate: { failOn: error, coverage: 60 }");
        var (code, _, error) = await _shop.ScanAsync("--no-cache");
        Assert.True(exitCode == code, error);
    }

    [Fact]
    public async Task A_missing_package_lowers_coverage_because_a_synchronous_call_into_it_can_be_remote()
    {
        _shop.Write("spof.yml", "gate: { failOn: error, coverage: 100 }");

        var (code, _, error) = await _shop.ScanAsync("--no-cache");

        Assert.True(code == 4, error);
    }

    [Fact]
    public async Task A_document_store_client_resolves_to_the_deployed_store()
    {
        _shop.Write(
            "deploy/app.yaml",
            File.ReadAllText(_shop.GetPath("deploy/app.yaml"))
                .Replace("postgres://orders-db/orders", "mongodb://orders-db/orders", StringComparison.Ordinal)
                .Replace("postgres:17", "registry.example.com/store:1", StringComparison.Ordinal)
        );
        _shop.Write(
            "src/Web/Web.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><PackageReference Include="MongoDB.Driver" Version="3.0.0" /></ItemGroup>
            </Project>
            """
        );
        WriteProgram(
            "builder.Services.AddSingleton<MongoDB.Driver.IMongoClient>(_ => new MongoDB.Driver.MongoClient(builder.Configuration[\"DB\"]));",
            "(MongoDB.Driver.IMongoClient client) => client.DropDatabase(\"orders\")"
        );
        var (code, text, error) = await _shop.ScanAsync("-v", "detailed", "--no-cache");
        Assert.True(code == 1, error);
        Assert.Contains("orders-db  (MongoDB", text, StringComparison.Ordinal);
        Assert.Contains("src/Web/Program.cs:2", text, StringComparison.Ordinal);
        Assert.Contains(": 0 endpoints unresolved", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("src/Lib/Lib.fsproj", "F# project; not read")]
    [InlineData("src/Lib/Lib.vbproj", "Visual Basic project; not read")]
    public async Task A_project_in_another_language_has_nothing_to_analyze(string project, string reason)
    {
        _shop.Write(project, "<Project Sdk=\"Microsoft.NET.Sdk\" />");
        var (code, text, error) = await ShopFixture.RunAsync("scan", _shop.GetPath(project), "-v", "detailed", "--no-cache");
        Assert.Equal(3, code);
        Assert.Contains(reason, text + error, StringComparison.Ordinal);
    }
}
