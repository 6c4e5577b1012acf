using Spof.Model;

namespace Spof.Manifests.Tests.Compose;

public class ComposeServiceTests
{
    [Fact]
    public void The_host_has_the_name_of_its_folder_in_lowercase()
    {
        var scan = ComposeScan.Read(("Harbor/compose.yaml", "services:\n  a: { image: a }\n"));

        Assert.Equal("harbor", Assert.Single(scan.Target.Domains).Name);
    }

    [Theory]
    [InlineData("deploy: { replicas: 3 }", 3, "replicas: 3")]
    [InlineData("scale: 2", 2, "replicas: 2")]
    [InlineData("deploy: { replicas: '${N:-4}' }", 4, "replicas: 4")]
    [InlineData("deploy: { replicas: 0 }", 0, "replicas: 0")]
    [InlineData("restart: always", 1, "api:")]
    public void The_instance_count_is_the_declared_value_or_one(string line, int expected, string evidence)
    {
        var api = ReadApiService(line);

        Assert.Equal(Count.FromExact(expected), api.Instances);
        Assert.Equal(evidence, api.InstancesAt.Text);
    }

    [Theory]
    [InlineData("test: [CMD, curl, -f, 'http://localhost/ready']", "/ready")]
    [InlineData("test: 'curl -f -u a:b http://localhost/ready?token=c || exit 1'", "/ready")]
    [InlineData("test: [CMD-SHELL, 'curl -f http://localhost/ready || true']", null)]
    [InlineData("test: 'curl -f http://localhost/${PAGE}'", null)]
    [InlineData("test: 'curl -f http://localhost/ready', disable: true", null)]
    public void A_health_check_is_read_if_it_is_one_plain_request(string check, string? path) =>
        Assert.Equal(path, ReadApiService($"healthcheck: {{ {check} }}").Containers[0].HealthCheck?.Path);

    [Theory]
    [InlineData("deploy: { replicas: '${N}' }", "variable 'N' has no default")]
    [InlineData("scale: many", "not an integer")]
    [InlineData("deploy: { mode: global }", "every node of the swarm")]
    public void An_unresolved_instance_count_is_unknown_with_a_reason(string line, string reason)
    {
        Assert.True(ReadApiService(line).Instances.IsUnknown);
        Assert.Contains(reason, ReadApiService(line).Instances.Reason);
    }

    [Theory]
    [InlineData(
        "deploy: { resources: { limits: { cpus: '0.50', memory: 50M }, reservations: { cpus: '0.25', memory: 20M } } }",
        0.25,
        0.5,
        20,
        50
    )]
    [InlineData("cpus: 1.5\n    mem_limit: 1g\n    mem_reservation: 512mb", null, 1.5, 512, 1024)]
    public void Resource_reservations_and_limits_are_read(
        string line,
        double? request,
        double limit,
        int memoryRequest,
        int memoryLimit
    )
    {
        const decimal Megabyte = 1024 * 1024;
        var resources = ReadApiService(line).Containers[0].Resources!;

        Assert.Equal(((decimal?)request, (decimal?)limit), (resources.CpuRequest, resources.CpuLimit));
        Assert.Equal((memoryRequest * Megabyte, memoryLimit * Megabyte), (resources.MemoryRequest, resources.MemoryLimit));
    }

    [Theory]
    [InlineData("restart: always", SelfHealingPolicy.OnExit)]
    [InlineData("restart: unless-stopped", SelfHealingPolicy.OnExit)]
    [InlineData("restart: on-failure:3", SelfHealingPolicy.OnExit)]
    [InlineData("restart: 'no'", SelfHealingPolicy.None)]
    [InlineData("hostname: x", SelfHealingPolicy.None)]
    [InlineData("deploy: { restart_policy: { condition: any } }", SelfHealingPolicy.OnExit)]
    [InlineData("deploy: { restart_policy: { condition: none } }", SelfHealingPolicy.None)]
    [InlineData("deploy: { placement: { constraints: [node.role == worker] } }", SelfHealingPolicy.OnExitOrUnhealthy)]
    public void A_standalone_engine_restarts_exited_containers_if_configured_but_never_unhealthy_ones(
        string line,
        SelfHealingPolicy expected
    ) => Assert.Equal(expected, ReadApiService(line).Repair);

