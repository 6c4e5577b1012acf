using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Samples;

/// <summary>
/// A folder with a marker in every location where people put secrets. <c>hunterNN</c> is a password and <c>joeNN</c> is an
/// account, both recognizable only by location. <c>Winter2026!NN</c> is a password in a location that does not suggest a secret.
/// <c>Zq7HiddenNNKp4Wm9Xt2Rb</c> is a token that is recognizable by its format.
/// </summary>
internal sealed partial class SecretTree : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("spof-secrets-");

    private static string ToBase64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    private static readonly (string Path, string Text)[] Files =
    [
        (
            "Web/Web.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup>
                <PackageReference Include="Npgsql" Version="9.0.0" />
                <PackageReference Include="StackExchange.Redis" Version="2.8.0" />
                <PackageReference Include="RabbitMQ.Client" Version="7.0.0" />
              </ItemGroup>
            </Project>
            """
        ),
        (
            "Web/Program.cs",
            """
            using System.Net;
            using System.Net.Http.Headers;
            using Npgsql;
            using RabbitMQ.Client;
            using StackExchange.Redis;

            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient("bot", c => c.BaseAddress = new Uri("https://api.telegram.org/bot123456:hunter01/"));
            builder.Services.AddHttpClient("chat", c => { c.BaseAddress = new Uri("https://hooks.slack.com/services/T000/B000/hunter02"); });
            builder.Services.AddHttpClient("auth", c => c.DefaultRequestHeaders.Add("Authorization", "Basic hunter03"));
            builder.Services.AddSingleton(_ => new NpgsqlConnection("Host=db01.acme.io;Username=joe04;Password=hunter04;Database=orders"));
            builder.Services.AddSingleton(_ => ConnectionMultiplexer.Connect("cache.acme.io:6379,user=joe05,password=hunter05"));
            builder.Services.AddSingleton(_ => new ConnectionFactory { HostName = "mq.acme.io", UserName = "joe06", Password = "hunter06" });
            builder.Services.AddHttpClient<Caller>();
            var app = builder.Build();
            app.MapGet("/", (Caller caller) => caller.CallAsync());
            app.Run();

            public sealed class Caller(HttpClient http)
            {
                public async Task CallAsync()
                {
                    await http.PostAsync("https://discord.com/api/webhooks/123/hunter07", null);
                    await http.GetAsync("https://joe08:hunter08@api.acme.io/v1/orders");
                    await http.GetAsync("https://api.stripe.com/v1/charges?code=hunter09");
                    await http.GetAsync("https://api.stripe.com/v1/Zq7Hidden10Kp4Wm9Xt2Rb/charges");
                    await new HttpClient(new HttpClientHandler { Credentials = new NetworkCredential("joe11", "hunter11") }).GetAsync("https://api.stripe.com/v1");
                    using var message = new HttpRequestMessage(HttpMethod.Get, "https://api.twilio.com/x") { Headers = { Authorization = new AuthenticationHeaderValue("Bearer", "hunter12") } };
                    await http.SendAsync(message);
                    http.DefaultRequestHeaders.Add("X-Api-Key", "hunter13"); await http.GetAsync("https://api.sendgrid.com/v3");
                    using var connection = new NpgsqlConnection("Server=db02.acme.io;User ID=joe14;Pwd=hunter14"); await connection.OpenAsync();
                }
            }
            """
        ),
        (
            "Web/appsettings.json",
            $$"""
            {
              "ConnectionStrings": {
                "Sql": "Data Source=sql.acme.io;User ID=joe15;Password=hunter15;Initial Catalog=o",
                "Mongo": "mongodb://joe16:hunter16@mongo.acme.io/orders?authSource=admin",
                "Blob": "DefaultEndpointsProtocol=https;AccountName=acct;AccountKey=hunter17;EndpointSuffix=core.windows.net",
                "Bus": "Endpoint=sb://acme.servicebus.windows.net/;SharedAccessKeyName=Root;SharedAccessKey=hunter18",
                "Ora": "Data Source=joe19/hunter19@ora.acme.io:1521/orcl"
              },
              "Hook": "https://hooks.slack.com/services/T1/B1/hunter20",
              "Bot": { "Url": "https://api.telegram.org/bot123456:hunter21/sendMessage", "Token": "hunter22", "UserName": "joe22" },
              "Jwt": { "Key": "hunter23", "Sample": "eyJhbGciOiJIUzI1NiJ9.Zq7Hidden24Kp4Wm9Xt2Rb.sig" },
              "ReverseProxy": {
                "Routes": { "r": { "ClusterId": "c", "Match": { "Path": "/in/Zq7Hidden25Kp4Wm9Xt2Rb/{**rest}" } } },
                "Clusters": { "c": { "Destinations": { "d": { "Address": "http://joe26:hunter26@api:8080/Zq7Hidden27Kp4Wm9Xt2Rb" } } } }
              }
            }
            """
        ),
        (
            "Web/Dockerfile",
            """
            FROM joe28:hunter28@registry.acme.io/aspnet:10.0
            ARG TOKEN=hunter29
            ENV DB_PASSWORD=hunter30 DB_URL=postgres://joe30:hunter30@pg.acme.io/o
            LABEL secret=hunter31
            RUN curl -H "Authorization: Bearer hunter32" https://api.acme.io
            HEALTHCHECK CMD curl -u joe33:hunter33 http://localhost/
            ENTRYPOINT ["dotnet", "Web.dll", "--api-key", "hunter34", "--user=joe34"]
            """
        ),
        (
            ".env",
            "REDIS_PASSWORD=hunter35\nPG=Host=pg2.acme.io;Username=joe35;Password=hunter35\nHOOK=https://discord.com/api/webhooks/5/hunter36\n"
        ),
        (
            "docker-compose.yml",
            """
            name: shop
            services:
              web:
                build: { context: ./Web, args: { TOKEN: hunter37 } }
                ports: [ "8080:8080" ]
                env_file: [ .env ]
                environment:
                  ConnectionStrings__Sql: "Server=sql2.acme.io;User Id=joe38;Password=hunter38"
                  ConnectionStrings__Redis: "redis:6379,password=hunter39"
                  CALLBACK: "https://joe40:hunter40@cb.acme.io/x?sig=hunter41"
                  PROXY: "${PG}"
                  SEQ_APIKEY: hunter42
                labels: { "traefik.basicauth": "joe43:hunter43", "com.acme.token": "hunter44" }
                depends_on: [ redis, edge ]
              redis:
                image: joe45:hunter45@registry.acme.io/redis:7
                command: redis-server --requirepass hunter46
                healthcheck: { test: [ "CMD", "redis-cli", "-a", "hunter47", "ping" ] }
              mysql:
                image: mysql:8
                command: [ "mysqld", "-phunter48", "--init=CREATE USER joe48 IDENTIFIED BY 'x'" ]
                environment: [ "MYSQL_ROOT_PASSWORD=hunter49", "MYSQL_USER=joe49" ]
              edge:
                image: nginx
                ports: [ "80:80" ]
                volumes: [ "./edge.conf:/etc/nginx/conf.d/default.conf" ]
              lb:
                image: haproxy
                ports: [ "81:81" ]
                volumes: [ "./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg" ]
              caddy:
                image: caddy
                ports: [ "82:82" ]
                volumes: [ "./Caddyfile:/etc/caddy/Caddyfile" ]
              envoy:
                image: envoyproxy/envoy
                ports: [ "83:83" ]
                volumes: [ "./envoy.yaml:/etc/envoy/envoy.yaml" ]
              remote: { build: "https://joe50:hunter50@git.acme.io/x.git" }
              file: { image: a, env_file: "https://joe51:hunter51@git.acme.io/x.env" }
            """
        ),
        (
            "edge.conf",
            """
            server {
              listen 80;
              location / { proxy_pass http://joe52:hunter52@web:8080; }
              location /in/Zq7Hidden53Kp4Wm9Xt2Rb { proxy_pass http://web:8080/Zq7Hidden54Kp4Wm9Xt2Rb; proxy_set_header Authorization "Basic hunter55"; }
              location /x?token=hunter56 { proxy_pass http://web:8080; }
            }
            """
        ),
        (
            "haproxy.cfg",
            """
            userlist people
              user joe57 insecure-password hunter57
            frontend web
              bind *:81
              acl in path_beg /in/Zq7Hidden58Kp4Wm9Xt2Rb
              use_backend app if in
              default_backend app
            backend app
              http-request set-header Authorization "Basic hunter59"
              server one web:8080 check
            """
        ),
        (
            "Caddyfile",
            ":82 {\n  basic_auth { joe60 hunter60 }\n  reverse_proxy /in/Zq7Hidden61Kp4Wm9Xt2Rb http://joe62:hunter62@web:8080\n}\n"
        ),
        (
            "envoy.yaml",
            """
            static_resources:
              listeners:
                - address: { socket_address: { address: 0.0.0.0, port_value: 83 } }
                  filter_chains:
                    - filters:
                        - typed_config:
                            route_config: { virtual_hosts: [ { domains: [ "*" ], routes: [ { match: { prefix: "/in/Zq7Hidden63Kp4Wm9Xt2Rb" }, route: { cluster: web } } ] } ] }
              clusters:
                - name: web
                  load_assignment: { endpoints: [ { lb_endpoints: [ { endpoint: { address: { socket_address: { address: web, port_value: 8080 } } } } ] } ] }
            """
        ),
        (
            "k8s/web.yaml",
            $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web, annotations: { token: hunter64, note: "user=joe64;password=hunter64" } }
            spec:
              replicas: 1
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web }, annotations: { "vault/token": hunter65 } }
                spec:
                  containers:
                    - name: web
                      image: joe66:hunter66@registry.acme.io/web:1
                      command: [ "sh", "-c", "curl -u joe67:hunter67 http://a; dotnet Web.dll --password hunter67 --user joe67" ]
                      args: [ "--token", "hunter68", "--url=https://joe68:hunter68@x.acme.io/bot123456:hunter69/y?z=hunter69" ]
                      readinessProbe: { httpGet: { path: "/health?token=hunter70", port: 80 } }
                      livenessProbe: { httpGet: { path: "/Zq7Hidden71Kp4Wm9Xt2Rb", port: 80, httpHeaders: [ { name: Authorization, value: "Bearer hunter71" } ] } }
                      env:
                        - { name: PGPASSWORD, value: hunter72 }
                        - { name: DB_USER, value: joe72 }
                        - { name: ConnectionStrings__Sql, value: "Server=db;Uid=joe73;Pwd=hunter73" }
                        - { name: HOOK_URL, value: "https://hooks.slack.com/services/T/B/hunter74" }
                        - { name: API_URL, value: "https://api.telegram.org/bot123456:hunter75/send" }
                        - { name: Mongo, valueFrom: { secretKeyRef: { name: keys, key: mongo } } }
                      envFrom: [ { configMapRef: { name: settings } }, { secretRef: { name: keys } } ]
                      volumeMounts: [ { name: proxy, mountPath: /etc/nginx/conf.d } ]
                  volumes: [ { name: proxy, configMap: { name: proxy } } ]
            ---
            apiVersion: v1
            kind: Secret
            metadata: { name: keys }
            data: { mongo: {{ToBase64("mongodb://joe76:hunter76@mongo.acme.io/x")}}, plain: {{ToBase64("hunter77")}} }
            stringData: { url: "https://joe78:hunter78@s.acme.io/", other: hunter79 }
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: settings }
            data: { KAFKA: "kafka:9092", SASL: "username=joe80 password=hunter80", JAAS: "org.Plain required username=\"joe81\" password=\"hunter81\";" }
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: proxy }
            data:
              default.conf: |
                server { listen 80; location /in/Zq7Hidden82Kp4Wm9Xt2Rb { proxy_pass http://joe82:hunter82@db:80/; } }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: web }
            spec: { type: LoadBalancer, selector: { app: web }, ports: [ { port: 80 } ] }
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: db }
            spec:
              selector: { matchLabels: { app: db } }
              template: { metadata: { labels: { app: db } }, spec: { containers: [ { name: db, image: "postgres:17", env: [ { name: POSTGRES_PASSWORD, value: hunter83 } ] } ] } }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: db }
            spec: { selector: { app: db }, ports: [ { port: 5432 } ] }
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: { name: web, annotations: { "nginx.ingress.kubernetes.io/auth-secret": hunter84 } }
            spec:
              rules:
                - http:
                    paths:
                      - { path: "/x?token=hunter85", backend: { service: { name: web, port: { number: 80 } } } }
                      - { path: "/x?token=hunter86", backend: { service: { name: db, port: { number: 80 } } } }
                      - { path: "/bot123456:hunter87/in", backend: { service: { name: web, port: { number: 80 } } } }
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: { name: web }
            spec:
              parentRefs: [ { name: gw } ]
              rules:
                - { matches: [ { path: { value: "/in/Zq7Hidden88Kp4Wm9Xt2Rb" } }, { path: { value: "/in/Zq7Hidden89Kp4Wm9Xt2Rb" } } ], backendRefs: [ { name: web, port: 80 } ] }
            """
        ),
        // Locations without an adjacent key: comments, positional arguments, concatenated strings, and paths.
        (
            "Api/Api.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <!-- the key is Winter2026!a1 -->
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><DeployKey>Winter2026!a2</DeployKey></PropertyGroup>
              <PropertyGroup Condition="'$([System.Text.Encoding]::UTF8.GetString('Winter2026!a3'))' == 'Winter2026!a4'"><TargetFramework>net9.0</TargetFramework></PropertyGroup>
              <ItemGroup>
                <PackageReference Include="Npgsql" Version="9.0.0" /><PackageReference Include="StackExchange.Redis" Version="2.8.0" />
                <PackageReference Include="Microsoft.Azure.Cosmos" Version="3.46.0" /><PackageReference Include="AWSSDK.SQS" Version="4.0.0" />
                <PackageReference Include="MassTransit.RabbitMQ" Version="8.3.0" /><PackageReference Include="Azure.Messaging.ServiceBus" Version="7.18.0" />
                <PackageReference Include="RestSharp" Version="112.0.0" /><PackageReference Include="NATS.Client" Version="1.1.0" />
                <Compile Include="@(Others->'Winter2026!a5')" />
              </ItemGroup>
            </Project>
            """
        ),
        (
            "Api/Program.cs",
            """"
            using Amazon; using Amazon.SQS; using Azure; using Azure.Messaging.ServiceBus; using MassTransit; using Microsoft.Azure.Cosmos; using Npgsql; using RestSharp; using StackExchange.Redis;

            // Winter2026!b1
            var builder = WebApplication.CreateBuilder(args);
            var pg = new NpgsqlConnection("Host=pg1.acme.io;Database=x"); // password is Winter2026!b2
            var redis = ConnectionMultiplexer.Connect("redis1.acme.io:6379"); /* was: Winter2026!b3 */ var more = 1;
            var cosmos = new CosmosClient("https://shop.documents.azure.com:443/", "Winter2026!b4");
            var sqs = new AmazonSQSClient("shopuser", "Winter2026!b5", RegionEndpoint.EUWest1);
            var bus = new ServiceBusClient("bus1.servicebus.windows.net", new AzureNamedKeyCredential("root", "Winter2026!b6"));
            var rest = new RestClient("https://rest1.acme.io/api/Winter2026!b7/orders", configureDefaultHeaders: h => h.Add("X-Pw", "Winter2026!b8"));
            var parts = new NpgsqlConnection("Host=pg2.acme.io;Pass" + "word=" + "Winter2026!b9");
            var format = new NpgsqlConnection(string.Format("Host=pg3.acme.io;Username={0};{1}", "boss", "Winter2026!ba"));
            var inner = new NpgsqlConnection($"Host=pg4.acme.io;Password={"Winter2026!bb"}");
            var raw = new NpgsqlConnection("""Host=pg5.acme.io;Passwort=Winter2026!bc""");
            var verbatim = new NpgsqlConnection(@"Host=pg6.acme.io;SearchPath=""Winter2026!bd""");
            var lines = new NpgsqlConnection("""
                Host=pg7.acme.io;
                Kennwort=Winter2026!be
                """);
            builder.Services.AddMassTransit(x => x.UsingRabbitMq((c, cfg) => cfg.Host("mq1.acme.io", "/", h => { h.Username("shopuser"); h.Password("Winter2026!bf"); })));
            builder.Services.AddHttpClient("pay", c => { c.BaseAddress = new Uri("https://pay1.acme.io/hook/Winter2026!c1"); });
            builder.Services.AddHttpClient<Pay>(c => c.BaseAddress = new Uri("https://pay2.acme.io")).ConfigureHttpClient(c => c.DefaultRequestHeaders.Add("X-Pw", "Winter2026!c2"));
            var partner = new Partner("https://pay3.acme.io", "shop", "Winter2026!c3");
            builder.Services.AddSingleton(new Partner(
                "https://pay4.acme.io",
                "shop", "Winter2026!c4"));
            var app = builder.Build();
            app.MapGet("/", (Pay p) => p.Go());
            app.MapGet("/in/Winter2026!c5", (Pay p) => p.Go());
            app.Run();

            public class Pay(HttpClient http)
            {
                public async Task Go()
                {
                    await http.GetStringAsync("/v1/x?key=Winter2026!d1");
                    await http.GetStringAsync("https://pay5.acme.io/v1/x#access_token=Winter2026!d2");
                    await http.GetStringAsync("https://pay6.acme.io/v1/" + "Winter2026!d3" + "/x");
                    await http.GetStringAsync($"https://pay7.acme.io/v1/Winter2026!d4/{Guid.NewGuid()}/Winter2026!d5");
                    await http.PostAsync("https://prod-12.westeurope.logic.azure.com/workflows/Winter2026!d6/triggers/manual/paths/invoke?sig=Winter2026!d7", new StringContent("Winter2026!d8"));
                    await http.SendAsync(new HttpRequestMessage(HttpMethod.Get, "https://pay8.acme.io/v1") { Headers = { { "X-Pw", "Winter2026!d9" } } });
                    await new HttpClient { BaseAddress = new Uri("https://boss:Winter2026!da@pay9.acme.io"), DefaultRequestHeaders = { { "X-Pw", "Winter2026!db" } } }.GetAsync("/");
                    await http.GetAsync("https://pay10.acme.io/v1"); Login("boss", "Winter2026!dc"); const string Word = "Winter2026!dd";
                }

                private static void Login(string name, string word) { }
            }

            public class Partner(string url, string user, string pw)
            {
                private readonly HttpClient http = new() { BaseAddress = new Uri(url) };

                public Task<string> Go() => http.GetStringAsync("/" + user + pw);
            }

            public static class Sessions
            {
                public static readonly Dictionary<string, string> Carts = new() { ["a"] = "Winter2026!de" }; // Winter2026!df

                public static void Add(string key, string value) => Carts[key] = value;
            }
            """"
        ),
        (
            "Api/appsettings.json",
            """
            {
              // Winter2026!e1
              "Db": { "Host": "pg8.acme.io", "Account": "boss", "Word": "Winter2026!e2" },
              "Smtp": [ "mail1.acme.io", "boss", "Winter2026!e3" ],
              "Pem": "-----BEGIN PRIVATE KEY-----\nWinter2026!e4\n-----END PRIVATE KEY-----",
              "Partner": { "Url": "https://pay11.acme.io/hook/Winter2026!e5", "Header": "X-Pw: Winter2026!e6" },
              "Backup": "ftp://boss:Winter2026!e7@ftp1.acme.io/Winter2026!e8"
            }
            """
        ),
        (
            "Api/Dockerfile",
            """
            # Winter2026!f1
            FROM mcr.microsoft.com/dotnet/aspnet:10.0
            RUN echo "Winter2026!f2" | docker login -u boss --password-stdin
            RUN <<EOF
            curl https://api.acme.io/hook/Winter2026!f3
            EOF
            HEALTHCHECK CMD wget --header "X-Pw: Winter2026!f4" http://localhost/
            ENTRYPOINT ["dotnet", "Api.dll", "Winter2026!f5"]
            """
        ),
        (
            "stack/compose.yml",
            """
            # Winter2026!g1
            services:
              api:
                build: ../Api
                ports: [ "90:80" ]
                command: "mysqladmin ping -uroot -pWinter2026!g2" # Winter2026!g3
                environment: { DB: "postgres://boss:Winter2026!g4@db/x", HOOK: "https://pay12.acme.io/hook/Winter2026!g5", NOTE: "Winter2026!g6" }
                healthcheck: { test: "curl -H 'X-Pw: Winter2026!g7' http://localhost || exit 1" }
              db:
                image: "postgres:16"
                command: |
                  postgres
                  -p Winter2026!g8
                entrypoint: [ "sh", "-c", "echo Winter2026!g9 > /run/x; exec postgres" ]
              proxy: { image: nginx, ports: [ "91:80" ], volumes: [ "./x.conf:/etc/nginx/nginx.conf" ] }
              gate: { image: haproxy, ports: [ "92:80" ], volumes: [ "./h.cfg:/usr/local/etc/haproxy/haproxy.cfg" ] }
            """
        ),
        (
            "stack/x.conf",
            """
            # Winter2026!h1
            events {}
            http {
              map $http_x_pw $ok { default 0; "Winter2026!h2" 1; }
              server {
                listen 80;
                location /hook/Winter2026!h3/ { proxy_pass http://api:80/in/Winter2026!h4; }
                location ~ ^/in/(Winter2026!h5|b)/x$ { proxy_pass http://api:80; }
              }
            }
            """
        ),
        (
            "stack/h.cfg",
            """
            frontend web # Winter2026!i1
              bind *:80
              acl in path_beg /hook/Winter2026!i2
              acl ok hdr(x-pw) -m str Winter2026!i3
              use_backend app if in ok
              default_backend app
            backend app
              option httpchk GET /health/Winter2026!i4
              server one api:80 check
            """
        ),
        ("k8s/broken.yaml", "apiVersion: v1\nkind: Secret\ndata: { password: hunter90\n  [\n"),
        (
            "Broken/Web.csproj",
            "<Project Sdk=\"Microsoft.NET.Sdk.Web\"><PropertyGroup><Password>hunter91</Pass></PropertyGroup></Project>"
        ),
    ];

    public SecretTree()
    {
        foreach (var (path, text) in Files)
        {
            var full = Path.Combine(Root, path);
            Directory.CreateDirectory(Path.GetDirectoryName(full)!);
            File.WriteAllText(full, text);
        }
    }

    public string Root => _folder.FullName;

    /// <summary>Every marker that a file holds, and the markers in Base64 as the file holds them.</summary>
    public static IReadOnlyList<string> Markers { get; } =
    [
        .. Files
            .SelectMany(f => GetMarkerRegex().Matches(f.Text))
            .Select(m => m.Value)
            .Append("joe76")
            .Append("hunter76")
            .Append("hunter77")
            .Append(ToBase64("hunter77"))
            .Append(ToBase64("mongodb://joe76:hunter76@mongo.acme.io/x"))
            .Distinct(StringComparer.Ordinal),
    ];

    public void Dispose() => _folder.Delete(recursive: true);

    [GeneratedRegex(@"(hunter|joe|Zq7Hidden)\d\d|Winter2026!\w\w")]
    private static partial Regex GetMarkerRegex();
}
