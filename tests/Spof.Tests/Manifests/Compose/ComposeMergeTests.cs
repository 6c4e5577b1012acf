using Spof.Model;

namespace Spof.Manifests.Tests.Compose;

public class ComposeMergeTests
{
    [Fact]
    public void An_override_file_is_merged_by_the_rules_of_Compose()
    {
        var scan = ComposeScan.Read(
            (
                "compose.yaml",
                """
                services:
                  api:
                    image: shop/api:1
                    command: ["serve", "--fast"]
                    environment:
                      - A=base
                      - B=base
                    ports: ["8080:80"]
                    depends_on: [db]
                    volumes: ["data:/data", "./old.conf:/etc/app.conf"]
                  db:
                    image: postgres:16
                volumes:
                  data:
                """
            ),
            (
                "compose.override.yaml",
                """
                services:
                  api:
                    image: shop/api:2
                    command: run
                    environment:
                      B: override
                      C: override
                    ports: ["8080:80", "9090:90"]
                    depends_on:
                      cache: { condition: service_healthy }
                    volumes: ["./new.conf:/etc/app.conf"]
                  cache:
                    image: redis:7
                """
            )
        );

        var api = scan.GetService("api");
        var container = api.Containers[0];
        Assert.Equal("shop/api:2", container.Image);
        Assert.Equal(["run"], container.Arguments);
        Assert.Equal(
            [("A", "base"), ("B", "override"), ("C", "override")],
            container.Environment.Select(e => (e.Key, e.NonSecretValue!))
        );
        Assert.Equal(
            ["compose.yaml", "compose.override.yaml", "compose.override.yaml"],
            container.Environment.Select(e => e.Evidence[0].At.Path)
        );
        Assert.Equal([80, 90], container.Ports);
        Assert.Equal(
            [("compose:shop/db", StartCondition.Started), ("compose:shop/cache", StartCondition.Healthy)],
            api.DependsOn.Select(d => (d.TargetId, d.Condition))
        );
        Assert.Equal(
            [("data", VolumeKind.Host), ("./new.conf", VolumeKind.Configuration)],
            api.Volumes.Select(v => (v.Name, v.Kind))
        );
        Assert.Equal(["compose:shop/api#:8080", "compose:shop/api#:9090"], scan.Target.Exposures.Select(e => e.Id));
        Assert.Equal("compose.yaml:2", api.At.At.ToString());
        Assert.Equal("compose.override.yaml:2", Assert.Single(api.Variants).At.ToString());
        Assert.Equal("compose.override.yaml:3", container.ImageAt!.At.ToString());
        Assert.Equal(3, scan.Target.Workloads.Length);
        Assert.Contains("compose.yaml, compose.override.yaml", Assert.Single(scan.Target.Domains).At.Text);
    }

    [Fact]
    public void The_reset_tag_removes_a_value_and_the_override_tag_replaces_it()
    {
        var scan = ComposeScan.Read(
            (
                "compose.yaml",
                """
                services:
                  api:
                    image: api
                    ports: ["8080:80"]
                    environment: { A: a, B: b }
                    depends_on: [db]
                  db: { image: postgres, ports: ["5432:5432"] }
                """
            ),
            (
                "compose.override.yaml",
                """
                services:
                  api:
                    depends_on: !reset []
                    environment: { A: !reset null }
                    ports: !override ["9090:80"]
                  db:
                    ports: !reset []
                """
            )
        );

        Assert.Empty(scan.GetService("api").DependsOn);
        Assert.Equal(["B"], scan.GetService("api").Containers[0].Environment.Select(e => e.Key));
        Assert.Equal(9090, Assert.Single(scan.Target.Exposures).Port);
    }

    [Fact]
    public void An_empty_value_in_the_override_file_leaves_the_base_unchanged() =>
        Assert.Equal(
            "api",
            ComposeScan
                .Read(
                    ("compose.yaml", "services:\n  api:\n    image: api\n"),
                    ("compose.override.yaml", "services:\n  api:\n    image:\n")
                )
                .GetService("api")
                .Containers[0]
                .Image
        );