    [Theory]
    [InlineData("restart: always", RelocationPolicy.None)]
    [InlineData("deploy: { placement: { constraints: [node.role == worker] } }", RelocationPolicy.Elsewhere)]
    [InlineData(
        "deploy: { placement: { constraints: [node.role == worker] } }\n    volumes: [ 'data:/data' ]",
        RelocationPolicy.None
    )]
    public void Only_Swarm_reschedules_a_container_and_its_volume_does_not_move(string lines, RelocationPolicy expected) =>
        Assert.Equal(expected, ReadApiService(lines).Relocation);

    [Fact]
    public void All_services_of_a_project_run_on_one_host()
    {
        var scan = ComposeScan.Read("services:\n  a: { image: a }\n  b: { image: b, deploy: { replicas: 2 } }\n");

        Assert.All(scan.Target.Workloads, w => Assert.Equal(("shop", UpdateStyle.AllAtOnce), (w.Placement.Host, w.Update)));
        Assert.Equal(
            ("domain:host/shop", FailureDomainKind.Host),
            (Assert.Single(scan.Target.Domains).Id, scan.Target.Domains[0].Kind)
        );
    }

    [Fact]
    public void A_Swarm_service_has_no_known_host()
    {
        var api = ReadApiService("deploy: { replicas: 2, placement: { max_replicas_per_node: 1 } }");

        Assert.Null(api.Placement.Host);
        Assert.Equal(UpdateStyle.Rolling, api.Update);
        Assert.Contains(api.Unknowns, u => u.What == "host");
    }

    [Fact]
    public void A_service_that_others_wait_to_complete_is_a_job()
    {
        var scan = ComposeScan.Read(
            """
            services:
              api:
                image: api
                depends_on:
                  migrate: { condition: service_completed_successfully }
                  db: { condition: service_healthy, restart: true }
                  metrics: { condition: service_started, required: false }
              migrate: { image: migrate, depends_on: [db] }
              db: { image: postgres }
            """
        );

        Assert.Equal(WorkloadRole.Job, scan.GetService("migrate").Role);
        Assert.Equal(WorkloadRole.Service, scan.GetService("db").Role);
        Assert.Equal(
            [("compose:shop/migrate", StartCondition.Completed), ("compose:shop/db", StartCondition.Healthy)],
            scan.GetService("api").DependsOn.Select(d => (d.TargetId, d.Condition))
        );
        Assert.Empty(scan.Model.Gaps);
    }

    [Theory]
    [InlineData("8080:80", 8080, 80)]
    [InlineData("0.0.0.0:8080:80/tcp", 8080, 80)]
    [InlineData("8000-8005:80-85", 8000, 80)]
    [InlineData("[::]:8080:80", 8080, 80)]
    [InlineData("192.168.0.5:8080:80", 8080, 80)]
    [InlineData("${PORT:-8080}:80", 8080, 80)]
    public void A_port_published_on_an_external_address_is_exposed(string port, int hostPort, int containerPort)
    {
        var scan = ComposeScan.Read($"services:\n  api:\n    image: api\n    ports: ['{port}']\n");

        Assert.Equal(
            (hostPort, "compose:shop/api", $"compose:shop/api#:{hostPort}"),
            Assert.Single(scan.Target.Exposures) is var e ? (e.Port!.Value, e.TargetId, e.Id) : default
        );
        Assert.Contains(containerPort, scan.GetService("api").Containers[0].Ports);
    }

