using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>Which systems a repository holds, and which form of each is judged.</summary>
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
    [InlineData("something-unknown", "k8s")]
    public async Task A_cluster_is_production_unless_it_runs_none_of_the_services(string image, string judged)
    {
        Project("src/Ferry");
        Compose("run/compose.yaml", "ferry", "rabbitmq");
        Deployment("k8s/all.yaml", image);
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("zipkin", "code")]
    [InlineData("rabbitmq", "k8s")]
    public async Task A_cluster_with_nothing_but_tools_of_operators_is_not_the_system(string image, string judged)
    {
        Project("src/Ferry");
        Deployment("k8s/all.yaml", image);
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("Development", "ferry", "k8s")]
    [InlineData("Production", "ferry", "k8s tf:cloud")]
    [InlineData("Development", "something-unknown", "k8s tf:cloud")]
    public async Task A_cloud_that_is_tagged_for_development_gives_way_to_the_cluster_that_runs_the_programs(
        string tag,
        string image,
        string judged
    )
    {
        Project("src/Ferry");
        Deployment("k8s/all.yaml", image);
        _folder.With(
            "cloud/main.tf",
            $$"""
            resource "azurerm_linux_web_app" "site" {
              name = "site"
              tags = { Environment = "{{tag}}" }
            }
            """
        );
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData(false, "compose:kiosk k8s")]
    [InlineData(true, "k8s")]
    public async Task A_cluster_stands_for_the_Compose_files_of_its_own_system_only(bool oneSolution, string judged)
    {
        Project("ferry/Ferry");
        Project("kiosk/Kiosk");
        Solution("All.slnx", oneSolution ? ["ferry/Ferry", "kiosk/Kiosk"] : ["ferry/Ferry"]);
        Deployment("ferry/all.yaml", "ferry");
        Compose("kiosk/compose.yaml", "kiosk");
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("run/compose.prod.yaml", "compose:run@prod")]
    [InlineData("run/compose.arm.yaml", "compose:run")]
    [InlineData("production/compose.yaml", "compose:production")]
    [InlineData("local/compose.yaml", "compose:run")]
    [InlineData("tests/compose.yaml", "compose:run")]
    [InlineData("south/compose.yaml", "compose:run compose:south")]
    public async Task Of_two_forms_the_one_nearer_to_production_is_judged(string second, string judged)
    {
        Project("src/Ferry");
        Compose("run/compose.yaml", "ferry", "redis");
        Compose(second, "ferry", "redis");
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("run", "postgres", "code")]
    [InlineData("tests", "ferry", "code")]
    [InlineData("build", "ferry", "compose:build")]
    [InlineData("examples", "ferry", "compose:examples")]
    [InlineData("run", "something-unknown", "compose:run")]
    public async Task Containers_beside_a_program_are_judged_when_they_may_deploy_it(string folder, string image, string judged)
    {
        Project("src/Ferry");
        Compose(folder + "/compose.yaml", image, "redis", "mongo");
        Assert.Equal(judged, await JudgedAsync());
    }

    [Fact]
    public async Task The_containers_of_the_tests_of_a_library_are_named_and_fail_no_build()
    {
        Project("src/Tides", "Microsoft.NET.Sdk");
        Compose("tests/compose.yaml", "rabbitmq", "stub");

        var (code, output, _) = await Commands.Shop.RunAsync("scan", _folder.Root);
        Assert.Equal(0, code);
        Assert.Contains("Also found: compose:tests (select with --target)", output, StringComparison.Ordinal);
        Assert.Equal(3, (await Commands.Shop.RunAsync("fail", "stub", "--expect", "survive", "--path", _folder.Root)).Code);
        Assert.Equal(1, (await Commands.Shop.RunAsync("scan", _folder.Root, "--target", "compose:tests")).Code);
    }

    [Theory]
    [InlineData(true, "k8s")]
    [InlineData(false, "k8s:examples")]
    public async Task Examples_count_where_there_is_nothing_else(bool hasProduct, string judged)
    {
        Deployment("examples/all.yaml", "toy");
        Deployment(hasProduct ? "k8s/all.yaml" : "tests/all.yaml", "ferry");
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("samples/Other", false, false)]
    [InlineData("test/Other", false, false)]
    [InlineData("tools/Other", false, false)]
    [InlineData("tools/Other", true, true)]
    [InlineData("src/Lab/Samples/Other", false, true)]
    public async Task Samples_tests_and_tools_are_no_services_unless_they_are_deployed(string other, bool isDeployed, bool counts)
    {
        Project("src/Ferry");
        Project(other);
        _folder.With(other + "/Program.cs", Forgetful);
        Compose("run/compose.yaml", isDeployed ? ["ferry", "other"] : ["ferry"]);
        Assert.Equal(counts, (await Scanned.FolderAsync(_folder.Root)).System.CodeFindings.Any(f => f.ProjectId == "code:Other"));
    }

    [Theory]
    [InlineData("Pulumi.Aws", 1)]
    [InlineData("Spectre.Console", 2)]
    public async Task The_program_that_deploys_the_rest_is_no_entry_point(string package, int entryPoints)
    {
        Project("src/Ferry");
        Project(
            "src/Setup",
            "Microsoft.NET.Sdk",
            $"""<PropertyGroup><OutputType>Exe</OutputType></PropertyGroup><ItemGroup><PackageReference Include="{package}" Version="1.0.0" /></ItemGroup>"""
        );
        Assert.Equal(entryPoints, (await Scanned.FolderAsync(_folder.Root)).System.Targets.Single().EntryPoints.Length);
    }

    [Theory]
    [InlineData("src", true, "other", "code")]
    [InlineData("src", false, "other", "code:Ferry code:Kiosk")]
    [InlineData("src", false, "ferry", "code")]
    [InlineData("samples", true, "other", "code:Ferry code:Kiosk")]
    [InlineData("samples", true, "ferry", "code")]
    public async Task Programs_are_one_system_when_something_connects_them(
        string folder,
        bool oneSolution,
        string called,
        string judged
    )
    {
        string[] both = [folder + "/Ferry", folder + "/Kiosk"];
        Array.ForEach(both, p => Project(p));
        Solution("One.slnx", oneSolution ? both : both[..1]);
        Solution("Two.slnx", both[1..]);
        _folder.With(
            both[1] + "/Program.cs",
            $"""
            var app = WebApplication.Create(args);
            app.MapGet("/", () => new HttpClient().GetStringAsync("http://{called}/times"));
            """
        );
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("harbour-boats", true)]
    [InlineData("harbour-agent", false)]
    public async Task What_one_form_builds_for_a_service_runs_in_the_other(string image, bool runs)
    {
        Project("src/Ferry");
        _folder
            .With("src/Ferry/Dockerfile", "FROM runtime\nENTRYPOINT [\"dotnet\", \"Ferry.dll\"]")
            .With("compose.yaml", "services: { boats: { build: src/Ferry } }");
        Deployment("k8s/all.yaml", "boats-deployment", image);
        Assert.Equal(runs, (await Scanned.FolderAsync(_folder.Root)).System.Targets[0].Components.Any(c => c.Id == "code:Ferry"));
    }

    [Theory]
    [InlineData("tests/full", "ferry 1")]
    [InlineData("sites/north", "ferry 4, radar 1")]
    public async Task A_component_of_Kustomize_counts_where_the_product_takes_it_in(string overlay, string running)
    {
        Deployment("base/all.yaml", "ferry");
        Deployment("extra/all.yaml", "radar");
        _folder
            .With("base/kustomization.yaml", "resources: [all.yaml]")
            .With("extra/kustomization.yaml", "kind: Component\nresources: [all.yaml]\nreplicas: [{ name: ferry, count: 4 }]")
            .With(overlay + "/kustomization.yaml", "resources: [../../base]\ncomponents: [../../extra]");
        var target = (await Scanned.FolderAsync(_folder.Root)).System.Targets.Single(t => t.Role == TargetRole.Judged);
        Assert.Equal(running, string.Join(", ", target.Components.Select(c => $"{c.Name} {c.Instances}")));
    }

    [Theory]
    [InlineData("[all.yaml]", "k8s k8s:shore")]
    [InlineData("[all.yaml, ../ship]", "k8s")]
    public async Task Kustomizations_that_share_nothing_and_define_the_same_are_two_systems(string resources, string judged)
    {
        Deployment("ship/all.yaml", "ferry");
        Deployment("shore/all.yaml", "ferry");
        _folder
            .With("ship/kustomization.yaml", "resources: [all.yaml]")
            .With("shore/kustomization.yaml", "resources: " + resources);
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("chart/Chart.yaml", "Production", 4)]
    [InlineData("infra/terragrunt.hcl", "Development", 4)]
    [InlineData("infra/terragrunt.hcl", "Production", 1)]
    [InlineData("examples/Chart.yaml", "Development", 1)]
    public async Task Compose_of_a_developer_gives_no_verdict_on_a_production_that_is_not_read(
        string unread,
        string environment,
        int code
    )
    {
        Project("src/Ferry");
        _folder
            .With(unread, "name: ferry")
            .With(Path.GetDirectoryName(unread) + "/templates/all.tpl", Unrenderable)
            .With("spof.yml", "gate: { coverage: 1 }")
            .With(
                "run/compose.yaml",
                $"services: {{ ferry: {{ image: ferry, ports: ['80:80'], environment: [DOTNET_ENVIRONMENT={environment}] }} }}"
            );
        Assert.Equal(code, (await Commands.Shop.RunAsync("scan", _folder.Root)).Code);
        Assert.Equal(code == 1 ? FindingLevel.Error : FindingLevel.Note, await LevelAsync("ferry"));
        Assert.Equal(1, (await Commands.Shop.RunAsync("scan", _folder.Root, "--target", "compose:run")).Code);
    }

    [Theory]
    [InlineData("ferry-migrator", FindingLevel.Note)]
    [InlineData("migration-permits", FindingLevel.Warning)]
    public async Task Nobody_misses_the_program_that_migrates_a_database(string name, FindingLevel level)
    {
        Project("src/" + name, "Microsoft.NET.Sdk.Worker");
        Deployment("k8s/all.yaml", name);
        Assert.Equal(level, await LevelAsync(name));
    }

    [Theory]
    [InlineData("mailpit", FindingLevel.Note)]
    [InlineData("webmail", FindingLevel.Error)]
    public async Task A_tool_of_the_operators_stays_one_behind_an_ingress(string name, FindingLevel level)
    {
        Deployment("k8s/all.yaml", name);
        _folder.With(
            "k8s/door.yaml",
            """
            { apiVersion: v1, kind: Service, metadata: { name: mail }, spec: { selector: { app: main }, ports: [{ port: 80 }] } }
            ---
            { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: door }, spec: { defaultBackend: { service: { name: mail, port: { number: 80 } } } } }
            """
        );
        Assert.Equal(level, await LevelAsync(name));
    }

    [Theory]
    [InlineData("Console.WriteLine();", "code:Ferry")]
    [InlineData("await new HttpClient().GetAsync(\"http://tides/today\");", "code:Ferry code:Words")]
    public async Task A_console_program_that_has_to_do_with_nothing_is_a_tool(string code, string judged)
    {
        Project("src/Ferry");
        Solution("Ferry.slnx", ["src/Ferry"]);
        Project("texts/Words", "Microsoft.NET.Sdk", "<PropertyGroup><OutputType>Exe</OutputType></PropertyGroup>");
        _folder.With("texts/Words/Program.cs", code);
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData(true, "readinessProbe: { httpGet: { path: /well } }", FindingLevel.Warning)]
    [InlineData(true, "", FindingLevel.Note)]
    [InlineData(false, "", FindingLevel.Note)]
    public async Task Health_in_development_only_is_a_note_while_no_probe_is_seen_to_ask(
        bool isRead,
        string probe,
        FindingLevel level
    )
    {
        Project("src/Ferry");
        _folder.With("chart/templates/all.yaml", Unrenderable);
        Deployment(isRead ? "chart/templates/all.yaml" : "chart/templates/_unused.yaml", "ferry", more: probe);
        _folder
            .With("chart/Chart.yaml", "name: ferry")
            .With(
                "src/Ferry/Program.cs",
                """
                var app = WebApplication.Create(args);
                if (app.Environment.IsDevelopment()) app.MapHealthChecks("/well");
                """
            );
        Assert.Equal(level, (await Scanned.FolderAsync(_folder.Root)).Findings.Single(f => f.RuleId == "SPOF5002").Level);
    }

    [Theory]
    [InlineData("Tides.AskAsync()", FindingLevel.Warning)]
    [InlineData("1", FindingLevel.Note)]
    public async Task A_client_that_no_request_waits_for_is_a_note(string answer, FindingLevel level)
    {
        Project("src/Ferry");
        Deployment("k8s/all.yaml", "ferry");
        _folder.With(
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
        Assert.Equal(level, (await Scanned.FolderAsync(_folder.Root)).Findings.Single(f => f.RuleId == "SPOF3015").Level);
    }

    [Theory]
    [InlineData("src/Ferry", FindingLevel.Warning)]
    [InlineData("samples/Ferry", FindingLevel.Note)]
    public async Task A_sample_may_keep_its_data_in_memory(string folder, FindingLevel level)
    {
        Project(
            folder,
            more: """<ItemGroup><PackageReference Include="Microsoft.EntityFrameworkCore.InMemory" Version="10.0.0" /></ItemGroup>"""
        );
        _folder.With(
            folder + "/Program.cs",
            """
            using Microsoft.EntityFrameworkCore;
            WebApplication.CreateBuilder(args).Services.AddDbContext<Tickets>(o => o.UseInMemoryDatabase("tickets"));
            class Tickets : DbContext;
            """
        );
        Assert.Equal(level, (await Scanned.FolderAsync(_folder.Root)).Findings.Single(f => f.RuleId == "SPOF2006").Level);
    }

    [Theory]
    [InlineData("class: 2", "k8s")]
    [InlineData("replicas: 2", "k8s k8s@south-door")]
    public async Task Values_that_change_only_an_Ingress_are_a_variant(string changed, string judged)
    {
        _folder
            .With("deploy.sh", "helm install ferry chart -f $FILE-door.yaml")
            .With("north-door.yaml", "class: 1")
            .With("south-door.yaml", changed)
            .With("chart/Chart.yaml", "apiVersion: v2\nname: ferry\nversion: 1.0.0")
            .With("chart/values.yaml", "replicas: 1\nclass: 0")
            .With(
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
        Assert.Equal(judged, await JudgedAsync());
    }

    [Theory]
    [InlineData("infra", 1, "k8s")]
    [InlineData("infra", 2, "arm:infra k8s")]
    [InlineData("production", 1, "arm:production k8s")]
    public async Task A_cloud_that_runs_the_programs_of_a_cluster_as_often_is_not_judged_again(
        string folder,
        int replicas,
        string judged
    )
    {
        Project("src/Ferry");
        Deployment("k8s/all.yaml", "ferry");
        _folder.With(
            folder + "/main.bicep",
            $$"""
            resource ferry 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'ferry'
              location: 'westeurope'
              properties: { template: { containers: [{ name: 'main', image: 'ferry' }], scale: { minReplicas: {{replicas}} } } }
            }
            """
        );
        Assert.Equal(judged, await JudgedAsync());
    }

    private async Task<FindingLevel> LevelAsync(string node) =>
        (await Scanned.FolderAsync(_folder.Root)).Findings.Single(f => f.RuleId == "SPOF7001" && f.NodeName == node).Level;

    private async Task<string> JudgedAsync() =>
        string.Join(
            ' ',
            (await Scanned.FolderAsync(_folder.Root)).System.Targets.Where(t => t.Role == TargetRole.Judged).Select(t => t.Id)
        );

    private static string FileOf(string project) => $"{project}/{Path.GetFileName(project)}.csproj";

    private void Project(string folder, string sdk = "Microsoft.NET.Sdk.Web", string more = "") =>
        _folder.With(
            FileOf(folder),
            $"""<Project Sdk="{sdk}"><PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>{more}</Project>"""
        );

    private void Solution(string path, string[] projects) =>
        _folder.With(path, $"<Solution>{string.Concat(projects.Select(p => $"<Project Path=\"{FileOf(p)}\" />"))}</Solution>");

    private void Compose(string path, params string[] images) =>
        _folder.With(
            path,
            "services:\n" + string.Concat(images.Select((image, i) => $"  {image}: {{ image: {image}, ports: ['808{i}:80'] }}\n"))
        );

    private void Deployment(string path, string name, string? image = null, string more = "") =>
        _folder.With(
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
    public async Task An_image_is_the_same_with_a_registry_before_its_name(string built, bool runs)
    {
        Project("src/Ferry");
        _folder
            .With("src/Ferry/Dockerfile", "FROM runtime")
            .With("compose.yaml", $"services: {{ main: {{ build: src/Ferry, image: {built} }} }}");
        Deployment("k8s/all.yaml", "release-one", "hub/harbour.boats");
        Assert.Equal(
            runs,
            (await Scanned.FolderAsync(_folder.Root))
                .System.Targets.Single(t => t.Id == "k8s")
                .Components.Any(c => c.Id == "code:Ferry")
        );
    }
}