    [Fact]
    public void Anchors_and_merge_keys_are_applied()
    {
        var scan = ComposeScan.Read(
            """
            x-common: &common
              restart: always
              environment: &env { A: common }
            services:
              one:
                <<: *common
                image: one
              two:
                <<: *common
                image: two
                environment:
                  <<: *env
                  B: own
            """
        );

        Assert.All(scan.Target.Workloads, w => Assert.Equal(SelfHealingPolicy.OnExit, w.Repair));
        Assert.Equal(["A"], scan.GetService("one").Containers[0].Environment.Select(e => e.Key));
        Assert.Equal(["A", "B"], scan.GetService("two").Containers[0].Environment.Select(e => e.Key).Order());
    }

    [Fact]
    public void A_service_can_extend_a_service_in_the_same_or_another_file()
    {
        var scan = ComposeScan.Read(
            (
                "compose.yaml",
                """
                services:
                  base:
                    image: app:1
                    environment: { A: base, B: base }
                  worker:
                    extends: base
                    environment: { B: worker }
                  web:
                    extends: { file: common/services.yaml, service: site }
                    ports: ["80:80"]
                """
            ),
            (
                "common/services.yaml",
                """
                services:
                  site:
                    build: ./site
                    env_file: site.env
                """
            ),
            ("common/site.env", "SITE=yes\n"),
            ("common/site/Dockerfile", "FROM mcr.microsoft.com/dotnet/aspnet:8.0\nENTRYPOINT [\"dotnet\", \"Site.dll\"]\n")
        );

        Assert.Equal(
            [("A", "base"), ("B", "worker")],
            scan.GetService("worker").Containers[0].Environment.Select(e => (e.Key, e.NonSecretValue!))
        );
        var web = scan.GetService("web").Containers[0];
        Assert.Equal(
            ("common/site", "common/site/Dockerfile", "Site"),
            (web.Build!.Context, web.Build.Dockerfile, web.Build.EntryAssembly)
        );
        Assert.Equal("yes", Assert.Single(web.Environment).NonSecretValue);
        Assert.Empty(scan.Model.Gaps);
    }

    [Fact]
    public void Included_files_belong_to_the_including_project()
    {
        var scan = ComposeScan.Read(
            ("compose.yaml", "include:\n  - infra/compose.yaml\nservices:\n  api: { image: api, depends_on: [db] }\n"),
            ("infra/compose.yaml", "services:\n  db:\n    image: postgres:${PG_VERSION}\n    volumes: ['./conf:/etc/pg']\n"),
            ("infra/.env", "PG_VERSION=16\n"),
            ("infra/conf/pg.conf", "x")
        );

        Assert.Equal("compose:shop", scan.Target.Id);
        Assert.Equal("postgres:16", scan.GetService("db").Containers[0].Image);
        Assert.Equal(VolumeKind.Configuration, Assert.Single(scan.GetService("db").Volumes).Kind);
        Assert.Equal("compose:shop/db", Assert.Single(scan.GetService("api").DependsOn).TargetId);
    }