    [Theory]
    [InlineData("127.0.0.1:8080:80")]
    [InlineData("[::1]:8080:80")]
    [InlineData("127.0.0.1::80")]
    [InlineData("localhost:8080:80")]
    public void A_port_published_on_loopback_is_not_exposed(string port)
    {
        var scan = ComposeScan.Read($"services:\n  api:\n    image: api\n    ports: ['{port}']\n    expose: [9000]\n");

        Assert.Empty(scan.Target.Exposures);
        Assert.Equal([80, 9000], scan.GetService("api").Containers[0].Ports);
    }

    [Fact]
    public void Long_syntax_ports_and_random_ports_are_exposed()
    {
        var scan = ComposeScan.Read(
            """
            services:
              api:
                image: api
                ports:
                  - { target: 80, published: "8080", protocol: tcp }
                  - { target: 81, published: "8081", host_ip: 127.0.0.1 }
                  - "82"
                  - 22:22
            """
        );

        Assert.Equal(
            [("compose:shop/api#:8080", 8080), ("compose:shop/api#random:82", null), ("compose:shop/api#:22", (int?)22)],
            scan.Target.Exposures.Select(e => (e.Id, e.Port))
        );
    }

    [Fact]
    public void A_variable_for_the_address_leaves_the_exposure_unknown()
    {
        var scan = ComposeScan.Read("services:\n  api:\n    image: api\n    ports: ['${BIND}:8080:80', '${PORT}:81']\n");

        Assert.Equal("compose:shop/api#random:81", Assert.Single(scan.Target.Exposures).Id);
        Assert.Contains("host address", Assert.Single(scan.Target.Unknowns).Reason);
    }

    [Fact]
    public void A_service_is_reachable_by_all_its_names()
    {
        var scan = ComposeScan.Read(
            """
            services:
              db:
                image: postgres
                container_name: shop-db
                hostname: ecommerce-db
                networks:
                  default: { aliases: [database, "store.local"] }
                  other:
              api: { image: api, links: ["db:legacy-db", "db"], networks: [other], extra_hosts: ["erp.local:10.1.2.3", "me:host-gateway"] }
              one: { image: x, networks: { default: { aliases: [pool] } } }
              two: { image: x, networks: { default: { aliases: [pool] } } }
            """
        );

        var db = Assert.Single(scan.Target.Names, n => n.Id == "compose:shop/db");
        Assert.Equal(("db", "shop"), (db.Name, db.Scope));
        Assert.Equal(["database", "ecommerce-db", "legacy-db", "shop-db", "store.local"], db.OtherNames);
        Assert.Equal(
            ["compose:shop/one", "compose:shop/two"],
            Assert.Single(scan.Target.Names, n => n.Name == "pool").WorkloadIds
        );
        Assert.Equal("10.1.2.3", Assert.Single(scan.Target.Names, n => n.Name == "erp.local").ExternalAddress!.Host);
        Assert.DoesNotContain(scan.Target.Names, n => n.Name == "me");
        Assert.Equal("compose:shop/db", Assert.Single(scan.GetService("api").DependsOn).TargetId);
    }

    [Fact]
    public void A_container_that_shares_the_network_of_another_has_no_host_name_and_requires_it()
    {
        var scan = ComposeScan.Read(
            """
            services:
              api: { image: api }
              api-dapr: { image: daprio/daprd, network_mode: "service:api" }
              agent: { image: agent, network_mode: host }
            """
        );

        Assert.Equal(["api"], scan.Target.Names.Select(n => n.Name));
        Assert.Equal("compose:shop/api", Assert.Single(scan.GetService("api-dapr").DependsOn).TargetId);
        Assert.Contains(scan.GetService("agent").Unknowns, u => u.What == "published ports");
    }

    [Fact]
    public void A_colon_inside_an_unknown_variable_does_not_split_a_volume()
    {
        var scan = ComposeScan.Read("services: { db: { image: postgres, volumes: ['${DATA:?required}/pg:/data'] } }");

        Assert.Equal("/data", Assert.Single(scan.GetService("db").Volumes).MountPath);
    }

