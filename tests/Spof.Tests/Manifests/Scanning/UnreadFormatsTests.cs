using Spof.Model;
using Spof.Tool.Tests;

namespace Spof.Manifests.Tests.Scanning;

/// <summary>Verifies that only unsupported deployment files are reported, with their format and file count.</summary>
public sealed class UnreadFormatsTests
{
    private const string Pod =
        "apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec: { containers: [ { name: m, image: i } ] }\n";
    private const string AppHost =
        "<Project Sdk=\"Microsoft.NET.Sdk\"><Sdk Name=\"Aspire.AppHost.Sdk\" Version=\"9.5.0\" /></Project>";

    private static Gap[] Read(params (string Path, string Text)[] files)
    {
        using var tree = new TempTree(files);
        return [.. tree.Read().Gaps];
    }

    private static (string?, int)[] ReadUnsupportedDeployments(params (string Path, string Text)[] files) =>
        [.. Read(files).Where(g => g.Deploys is not null).Select(g => (g.Deploys, g.Files))];

    [Theory]
    [InlineData("Terragrunt", "live/terragrunt.stack.hcl", "terraform { source = \"../modules/shop\" }\n")]
    [InlineData("AWS CDK", "cdk.json", "{ \"app\": \"dotnet run --project src/Infra\" }")]
    [InlineData(
        "AWS CDK",
        "Infra.csproj",
        "<Project Sdk=\"Microsoft.NET.Sdk\"><ItemGroup><PackageReference Include=\"Amazon.CDK.Lib\" /></ItemGroup></Project>"
    )]
    [InlineData(
        "Pulumi",
        "Infra.csproj",
        "<Project Sdk=\"Microsoft.NET.Sdk\"><ItemGroup><PackageReference Include=\"Pulumi.AzureNative\" /></ItemGroup></Project>"
    )]
    [InlineData("Pulumi", "Pulumi.yaml", "name: shop\nruntime: dotnet\n")]
    [InlineData("Aspire", "Shop.AppHost/Shop.AppHost.csproj", AppHost)]
    [InlineData("Aspire", "Host.csproj", "<Project Sdk=\"Aspire.AppHost.Sdk/13.0.0\" />")]
    [InlineData(
        "Aspire",
        "Host.csproj",
        "<Project><ItemGroup><PackageReference Include=\"Aspire.Hosting.AppHost\" /></ItemGroup></Project>"
    )]
    [InlineData("Aspire", "apphost.ts", "const builder = await createBuilder();")]
    [InlineData(
        "Project Tye",
        "tye.yaml",
        "name: shop\nservices:\n- name: api\n  project: src/Api/Api.csproj\n- name: redis\n  image: redis\n"
    )]
    [InlineData(
        "Dapr",
        "dapr.yaml",
        "version: 1\napps:\n  - appID: api\n    appDirPath: ./src/Api\n    command: [ dotnet, run ]\n"
    )]
    [InlineData("Nomad", "shop.nomad", "job \"shop\" {\n  group \"api\" { count = 1 }\n}\n")]
    [InlineData("Nomad", "shop.hcl", "job \"shop\" {\n  group \"api\" { count = 1 }\n}\n")]
    [InlineData("Helm", "helmfile.yaml", "releases:\n  - name: shop\n    chart: bitnami/redis\n")]
    [InlineData("Kubernetes", "k8s/api.yaml.j2", "apiVersion: apps/v1\nkind: Deployment\nspec: { replicas: {{ replicas }} }\n")]
    [InlineData("Compose", "docker-compose.yml.template", "services:\n  api:\n    image: shop:${TAG}\n")]
    [InlineData("Compose", "docker-compose.yml", "web:\n  image: web\n")]
    [InlineData("Kustomize", "kustomization.yaml", "resources:\n  - github.com/shop/deploy//base?ref=v1\n")]
    [InlineData("Helm", "kustomization.yaml", "helmCharts:\n  - { name: redis, repo: https://charts.bitnami.com/bitnami }\n")]
    [InlineData("Google App Engine", "app.yaml", "runtime: aspnetcore\nenv: flex\n")]
    [InlineData("Cloud Foundry", "manifest.yml", "applications:\n- name: shop\n  memory: 512M\n  instances: 2\n")]
    [InlineData("Fly.io", "fly.toml", "app = 'shop'\n")]
    [InlineData("Render", "render.yaml", "services:\n  - type: web\n    name: shop\n    runtime: docker\n")]
    [InlineData(
        "DigitalOcean App Platform",
        ".do/app.yaml",
        "name: shop\nregion: fra\nservices:\n  - name: api\n    github: { repo: shop/api }\n"
    )]
    [InlineData("Heroku", "Procfile", "web: dotnet Shop.dll\n")]
    [InlineData("Elastic Beanstalk", "Dockerrun.aws.json", "{ \"AWSEBDockerrunVersion\": 1 }")]
    [InlineData(
        "Amazon ECS",
        "task.json",
        "{ \"family\": \"shop\", \"containerDefinitions\": [ { \"name\": \"api\", \"image\": \"shop\" } ] }"
    )]
    [InlineData("AWS Copilot", "copilot/api/manifest.yml", "name: api\ntype: Load Balanced Web Service\nimage: { port: 80 }\n")]
    [InlineData(
        "Azure Container Apps",
        "app.yaml",
        "type: Microsoft.App/containerApps\nproperties:\n  template: { containers: [ { image: shop } ] }\n"
    )]
    [InlineData(
        "Service Fabric",
        "Shop/ApplicationPackageRoot/ApplicationManifest.xml",
        "<ApplicationManifest xmlns=\"http://schemas.microsoft.com/2011/01/fabric\" />"
    )]
    [InlineData("Podman", "shop.container", "[Unit]\n[Container]\nImage=docker.io/shop/api\n")]
    [InlineData("systemd", "shop.service", "[Service]\nExecStart=/usr/bin/dotnet /opt/shop/Shop.dll\n")]
    [InlineData("systemd", "redis.service", "[Service]\nExecStart=/usr/bin/docker run --name redis redis\n")]
    [InlineData(
        "Ansible",
        "site.yml",
        "- hosts: web\n  tasks:\n    - name: shop\n      community.docker.docker_container:\n        name: shop\n        image: shop\n"
    )]
    [InlineData("Azure CLI", "deploy.sh", "#!/bin/sh\nset -e && az containerapp create \\\n  --name shop --image shop\n")]
    [InlineData("Docker", "deploy.sh", "docker run -d --restart unless-stopped -p 80:80 shop\n")]
    [InlineData(
        "Argo CD",
        "app.yaml",
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: a }\nspec: { source: { repoURL: https://git/x, path: shop } }\n"
    )]
    [InlineData(
        "Helm",
        "app.yaml",
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: a }\nspec: { chart: { spec: { chart: redis, sourceRef: { kind: HelmRepository } } } }\n"
    )]
    [InlineData(
        "Knative",
        "app.yaml",
        "apiVersion: serving.knative.dev/v1\nkind: Service\nmetadata: { name: a }\nspec: { template: { spec: { containers: [ { image: shop } ] } } }\n"
    )]
    [InlineData(
        "OpenShift template",
        "app.yaml",
        "apiVersion: template.openshift.io/v1\nkind: Template\nmetadata: { name: a }\nobjects: []\n"
    )]
    [InlineData(
        "CloneSet",
        "app.yaml",
        "apiVersion: apps.kruise.io/v1alpha1\nkind: CloneSet\nmetadata: { name: a }\nspec: { template: { spec: { containers: [ { image: shop } ] } } }\n"
    )]
    [InlineData(
        "Crossplane",
        "db.yaml",
        "apiVersion: rds.aws.upbound.io/v1beta1\nkind: Instance\nmetadata: { name: db }\nspec: { forProvider: { multiAz: false } }\n"
    )]
    public void An_unsupported_deployment_format_is_reported(string format, string path, string text) =>
        Assert.Equal([(format, 1)], ReadUnsupportedDeployments((path, text)));

