using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>Tests which systems are found in a repository and which deployment of each is analyzed.</summary>
public sealed class SystemChoiceTests : IDisposable
{
    private const string Forgetful = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddDistributedMemoryCache();
        builder.Services.AddSession();
        """;

    private const string Unrenderable = "{{ required \"a licence\" .Values.licence }}";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("rabbitmq", "compose:run")]
    [InlineData("ferry", "k8s")]
    [InlineData("something-unknown", "k8s code")]
    public async Task A_cluster_is_production_unless_it_runs_none_of_the_services(string image, string judged)
    {
        WriteProject("src/Ferry");
        WriteCompose("run/compose.yaml", "ferry", "rabbitmq");
        WriteDeployment("k8s/all.yaml", image);
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("zipkin", "code")]
    [InlineData("rabbitmq", "k8s code")]
    public async Task A_cluster_with_only_operations_tools_is_not_the_system(string image, string judged)
    {
        WriteProject("src/Ferry");
        WriteDeployment("k8s/all.yaml", image);
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("Development", "ferry", "k8s")]
    [InlineData("Production", "ferry", "tf:cloud")]
    [InlineData("Development", "something-unknown", "k8s tf:cloud")]
    public async Task The_cluster_that_runs_the_programs_is_preferred_to_a_cloud_deployment_tagged_for_development(
        string tag,
        string image,
        string judged
    )
    {
        WriteProject("src/Ferry");
        WriteDeployment("k8s/all.yaml", image);
        _folder.WithFile(
            "cloud/main.tf",
            $$"""
            resource "azurerm_linux_web_app" "site" {
              name = "site"
              tags = { Environment = "{{tag}}" }
            }
            """
        );
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData(false, "compose:kiosk k8s")]
    [InlineData(true, "k8s")]
    public async Task A_cluster_supersedes_only_the_Compose_files_of_its_own_system(bool oneSolution, string judged)
    {
        WriteProject("ferry/Ferry");
        WriteProject("kiosk/Kiosk");
        WriteSolution("All.slnx", oneSolution ? ["ferry/Ferry", "kiosk/Kiosk"] : ["ferry/Ferry"]);
        WriteDeployment("ferry/all.yaml", "ferry");
        WriteCompose("kiosk/compose.yaml", "kiosk");
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("run/compose.prod.yaml", "compose:run@prod")]
    [InlineData("run/compose.arm.yaml", "compose:run")]
    [InlineData("production/compose.yaml", "compose:production")]
    [InlineData("local/compose.yaml", "compose:run")]
    [InlineData("tests/compose.yaml", "compose:run")]
    [InlineData("south/compose.yaml", "compose:run")]
    public async Task The_deployment_closer_to_production_is_analyzed(string second, string judged)
    {
        WriteProject("src/Ferry");
        WriteCompose("run/compose.yaml", "ferry", "redis");
        WriteCompose(second, "ferry", "redis");
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("run", "postgres", "code")]
    [InlineData("tests", "ferry", "code")]
    [InlineData("build", "ferry", "compose:build")]
    [InlineData("examples", "ferry", "compose:examples")]
    [InlineData("run", "something-unknown", "compose:run code")]
    public async Task Containers_next_to_a_program_are_analyzed_if_they_may_deploy_it(string folder, string image, string judged)
    {
        WriteProject("src/Ferry");
        WriteCompose(folder + "/compose.yaml", image, "redis", "mongo");
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Fact]
    public async Task Test_containers_of_a_library_are_listed_and_do_not_fail_the_build()
    {
        WriteProject("src/Tides", "Microsoft.NET.Sdk");
        WriteCompose("tests/compose.yaml", "rabbitmq", "stub");

        var (code, output, _) = await Commands.ShopFixture.RunAsync("scan", _folder.Root);
        Assert.Equal(0, code);
        Assert.Contains("No production deployment was found.", output, StringComparison.Ordinal);
        Assert.Contains(
            "compose:tests (select with --target)",
            (await Commands.ShopFixture.RunAsync("doctor", "--path", _folder.Root)).Out,
            StringComparison.Ordinal
        );
        Assert.Equal(
            3,
            (await Commands.ShopFixture.RunAsync("fail", "stub", "--expect", "survive", "--path", _folder.Root)).Code
        );
        Assert.Equal(1, (await Commands.ShopFixture.RunAsync("scan", _folder.Root, "--target", "compose:tests")).Code);
    }

    [Theory]
    [InlineData(true, "k8s")]
    [InlineData(false, "k8s:examples")]
    public async Task Examples_are_analyzed_if_there_is_nothing_else(bool hasProduct, string judged)
    {
        WriteDeployment("examples/all.yaml", "toy");
        WriteDeployment(hasProduct ? "k8s/all.yaml" : "tests/all.yaml", "ferry");
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("samples/Other", false, false)]
    [InlineData("test/Other", false, false)]
    [InlineData("tools/Other", false, false)]
    [InlineData("tools/Other", true, true)]
    [InlineData("src/Lab/Samples/Other", false, true)]
    public async Task Samples_tests_and_tools_are_not_services_unless_they_are_deployed(
        string other,
        bool isDeployed,
        bool counts
    )
    {
        WriteProject("src/Ferry");
        WriteProject(other);
        _folder.WithFile(other + "/Program.cs", Forgetful);
        WriteCompose("run/compose.yaml", isDeployed ? ["ferry", "other"] : ["ferry"]);
        Assert.Equal(
            counts,
            (await Scanned.ScanFolderAsync(_folder.Root)).System.CodeFindings.Any(f => f.ProjectId == "code:Other")
        );
    }

    [Theory]
    [InlineData("Pulumi.Aws", 1)]
    [InlineData("Spectre.Console", 2)]
    public async Task A_deployment_program_is_not_an_entry_point(string package, int entryPoints)
    {
        WriteProject("src/Ferry");
        WriteProject(
            "src/Setup",
            "Microsoft.NET.Sdk",
            $"""<PropertyGroup><OutputType>Exe</OutputType></PropertyGroup><ItemGroup><PackageReference Include="{package}" Version="1.0.0" /></ItemGroup>"""
        );
        Assert.Equal(entryPoints, (await Scanned.ScanFolderAsync(_folder.Root)).System.Targets.Single().EntryPoints.Length);
    }

    [Theory]
    [InlineData("src", true, "other", "code")]
    [InlineData("src", false, "other", "code:Ferry code:Kiosk")]
    [InlineData("src", false, "ferry", "code")]
    [InlineData("samples", true, "other", "code:Ferry code:Kiosk")]
    [InlineData("samples", true, "ferry", "code")]
    public async Task Connected_programs_form_one_system(string folder, bool oneSolution, string called, string judged)
    {
        string[] both = [folder + "/Ferry", folder + "/Kiosk"];
        Array.ForEach(both, p => WriteProject(p));
        WriteSolution("One.slnx", oneSolution ? both : both[..1]);
        WriteSolution("Two.slnx", both[1..]);
        _folder.WithFile(
            both[1] + "/Program.cs",
            $"""
            var app = WebApplication.Create(args);
            app.MapGet("/", () => new HttpClient().GetStringAsync("http://{called}/times"));
            """
        );
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("harbour-boats", true)]
    [InlineData("harbour-agent", false)]
    public async Task The_project_that_one_deployment_builds_for_a_service_is_linked_in_the_other(string image, bool runs)
    {
        WriteProject("src/Ferry");
        _folder
            .WithFile("src/Ferry/Dockerfile", "FROM runtime\nENTRYPOINT [\"dotnet\", \"Ferry.dll\"]")
            .WithFile("compose.yaml", "services: { boats: { build: src/Ferry } }");
        WriteDeployment("k8s/all.yaml", "boats-deployment", image);
        Assert.Equal(
            runs,
            (await Scanned.ScanFolderAsync(_folder.Root)).System.Targets[0].Components.Any(c => c.Id == "code:Ferry")
        );
    }

    [Theory]
    [InlineData("tests/full", "ferry 1")]
    [InlineData("sites/north", "ferry 4, radar 1")]
    public async Task A_Kustomize_component_applies_where_the_product_includes_it(string overlay, string running)
    {
        WriteDeployment("base/all.yaml", "ferry");
        WriteDeployment("extra/all.yaml", "radar");
        _folder
            .WithFile("base/kustomization.yaml", "resources: [all.yaml]")
            .WithFile("extra/kustomization.yaml", "kind: Component\nresources: [all.yaml]\nreplicas: [{ name: ferry, count: 4 }]")
            .WithFile(overlay + "/kustomization.yaml", "resources: [../../base]\ncomponents: [../../extra]");
        var target = (await Scanned.ScanFolderAsync(_folder.Root)).System.Targets.Single(t => t.Role == TargetRole.Analyzed);
        Assert.Equal(running, string.Join(", ", target.Components.Select(c => $"{c.Name} {c.Instances}")));
    }

    [Theory]
    [InlineData("[all.yaml]", "k8s k8s:shore")]
    [InlineData("[all.yaml, ../ship]", "k8s")]
    public async Task Unrelated_kustomizations_that_define_the_same_objects_are_two_systems(string resources, string judged)
    {
        WriteDeployment("ship/all.yaml", "ferry");
        WriteDeployment("shore/all.yaml", "ferry");
        _folder
            .WithFile("ship/kustomization.yaml", "resources: [all.yaml]")
            .WithFile("shore/kustomization.yaml", "resources: " + resources);
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("chart/Chart.yaml", "Production", 4)]
    [InlineData("infra/terragrunt.stack.hcl", "Development", 4)]
    [InlineData("infra/terragrunt.stack.hcl", "Production", 1)]
    [InlineData("examples/Chart.yaml", "Development", 1)]
    public async Task A_development_Compose_file_gives_no_result_for_an_unread_production_deployment(
        string unread,
        string environment,
        int code
    )
    {
        WriteProject("src/Ferry");
        _folder
            .WithFile(unread, "name: ferry")
            .WithFile(Path.GetDirectoryName(unread) + "/templates/all.tpl", Unrenderable)
            .WithFile("spof.yml", "gate: { coverage: 1 }")
            .WithFile(
                "run/compose.yaml",
                $"services: {{ ferry: {{ image: ferry, ports: ['80:80'], environment: [DOTNET_ENVIRONMENT={environment}] }} }}"
            );
        Assert.Equal(code, (await Commands.ShopFixture.RunAsync("scan", _folder.Root)).Code);
        Assert.Equal(
            code == 1 ? FindingLevel.Error : FindingLevel.Note,
            (await Scanned.ScanFolderAsync(_folder.Root)).AnalyzedFindings.Max(f => f.Level)
        );
        Assert.Equal(1, (await Commands.ShopFixture.RunAsync("scan", _folder.Root, "--target", "compose:run")).Code);
    }

    [Theory]
    [InlineData("ferry-migrator", FindingLevel.Note)]
    [InlineData("migration-permits", FindingLevel.Warning)]
    public async Task A_database_migration_program_is_only_a_note(string name, FindingLevel level)
    {
        WriteProject("src/" + name, "Microsoft.NET.Sdk.Worker");
        WriteDeployment("k8s/all.yaml", name);
        Assert.Equal(level, await GetSeverityAsync(name));
    }

    [Theory]
    [InlineData("mailpit", FindingLevel.Note)]
    [InlineData("webmail", FindingLevel.Error)]
    public async Task An_operations_tool_behind_an_ingress_is_still_a_tool(string name, FindingLevel level)
    {
        WriteDeployment("k8s/all.yaml", name);
        _folder.WithFile(
            "k8s/door.yaml",
            """
            { apiVersion: v1, kind: Service, metadata: { name: mail }, spec: { selector: { app: main }, ports: [{ port: 80 }] } }
            ---
            { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: door }, spec: { defaultBackend: { service: { name: mail, port: { number: 80 } } } } }
            """
        );
        Assert.Equal(level, await GetSeverityAsync(name));
    }

    [Theory]
    [InlineData("Console.WriteLine();", "code:Ferry")]
    [InlineData("await new HttpClient().GetAsync(\"http://tides/today\");", "code:Ferry code:Words")]
    public async Task An_unconnected_console_program_is_a_tool(string code, string judged)
    {
        WriteProject("src/Ferry");
        WriteSolution("Ferry.slnx", ["src/Ferry"]);
        WriteProject("texts/Words", "Microsoft.NET.Sdk", "<PropertyGroup><OutputType>Exe</OutputType></PropertyGroup>");
        _folder.WithFile("texts/Words/Program.cs", code);
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData(true, "readinessProbe: { httpGet: { path: /well } }", FindingLevel.Warning)]
    [InlineData(true, "", FindingLevel.Note)]
    [InlineData(false, "", FindingLevel.Note)]
    public async Task A_development_only_health_endpoint_is_a_note_unless_a_probe_is_known_to_call_it(
        bool isRead,
        string probe,
        FindingLevel level
    )
    {
        WriteProject("src/Ferry");
        _folder.WithFile("chart/templates/all.yaml", Unrenderable);
        WriteDeployment(isRead ? "chart/templates/all.yaml" : "chart/templates/_unused.yaml", "ferry", more: probe);
        _folder
            .WithFile("chart/Chart.yaml", "name: ferry")
            .WithFile(
                "src/Ferry/Program.cs",
                """
                var app = WebApplication.Create(args);
                if (app.Environment.IsDevelopment()) app.MapHealthChecks("/well");
                """
            );
        Assert.Equal(level, (await Scanned.ScanFolderAsync(_folder.Root)).Findings.Single(f => f.RuleId == "SPOF5002").Level);
    }

    [Theory]
    [InlineData("Tides.AskAsync()", FindingLevel.Warning)]
    [InlineData("1", FindingLevel.Note)]
    public async Task A_client_that_no_request_waits_for_is_a_note(string answer, FindingLevel level)
    {
        WriteProject("src/Ferry");
        WriteDeployment("k8s/all.yaml", "ferry");
        _folder.WithFile(
            "src/Ferry/Program.cs",
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHostedService<Tides>();
            var app = builder.Build();
            app.MapGet("/", () => {{answer}});
            class Tides : BackgroundService
            {
                static readonly HttpClient Client = new HttpClient();
                public static Task<string> AskAsync() => Client.GetStringAsync("http://tides/today");
                protected override async Task ExecuteAsync(CancellationToken stop) => await AskAsync();
            }
            """
        );
        Assert.Equal(level, (await Scanned.ScanFolderAsync(_folder.Root)).Findings.Single(f => f.RuleId == "SPOF3001").Level);
    }

    [Theory]
    [InlineData("src/Ferry", FindingLevel.Warning)]
    [InlineData("samples/Ferry", FindingLevel.Note)]
    public async Task A_sample_may_keep_its_data_in_memory(string folder, FindingLevel level)
    {
        WriteProject(
            folder,
            more: """<ItemGroup><PackageReference Include="Microsoft.EntityFrameworkCore.InMemory" Version="10.0.0" /></ItemGroup>"""
        );
        _folder.WithFile(
            folder + "/Program.cs",
            """
            using Microsoft.EntityFrameworkCore;
            WebApplication.CreateBuilder(args).Services.AddDbContext<Tickets>(o => o.UseInMemoryDatabase("tickets"));
            class Tickets : DbContext;
            """
        );
        Assert.Equal(level, (await Scanned.ScanFolderAsync(_folder.Root)).Findings.Single(f => f.RuleId == "SPOF2006").Level);
    }

    [Theory]
    [InlineData("class: 2", "k8s")]
    [InlineData("replicas: 2", "k8s k8s@south-door")]
    public async Task Values_that_change_only_an_Ingress_are_a_variant(string changed, string judged)
    {
        _folder
            .WithFile("deploy.sh", "helm install ferry chart -f $FILE-door.yaml")
            .WithFile("north-door.yaml", "class: 1")
            .WithFile("south-door.yaml", changed)
            .WithFile("chart/Chart.yaml", "apiVersion: v2\nname: ferry\nversion: 1.0.0")
            .WithFile("chart/values.yaml", "replicas: 1\nclass: 0")
            .WithFile(
                "chart/templates/all.yaml",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: ferry }
                spec: { replicas: {{ .Values.replicas }}, template: { spec: { containers: [{ name: main, image: ferry }] } } }
                ---
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: { name: ferry }
                spec: { ingressClassName: "door{{ .Values.class }}" }
                """
            );
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    [Theory]
    [InlineData("infra", 1, "k8s")]
    [InlineData("infra", 2, "k8s")]
    [InlineData("production", 1, "arm:production")]
    public async Task Of_two_deployments_of_a_program_the_one_for_production_or_else_the_weaker_is_analyzed(
        string folder,
        int replicas,
        string judged
    )
    {
        WriteProject("src/Ferry");
        WriteDeployment("k8s/all.yaml", "ferry");
        _folder.WithFile(
            folder + "/main.bicep",
            $$"""
            resource ferry 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'ferry'
              location: 'westeurope'
              properties: { template: { containers: [{ name: 'main', image: 'ferry' }], scale: { minReplicas: {{replicas}} } } }
            }
            """
        );
        Assert.Equal(judged, await GetAnalyzedTargetIdsAsync());
    }

    private async Task<FindingLevel> GetSeverityAsync(string node) =>
        (await Scanned.ScanFolderAsync(_folder.Root))
            .Findings.Single(f =>
                f.RuleId == "SPOF7001"
                && f.TargetRole == TargetRole.Analyzed
                && f.NodeName.Equals(node, StringComparison.OrdinalIgnoreCase)
            )
            .Level;

    private async Task<string> GetAnalyzedTargetIdsAsync() =>
        string.Join(
            ' ',
            (await Scanned.ScanFolderAsync(_folder.Root))
                .System.Targets.Where(t => t.Role == TargetRole.Analyzed)
                .Select(t => t.Id)
        );

    private static string GetProjectFilePath(string project) => $"{project}/{Path.GetFileName(project)}.csproj";

    private void WriteProject(string folder, string sdk = "Microsoft.NET.Sdk.Web", string more = "") =>
        _folder.WithFile(
            GetProjectFilePath(folder),
            $"""<Project Sdk="{sdk}"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>{more}</Project>"""
        );

    private void WriteSolution(string path, string[] projects) =>
        _folder.WithFile(
            path,
            $"<Solution>{string.Concat(projects.Select(p => $"<Project Path=\"{GetProjectFilePath(p)}\" />"))}</Solution>"
        );

    private void WriteCompose(string path, params string[] images) =>
        _folder.WithFile(
            path,
            "services:\n" + string.Concat(images.Select((image, i) => $"  {image}: {{ image: {image}, ports: ['808{i}:80'] }}\n"))
        );

    private void WriteDeployment(string path, string name, string? image = null, string more = "") =>
        _folder.WithFile(
            path,
            $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: {{name}} }
            spec: { template: { metadata: { labels: { app: main } }, spec: { containers: [{ name: main, image: {{image
                ?? name}}, {{more}} }] } } }
            """
        );

    [Theory]
    [InlineData("harbour.boats", true)]
    [InlineData("harbour.cranes", false)]
    public async Task An_image_matches_with_or_without_a_registry_prefix(string built, bool runs)
    {
        WriteProject("src/Ferry");
        _folder
            .WithFile("src/Ferry/Dockerfile", "FROM runtime")
            .WithFile("compose.yaml", $"services: {{ main: {{ build: src/Ferry, image: {built} }} }}");
        WriteDeployment("k8s/all.yaml", "release-one", "hub/harbour.boats");
        Assert.Equal(
            runs,
            (await Scanned.ScanFolderAsync(_folder.Root))
                .System.Targets.Single(t => t.Id == "k8s")
                .Components.Any(c => c.Id == "code:Ferry")
        );
    }
}
