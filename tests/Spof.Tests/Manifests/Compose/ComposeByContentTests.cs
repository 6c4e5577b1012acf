using Spof.Model;

namespace Spof.Manifests.Tests.Compose;

/// <summary>
/// Verifies that Compose files are recognized by content, and that interdependent files in one folder form one system.
/// </summary>
public sealed class ComposeByContentTests
{
    private const string Apps =
        "services:\n  api: { image: api, environment: { ConnectionStrings__Shop: \"Host=db;Database=shop\" } }\n";
    private const string Stores = "services:\n  db: { image: postgres }\n";

    private static string[] GetServiceNames(TargetDeclaration target) =>
        [.. target.Workloads.Select(w => w.Name).Order(StringComparer.Ordinal)];

    [Theory]
    [InlineData("stack.yml")]
    [InlineData("podman-compose.yml")]
    [InlineData("run/apps.yaml")]
    public void A_Compose_file_with_any_name_is_read(string path)
    {
        var scan = ComposeScan.Read((path, "version: '3'\nservices:\n  web: { image: nginx, ports: ['80:80'] }\n"));

        Assert.Equal(["web"], GetServiceNames(scan.Target));
        Assert.DoesNotContain('@', scan.Target.Id);
        Assert.Equal(path, Assert.Single(scan.Model.Inputs).Path);
        Assert.Empty(scan.Model.Gaps);
    }

    [Theory]
    [InlineData("azure.yaml", "name: shop\nservices:\n  api: { project: src/api, host: containerapp, image: api }\n")]
    [InlineData("ci.yml", "services:\n  db: { image: postgres }\npipeline:\n  build: { image: dotnet }\n")]
    [InlineData("services.yaml", "services:\n  App.Mailer: { class: Mailer, arguments: [ build ] }\n")]
    [InlineData("tests/data/stack.yml", Stores)]
    [InlineData("docs/stack.yml", Stores)]
    public void Other_files_with_a_services_key_are_not_read(string path, string text) =>
        Assert.Empty(ComposeScan.Read((path, text)).Targets);

    [Fact]
    public void Two_files_are_one_system_if_one_calls_the_other()
    {
        var scan = ComposeScan.Read(
            ("run/apps.yml", Apps),
            ("run/stores.yml", Stores),
            ("other/mail.yml", "services:\n  mail: { image: mail }\n")
        );

        Assert.Equal(["compose:other", "compose:run"], scan.Targets.Select(t => t.Id));
        Assert.Equal(["api", "db"], GetServiceNames(scan["compose:run"]));
    }

    [Fact]
    public void Files_with_Compose_file_names_are_one_system_if_one_calls_the_other()
    {
        var scan = ComposeScan.Read(
            ("docker-compose.apps.yml", "services:\n  api: { image: api, depends_on: [db] }\n"),
            ("docker-compose.infra.yml", Stores)
        );

        Assert.Equal("compose:shop", scan.Target.Id);
        Assert.Equal(["api", "db"], GetServiceNames(scan.Target));
        Assert.Empty(scan.Model.Gaps);
    }

    [Fact]
    public void The_base_file_is_combined_with_the_files_that_define_the_services_it_calls()
    {
        var scan = ComposeScan.Read(
            ("docker-compose.yml", Apps),
            ("docker-compose.infra.yml", Stores),
            ("docker-compose.load.yml", "services:\n  load: { image: load, environment: { TARGET_URL: 'http://api' } }\n")
        );

        Assert.Equal(["compose:shop", "compose:shop@load"], scan.Targets.Select(t => t.Id));
        Assert.Equal(["api", "db"], GetServiceNames(scan["compose:shop"]));
    }