    [Theory]
    [InlineData("public static class LedgerExtensions;", 0)]
    [InlineData("DistributedApplication.CreateBuilder(args).Build().Run();", 1)]
    public void A_project_with_the_AppHost_package_is_an_AppHost_only_if_it_builds_an_application(string code, int count)
    {
        const string Project =
            "<Project><ItemGroup><PackageReference Include=\"Aspire.Hosting.AppHost\" /></ItemGroup></Project>";
        using var folder = new TemporaryFolder().WithFile("Ledger/Ledger.csproj", Project).WithFile("Ledger/Code.cs", code);

        var model = ManifestReader.Read(new() { Root = folder.Root }, TestContext.Current.CancellationToken);

        Assert.Equal(count, model.Inputs.Count(input => input.Path == "Ledger/Ledger.csproj"));
        Assert.DoesNotContain(model.Gaps, gap => gap.IsError);
    }

    [Theory]
    [InlineData("host.json", "{ \"version\": \"2.0\" }")]
    [InlineData(
        "Shop.csproj",
        "<Project><!-- <PackageReference Include=\"Aspire.Hosting.AppHost\" /> --><ItemGroup><PackageReference Include=\"Aspire.Npgsql\" /></ItemGroup></Project>"
    )]
    [InlineData(
        "Shop.Tests.csproj",
        "<Project><ItemGroup><PackageReference Include=\"Aspire.Hosting.Testing\" /></ItemGroup></Project>"
    )]
    [InlineData("AppHostTools.cs", "// DistributedApplication.CreateBuilder\n")]
    [InlineData(".gitlab-ci.yml", "services:\n  - name: postgres:17\n    alias: db\n")]
    [InlineData(".travis.yml", "services:\n  - docker\n")]
    [InlineData("app.yaml", "applications: many\nruntime: none\n")]
    [InlineData("changes.yaml", "releases:\n  - version: 1.0\n    notes: chart of changes\n")]
    [InlineData("packer.hcl", "source \"docker\" \"x\" {}\n")]
    [InlineData("backup.service", "[Service]\nExecStart=/usr/bin/rsync -a /data /backup\n")]
    [InlineData("hosts.yml", "- hosts: all\n  tasks:\n    - name: x\n      apt: { name: curl }\n")]
    [InlineData("readme.sh", "# az containerapp create\necho \"az containerapp create\"\n")]
    [InlineData("clean.sh", "docker run --rm alpine true\n")]
    [InlineData("notes.yaml.j2", "title: {{ title }}\n")]
    [InlineData("ApplicationManifest.xml", "<manifest />")]
    [InlineData("src/Procfile", "nothing here\n")]
    [InlineData(
        "flux.yaml",
        "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: { name: a }\nspec: { url: https://git/x }\n"
    )]
    public void Files_that_only_resemble_a_deployment_format_are_skipped(string path, string text) =>
        Assert.Empty(Read((path, text)));

