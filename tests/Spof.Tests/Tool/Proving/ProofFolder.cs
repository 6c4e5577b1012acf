using System.Text.Json.Nodes;
using Spof.Proving.Planning;
using Spof.Tool.Proving;
using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Proving;

/// <summary>A repository with one web program, named Shop, on which a test runs <c>spof prove</c>.</summary>
public class ProofFolder : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    /// <param name="program">The statements between the creation of the builder and the end of the program.</param>
    /// <param name="packages">Package references, each as <c>id/version</c>.</param>
    internal ProofFolder(string program, params string[] packages)
    {
        var references = packages
            .Select(p => p.Split('/'))
            .Select(p => $"""<PackageReference Include="{p[0]}" Version="{p[1]}" />""");
        Add(".gitignore", "bin/\nobj/\n");
        Add("Shop/Program.cs", $"var builder = WebApplication.CreateBuilder(args);\n{program}\n");
        Add(
            "Shop/Shop.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <InvariantGlobalization>true</InvariantGlobalization>
                <UserSecretsId>spof-test-shop</UserSecretsId>
                <NuGetAudit>false</NuGetAudit>
                <!-- As in a project that is prepared for trimming. The guard must work anyway. -->
                <StartupHookSupport>false</StartupHookSupport>
                <EventSourceSupport>false</EventSourceSupport>
              </PropertyGroup>
              <ItemGroup>{string.Concat(references)}</ItemGroup>
            </Project>
            """
        );
    }

    public string Root => _folder.Root;

    public string this[string path] => _folder[path];

    public ProofFolder Add(string path, string text)
    {
        _folder.WithFile(path, text);
        return this;
    }

    public async Task BuildAsync()
    {
        var (code, output, _) = await ExternalPrograms.RunAsync(
            this["Shop"],
            ["dotnet", "build", "-maxCpuCount:1", "-p:RunAnalyzers=false"]
        );
        Assert.True(code == 0, output);
    }

    public Task<(int Code, string Out, string Error)> RunAsync(params string[] args) =>
        ShopFixture.RunAsync([.. args, "--path", Root]);

    internal ScanRequest Request =>
        new()
        {
            Folder = Root,
            Root = Root,
            Settings = Spof.Model.SpofSettings.Default,
        };

    internal Task<ProofPlan> CreatePlanAsync() =>
        new ProofScan(Request).CreatePlanAsync(progress: null, TestContext.Current.CancellationToken);

    /// <summary>Tests the program, which must be built, and returns the exit code and the JSON result.</summary>
    public async Task<(int Code, JsonNode Result)> ProveAsync(params string[] args)
    {
        var (code, output, error) = await RunAsync([
            "prove",
            "--yes",
            "--no-build",
            "--patience",
            "5",
            "--format",
            "json",
            .. args,
        ]);
        Assert.True(code is 0 or 1 or 4, error);
        return (code, JsonNode.Parse(output)!);
    }

    /// <summary>Returns the distinct verdicts of the claims about a subject, in one phase or in all but the short outage.</summary>
    public static string GetVerdicts(JsonNode result, string subject, string dependency, string? phase = null) =>
        string.Join(
            ", ",
            result["claims"]!
                .AsArray()
                .Where(claim => $"{claim!["subject"]}" == subject && $"{claim["dependency"]}" == dependency)
                .Where(claim => phase is null ? $"{claim!["phase"]}" != "shortOutage" : $"{claim!["phase"]}" == phase)
                .Select(claim => $"{claim!["prediction"]} {claim["verdict"]}")
                .Distinct()
        );

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }
}