    [Theory]
    [InlineData("{ name: redisHost, envRef: CACHE }", "from-variable")]
    [InlineData("{ name: redisHost, secretKeyRef: { name: 'cache:host' } }", "from-file")]
    [InlineData("{ name: ConnectionStrings__cache, value: 'inline:6379' }", "inline")]
    [InlineData("{ name: redisHost, secretKeyRef: { name: missing } }", "")]
    public void A_Dapr_component_reads_its_address_from_a_variable_or_a_mounted_secret_file(string setting, string host)
    {
        const string Compose = """
            services:
              api: { image: api }
              api-dapr:
                image: daprio/daprd
                command: [./daprd, --app-id, api, --resources-path, /components]
                network_mode: service:api
                environment: { CACHE: 'from-variable:6379' }
                volumes: [./components:/components]
            """;
        var component = $$"""
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: { name: state }
            spec: { type: state.redis, metadata: [{{setting}}] }
            """;

        var scan = ComposeScan.Read(
            ("compose.yaml", Compose),
            ("components/state.yaml", component),
            ("components/secrets.json", """{ "cache": { "host": "from-file:6379" } }""")
        );

        var address = Assert.Single(scan.GetService("api").Dapr!.Components).Address!;
        Assert.Equal(host, string.Concat(address.Endpoints.Select(endpoint => endpoint.Host)));
    }

    [Fact]
    public void Volumes_are_classified_by_storage_location()
    {
        var scan = ComposeScan.Read(
            (
                "compose.yaml",
                """
                services:
                  db:
                    image: postgres
                    volumes:
                      - data:/var/lib/postgresql/data
                      - /srv/backup:/backup
                      - ./init:/docker-entrypoint-initdb.d
                      - ./pgdata:/pgdata
                      - /cache
                      - shared:/shared
                      - { type: bind, source: ./app.json, target: /app.json }
                      - { type: tmpfs, target: /run/lock }
                      - ${APPDATA:-./appdata}/keys:/keys:ro
                      - D:\logs:/logs
                      - /var/run/docker.sock:/var/run/docker.sock
                    tmpfs: /tmp:size=64m
                    configs: [{ source: settings, target: /etc/settings }]
                    secrets: [password]
                volumes:
                  data:
                  shared: { driver: local, driver_opts: { type: nfs, device: ":/export" } }
                configs: { settings: { content: "a=b" } }
                secrets: { password: { file: ./password.txt } }
                """
            ),
            ("init/schema.sql", "create table t();")
        );

        Assert.Equal(
            [
                ("data", VolumeKind.Host),
                ("/srv/backup", VolumeKind.Host),
                ("./init", VolumeKind.Configuration),
                ("./pgdata", VolumeKind.Host),
                ("/cache", VolumeKind.Ephemeral),
                ("shared", VolumeKind.Claim),
                ("./app.json", VolumeKind.Configuration),
                ("/run/lock", VolumeKind.Ephemeral),
                ("./appdata/keys", VolumeKind.Configuration),
                (@"D:\logs", VolumeKind.Host),
                ("/var/run/docker.sock", VolumeKind.Configuration),
                ("/tmp", VolumeKind.Ephemeral),
                ("settings", VolumeKind.Configuration),
                ("password", VolumeKind.Configuration),
            ],
            scan.GetService("db").Volumes.Select(v => (v.Name, v.Kind))
        );
    }