    [Fact]
    public void Cyclic_includes_and_extends_are_gaps()
    {
        var scan = ComposeScan.Read(
            (
                "compose.yaml",
                "include: [other/compose.yaml]\nservices:\n  a: { image: a, extends: b }\n  b: { image: b, extends: a }\n"
            ),
            ("other/compose.yaml", "include: [../compose.yaml]\nservices:\n  c: { image: c }\n")
        );

        Assert.Contains(scan.Model.Gaps, g => g.IsError && g.Reason.Contains("include is circular", StringComparison.Ordinal));
        Assert.Contains(scan.Model.Gaps, g => g.IsError && g.Reason.Contains("extends is circular", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("include: [../../etc/compose.yaml]\nservices: { a: { image: a } }", "outside the scanned folder")]
    [InlineData("include: [missing.yaml]\nservices: { a: { image: a } }", "'missing.yaml' is not in the scanned folder")]
    [InlineData("include: ['${WHERE}/x.yaml']\nservices: { a: { image: a } }", "variable 'WHERE' has no default")]
    [InlineData("services: { a: { image: a, extends: { file: /etc/x.yaml, service: s } } }", "outside the scanned folder")]
    [InlineData("services: { a: { image: a, extends: nobody } }", "'nobody' is not defined")]
    [InlineData("services: { a: { image: a, env_file: ../secret.env } }", "outside the scanned folder")]
    [InlineData("services: { a: { image: a, env_file: missing.env } }", "'missing.env' is not in the scanned folder")]
    [InlineData("services: { a: { image: a, depends_on: [nobody] } }", "which is not defined")]
    [InlineData("services: { a: { restart: always } }", "neither image nor build")]
    [InlineData("services: { a: text, b: { image: b } }", "'a' is not a mapping")]
    [InlineData("services: { a: { build: ./app } }", "'app/Dockerfile' is not in the scanned folder")]
    public void A_reference_that_cannot_be_followed_is_a_gap(string compose, string reason) =>
        Assert.NotNull(ComposeScan.Read(compose).GetGap(reason));

    [Fact]
    public void Missing_Dockerfiles_are_reported_once_per_file()
    {
        var gap = Assert.Single(
            ComposeScan.Read("services: { a: { build: ./a }, b: { build: ./b }, c: { build: ./a } }").Model.Gaps
        );

        Assert.EndsWith(
            "2 Dockerfiles are not in the scanned folder, so the images' programs are unknown: 'a/Dockerfile', 'b/Dockerfile'",
            gap.Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_env_file_that_is_not_required_may_be_missing() =>
        Assert.Empty(
            ComposeScan.Read("services: { a: { image: a, env_file: [ { path: missing.env, required: false } ] } }").Model.Gaps
        );

    [Fact]
    public void A_service_whose_profile_is_not_active_is_left_out_and_listed()
    {
        const string Compose = "services:\n  api: { image: api }\n  tools: { image: tools, profiles: [debug] }\n";

        var without = ComposeScan.Read(Compose);
        Assert.Equal(["api"], without.Target.Workloads.Select(w => w.Name));
        Assert.Equal("compose.yaml:3", without.GetGap("profile 'debug' is not active").At.ToString());

        var active = ComposeScan.Read(("compose.yaml", Compose), (".env", "COMPOSE_PROFILES=debug\n"));
        Assert.Equal(2, active.Target.Workloads.Length);
    }

    [Theory]
    [InlineData("services:\n  a:\n   image: a\n  a: [\n")]
    [InlineData(
        "services: { a: { image: [x], ports: {}, environment: 5, depends_on: 7, volumes: text, networks: [[]], build: [] } }"
    )]
    [InlineData("services: { a: { image: a, deploy: x, healthcheck: y, command: {}, entrypoint: [ {} ] } }")]
    [InlineData("services: { a: { image: a, ports: [ '::', ':', '1:2:3:4:5', {}, '${', '99999999999:1' ] } }")]
    [InlineData("services: { a: { image: a, volumes: [ ':', '::', {}, { type: bind }, 'C:\\x:C:\\y' ] } }")]
    [InlineData("services: { a: { image: a, extra_hosts: [ 'x', 'y:', '=z' ], links: [ ':', '' ] } }")]
    [InlineData("include: { a: b }\nservices: { a: { image: a, extends: [] } }")]
    [InlineData("networks: !reset null\nservices: !override { a: { image: a } }\nname: []")]
    public void Malformed_input_never_throws(string compose) => Assert.NotNull(ComposeScan.Read(compose).Json);

    [Theory]
    [InlineData("old.env", "postgres:15")]
    [InlineData("[old.env, new.env]", "postgres:17")]
    [InlineData("other.env", "postgres:14")]
    public void The_env_files_of_an_include_replace_its_default_file(string envFiles, string image)
    {
        var scan = ComposeScan.Read(
            ("compose.yaml", $"include:\n  - path: infra/compose.yaml\n    env_file: {envFiles}\n"),
            ("infra/compose.yaml", "services:\n  db:\n    image: postgres:${PG_VERSION:-14}\n"),
            ("infra/.env", "PG_VERSION=16\n"),
            ("old.env", "PG_VERSION=15\n"),
            ("new.env", "PG_VERSION=17\n"),
            ("other.env", "OTHER=1\n")
        );

        Assert.Equal(image, scan.GetService("db").Containers[0].Image);
    }
}