    [Theory]
    [InlineData("tests/fixtures/terragrunt.stack.hcl", "")]
    [InlineData("test/azuredeploy/fly.toml", "")]
    [InlineData("docs/examples/terragrunt.stack.hcl", "")]
    [InlineData("Shop.IntegrationTests/infra/terragrunt.stack.hcl", "")]
    [InlineData(".github/workflows/deploy.yml", "jobs:\n  x:\n    steps:\n      - uses: azure/webapps-deploy@v3\n")]
    [InlineData(".github/workflows/deploy.yml", "jobs:\n  x:\n    steps:\n      - run: az containerapp up --name shop\n")]
    [InlineData("start-rabbit.sh", "docker run -d -p 5672:5672 rabbitmq\n")]
    [InlineData(
        "Properties/PublishProfiles/shop.pubxml",
        "<Project><PropertyGroup><PublishUrl>shop.scm.azurewebsites.net:443</PublishUrl></PropertyGroup></Project>"
    )]
    [InlineData("docker-bake.hcl", "target \"api\" { dockerfile = \"Dockerfile\" }\n")]
    public void A_format_that_deploys_no_system_by_itself_is_a_note(string path, string text)
    {
        var gap = Assert.Single(Read((path, text)));

        Assert.Equal((GapKind.Note, null), (gap.Kind, gap.Deploys));
    }

    [Fact]
    public void An_environment_may_be_called_test() =>
        Assert.Equal([("Terragrunt", 1)], ReadUnsupportedDeployments(("infra/test/terragrunt.stack.hcl", "")));

    [Fact]
    public void Modules_belong_to_the_folder_above_them_and_their_files_are_counted()
    {
        var gaps = Read(
            ("infra/app/terragrunt.stack.hcl", ""),
            ("infra/terragrunt.stack.hcl", ""),
            ("infra/modules/db/terragrunt.stack.hcl", ""),
            ("infrastructure/terragrunt.stack.hcl", "")
        );

        Assert.Equal([("infra", 3), ("infrastructure", 1)], gaps.Select(g => (g.At.Path, g.Files)));
        Assert.Equal("not read by this version: Terragrunt (3 files)", gaps[0].Reason);
    }

    [Fact]
    public void An_AppHost_next_to_a_cluster_is_a_development_target()
    {
        var gap = Assert.Single(Read(("k8s/a.yaml", Pod), ("Shop.AppHost/Shop.AppHost.csproj", AppHost)));

        Assert.Equal((GapKind.Note, null), (gap.Kind, gap.Deploys));
    }

    [Fact]
    public void An_application_whose_manifests_are_in_the_tree_is_represented_by_them() =>
        Assert.Empty(
            Read(
                ("deploy/shop/a.yaml", Pod),
                (
                    "argo.yaml",
                    "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: a }\nspec: { source: { repoURL: https://git/x, path: deploy/shop } }\n"
                )
            )
        );
}