    [Fact]
    public void A_build_is_linked_to_its_Dockerfile()
    {
        var scan = ComposeScan.Read(
            (
                "deploy/compose.yaml",
                """
                services:
                  api:
                    build: { context: .., dockerfile: src/Api/Dockerfile, args: { CONFIG: Release } }
                  worker:
                    build: { context: .., dockerfile: src/Api/Dockerfile, target: worker }
                    command: ["--once"]
                  debug:
                    build: { context: .., dockerfile: src/Api/Dockerfile }
                    entrypoint: tail -f /dev/null
                  inline:
                    build:
                      dockerfile_inline: |
                        FROM mcr.microsoft.com/dotnet/aspnet:8.0
                        ENTRYPOINT ["dotnet", "Inline.dll"]
                """
            ),
            (
                "src/Api/Dockerfile",
                """
                FROM mcr.microsoft.com/dotnet/aspnet:8.0 AS worker
                ENTRYPOINT ["dotnet", "Worker.dll"]
                FROM mcr.microsoft.com/dotnet/aspnet:8.0
                ENV ASPNETCORE_ENVIRONMENT=Production
                EXPOSE 8080
                HEALTHCHECK CMD curl localhost
                COPY src/Api/Api.csproj /src/
                RUN dotnet publish /src/Api.csproj
                ENTRYPOINT ["dotnet", "Api.dll"]
                """
            )
        );

        var api = scan.GetService("api").Containers[0];
        Assert.Equal(("", "src/Api/Dockerfile", "Api"), (api.Build!.Context, api.Build.Dockerfile, api.Build.EntryAssembly));
        Assert.Equal(["src/Api/Api.csproj"], api.Build.ProjectFiles);
        Assert.Equal("src/Api/Dockerfile:9", api.Build.EntryAt!.At.ToString());
        Assert.Equal("deploy/compose.yaml:3", api.Build.At.At.ToString());
        Assert.Equal([8080], api.Ports);
        Assert.Equal("Production", Assert.Single(api.Environment).NonSecretValue);

        var worker = scan.GetService("worker").Containers[0];
        Assert.Equal("Worker", worker.Build!.EntryAssembly);
        Assert.Equal(["dotnet", "Worker.dll", "--once"], worker.Arguments);
        Assert.Null(scan.GetService("debug").Containers[0].Build!.EntryAssembly);
        var inline = scan.GetService("inline").Containers[0].Build!;
        Assert.Equal(("deploy/compose.yaml", "Inline", 14), (inline.Dockerfile, inline.EntryAssembly, inline.EntryAt!.At.Line));
        Assert.Empty(scan.Model.Gaps);
    }

    [Theory]
    [InlineData("https://github.com/shop/api.git#main", "not part of this repository")]
    [InlineData("../../elsewhere", "outside the scanned folder")]
    [InlineData("${WHERE}", "variable 'WHERE'")]
    public void A_build_with_an_external_context_is_unknown(string context, string reason)
    {
        var api = ComposeScan.Read($"services:\n  api:\n    build: {context}\n").GetService("api");

        Assert.Null(api.Containers[0].Build);
        Assert.Contains(reason, Assert.Single(api.Unknowns).Reason);
    }

    [Fact]
    public void An_image_is_unknown_only_if_its_name_is_unresolved()
    {
        var scan = ComposeScan.Read(
            "services:\n  a: { image: '${REPO}/web:${TAG}' }\n  b: { image: '${IMAGE}' }\n  c: { image: '${IMAGE}', build: . }\n"
        );

        Assert.Equal("${REPO}/web:${TAG}", scan.GetService("a").Containers[0].Image);
        Assert.Empty(scan.GetService("a").Unknowns);
        Assert.Equal("image", Assert.Single(scan.GetService("b").Unknowns).What);
        Assert.Empty(scan.GetService("c").Unknowns);
    }

    private static WorkloadDeclaration ReadApiService(string line) =>
        ComposeScan.Read($"services:\n  api:\n    image: api\n    {line}\n").GetService("api");

    [Fact]
    public void Configuration_in_the_command_is_a_setting()
    {
        var scan = ComposeScan.Read(
            "services:\n  orders:\n    image: orders\n    command: --Services:Inventory=http://inventory --Other:Host=${NOT_SET}x\n"
        );

        Assert.Equal("inventory", Assert.Single(scan.GetSetting("orders", "Services:Inventory").Endpoints).Host);
    }
}