    [Fact]
    public void Alternative_files_are_not_combined()
    {
        var scan = ComposeScan.Read(
            ("apps.yml", Apps),
            ("db.yml", Stores),
            ("db-test.yml", "services:\n  db: { image: postgres:test }\n")
        );

        Assert.Equal(["compose:shop", "compose:shop@db-test"], scan.Targets.Select(t => t.Id));
        Assert.Equal(["api", "db"], GetServiceNames(scan["compose:shop"]));
        Assert.Equal(1, scan["compose:shop"].Workloads[1].Instances.Max);
    }

    [Fact]
    public void Unrelated_files_stay_separate()
    {
        var scan = ComposeScan.Read(
            ("a.yml", "services:\n  a: { image: a, environment: { NAME: b } }\n"),
            ("b.yml", "services:\n  b: { image: b }\n")
        );

        Assert.Equal(["compose:shop@a", "compose:shop@b"], scan.Targets.Select(t => t.Id));
    }

    [Fact]
    public void Files_that_share_a_network_are_one_system()
    {
        var scan = ComposeScan.Read(
            ("a.yml", "services:\n  a: { image: a }\nnetworks: { back: { name: shop } }\n"),
            ("b.yml", "services:\n  b: { image: b }\nnetworks: { other: { external: true, name: shop } }\n")
        );

        Assert.Equal(["a", "b"], GetServiceNames(scan.Target));
    }

    [Fact]
    public void Scripts_determine_which_files_are_started_together()
    {
        var scan = ComposeScan.Read(
            ("run/a.yml", "services:\n  a: { image: a }\n"),
            ("run/b.yml", "services:\n  b: { image: b }\n"),
            ("run/c.yml", "services:\n  c: { image: c }\n"),
            ("run/d.yml", "services:\n  d: { image: d }\n"),
            ("run/d.sh", "docker compose -p other -f d.yml up -d\n"),
            ("run/b.sh", "docker compose -f \"$HERE/b.yml\" up -d\n"),
            ("run/a.sh", "#!/bin/sh\n# docker compose -f c.yml up\ndocker compose -f a.yml up -d\ndocker compose -f c.yml down\n")
        );

        Assert.Equal(["a", "b"], GetServiceNames(scan["compose:run"]));
        Assert.Equal(["c"], GetServiceNames(scan["compose:run@c"]));
        Assert.Equal(["d"], GetServiceNames(scan["compose:run@d"]));
    }

    [Fact]
    public void A_command_with_several_files_merges_them()
    {
        var scan = ComposeScan.Read(
            ("stack.yml", "services:\n  a: { image: a }\n"),
            ("more.yml", "services:\n  a: { deploy: { replicas: 3 } }\n"),
            ("Makefile", "up:\n\tdocker compose -f stack.yml \\\n\t  -f more.yml up\n")
        );

        Assert.Equal(3, scan["compose:shop@more"].Workloads[0].Instances.Max);
    }

    [Fact]
    public void A_command_can_combine_files_from_several_folders()
    {
        var scan = ComposeScan.Read(
            ("infra/db.yml", Stores),
            ("apps/docker-compose.yml", Apps),
            ("mail/docker-compose.yml", "services:\n  mail: { image: mail }\n"),
            ("up.sh", "docker compose -f infra/db.yml -f apps/docker-compose.yml up -d\n")
        );

        Assert.Equal(["compose:infra", "compose:mail"], scan.Targets.Select(t => t.Id));
        Assert.Equal(["api", "db"], GetServiceNames(scan["compose:infra"]));
    }

    [Fact]
    public void COMPOSE_FILE_selects_the_files_that_are_started()
    {
        var scan = ComposeScan.Read(
            (".env", "COMPOSE_FILE=a.yml:b.yml\n"),
            ("a.yml", "services:\n  a: { image: a }\n"),
            ("b.yml", "services:\n  b: { image: b }\n"),
            ("docker-compose.yml", "services:\n  old: { image: old }\n")
        );

        Assert.Equal(["a", "b"], GetServiceNames(scan.Target));
        Assert.Equal("docker-compose.yml", scan.GetGap("Compose prefers 'a.yml'").At.Path);
    }
}
