extern alias analyzers;
using analyzers::Spof.Libraries;

using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests that calls that do not bind are matched by name only if imports, packages and arguments agree.</summary>
public sealed class NameMatchTests
{
    private const string Start = "var builder = WebApplication.CreateBuilder(args);\n";

    private static Repository CreateWebRepository(string program, params string[] packages) =>
        new Repository()
            .AddFile(
                "Shop.csproj",
                $"""
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup>{string.Concat(
                    packages.Select(p => $"<PackageReference Include=\"{p}\" Version=\"1.0.0\" />")
                )}</ItemGroup>
                </Project>
                """
            )
            .AddFile("Program.cs", program);

    private static string FormatDependency(CodeDependency dependency) =>
        $"{Server.FindByName(dependency.Technology)} {dependency.Name} {dependency.Address.Key ?? string.Join(',', dependency.Address.Endpoints)} {dependency.Evidence[0].Basis}";

    private static (int Candidates, int Bound, int MatchedByName) GetCallCounts(CodeModel model) =>
        (model.Projects[0].Load.Candidates, model.Projects[0].Load.Bound, model.Projects[0].Load.MatchedByName);

    private static async Task<CodeModel> Read(string program, params string[] packages)
    {
        using var repository = CreateWebRepository(program, packages);
        return await repository.ReadAsync();
    }

    [Theory]
    [InlineData(
        "builder.AddRabbitMQClient(\"bus\");",
        "Aspire.RabbitMQ.Client.Next",
        "RabbitMq bus ConnectionStrings:bus Guessed"
    )]
    [InlineData("builder.Services.AddAWSService<IAmazonSQS>();", "AWSSDK.SQS.Next", "Sqs Sqs AWS:ServiceURL Guessed")]
    [InlineData(
        "builder.AddMongoDBClient(\"catalog\");",
        "Aspire.MongoDB.Driver",
        "MongoDb catalog ConnectionStrings:catalog Guessed"
    )]
    [InlineData(
        "builder.AddKafkaProducer<string, string>(\"events\");",
        "Aspire.Confluent.Kafka",
        "Kafka events ConnectionStrings:events Guessed"
    )]
    [InlineData(
        "builder.Services.AddDbContext<Db>(o => o.UseMongoDB(builder.Configuration[\"Mongo:Url\"], \"shop\"));",
        "MongoDB.EntityFrameworkCore",
        "MongoDb Db Mongo:Url Guessed"
    )]
    [InlineData(
        "builder.Services.AddAzureClients(c => c.AddBlobServiceClient(builder.Configuration.GetSection(\"Files\")));",
        "Microsoft.Extensions.Azure.Storage",
        "AzureStorage Files Files Guessed"
    )]
    [InlineData("builder.AddMySqlDataSource(\"db\");", "Acme.MySql", "MySql db ConnectionStrings:db Guessed")]
    [InlineData("builder.AddKeyedNpgsqlDataSource(\"db\");", "Acme.Npgsql", "PostgreSql db ConnectionStrings:db Guessed")]
    [InlineData(
        "builder.Services.AddDbContext<Db>(o => o.UseMySQL(builder.Configuration.GetConnectionString(\"Shop\")));",
        "Acme.MySql",
        "MySql Db ConnectionStrings:Shop Guessed"
    )]
    [InlineData(
        "builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration[\"Redis:Host\"]);",
        "Acme.Redis",
        "Redis Redis Redis:Host Guessed"
    )]
    [InlineData(
        "builder.Services.AddSignalR().AddStackExchangeRedis(\"redis:6379\");",
        "Acme.Redis",
        "Redis Redis redis:6379 Guessed"
    )]
    [InlineData(
        "builder.Services.AddSignalR().AddRedis(\"redis:6379\");",
        "Microsoft.AspNetCore.SignalR.Redis",
        "Redis Redis redis:6379 Guessed"
    )]
    [InlineData("Cluster.Builder().AddContactPoints(\"c1\", \"c2\");", "CassandraCSharpDriver", "Cassandra Cassandra c1 Guessed")]
    [InlineData(
        "GlobalConfiguration.Configuration.UsePostgreSqlStorage(builder.Configuration.GetConnectionString(\"Jobs\"));",
        "Hangfire.PostgreSql.Next",
        "PostgreSql Jobs ConnectionStrings:Jobs Guessed"
    )]
    [InlineData(
        "builder.Services.AddGrpcClient<Basket.BasketClient>(o => { o.Address = new Uri(builder.Configuration[\"Urls:Basket\"]); });",
        "Acme.Grpc",
        "Grpc BasketClient Urls:Basket Guessed"
    )]
    [InlineData(
        "builder.Services.AddRefitClient<IStock>().ConfigureHttpClient(c => c.BaseAddress = new Uri(\"https://stock.example.org\"));",
        "Acme.Refit",
        "Http IStock https://stock.example.org Guessed"
    )]
    [InlineData(
        "builder.Services.AddHttpClient(\"pay\", c => { c.BaseAddress = new Uri(\"https://pay.example.org\"); c.Nowhere(); });",
        "Acme.Other",
        "Http pay https://pay.example.org Guessed"
    )]
    [InlineData(
        "builder.AddModule().AddHttpClient<IStock, Stock>(c => c.BaseAddress = new Uri(\"https://stock.example.org\"));",
        "Acme.Other",
        "Http IStock https://stock.example.org Guessed"
    )]
    [InlineData(
        "await Missing.HttpClients.Rates.GetAsync(\"https://rates.example.org/today\");",
        "Acme.Other",
        "Http Program https://rates.example.org/today Guessed"
    )]
    public async Task A_call_that_does_not_bind_is_matched_by_name_as_a_guess(string statement, string package, string expected)
    {
        var model = await Read(Start + statement, package);
        Assert.Equal(expected, FormatDependency(Assert.Single(model.Projects[0].Dependencies)));
        var (candidates, bound, matched) = GetCallCounts(model);
        Assert.Equal((1, candidates), (matched, bound + matched));
        Assert.DoesNotContain(model.Gaps, g => g.Reason.Contains("could not be resolved", StringComparison.Ordinal));
        Assert.DoesNotContain(model.Findings, finding => finding.RuleId != "SPOF2003");
    }

    [Theory]
    [InlineData("AddMicrosoftIdentityWebApiAuthentication(builder.Configuration)", "AzureAd:Instance")]
    [InlineData("AddMicrosoftIdentityWebAppAuthentication(builder.Configuration, \"B2C\")", "B2C:Instance")]
    [InlineData(
        "AddAuthentication().AddMicrosoftIdentityWebApi(builder.Configuration, jwtBearerScheme: \"a\")",
        "AzureAd:Instance"
    )]
    [InlineData("AddAuthentication().AddMicrosoftIdentityWebApi(builder.Configuration.GetSection(\"Id\"), \"a\")", "Id:Instance")]
    [InlineData("AddAuthentication().AddMicrosoftIdentityWebApp(o => builder.Configuration.Bind(\"Id\", o))", "Id:Instance")]
    [InlineData("AddAuthentication().AddMicrosoftIdentityWebApp(o => o.Instance = builder.Configuration[\"Id\"])", "Id")]
    [InlineData("AddAuthentication().AddOktaMvc(new OktaMvcOptions { OktaDomain = builder.Configuration[\"Id\"] })", "Id")]
    [InlineData("AddAuthentication().AddOktaWebApi(\"a\", new() { OktaDomain = builder.Configuration[\"Id\"] })", "Id")]
    public async Task An_identity_provider_is_found_with_the_setting_of_its_address(string call, string key)
    {
        var model = await Read($"{Start}builder.Services.{call};", "Microsoft.Identity.Web", "Okta.AspNetCore");
        var dependency = Assert.Single(model.Projects[0].Dependencies);
        Assert.Equal((Server.OpenId, key), (Server.FindByName(dependency.Technology), dependency.Address.Key));
    }

    [Theory]
    [InlineData("SPOF2003", "builder.Services.AddDbContext<Db>(o => o.UseMySQL(args[0]));")]
    [InlineData(null, "builder.Services.AddDbContext<Db>(o => o.UseMySQL(args[0], m => m.EnableRetryOnFailure()));")]
    [InlineData("SPOF4004", "builder.Services.AddIdentityServer().AddDeveloperSigningCredential();")]
    [InlineData("SPOF4004", "builder.Services.AddIdentityServer().AddDeveloperSigningCredential(true, null);")]
    [InlineData(null, "builder.Services.AddIdentityServer().AddDeveloperSigningCredential(filename: \"/shared/key.jwk\");")]
    [InlineData(null, "builder.Services.AddIdentityServer().AddDeveloperSigningCredential(true, args[0]);")]
    [InlineData(
        null,
        "if (builder.Environment.IsDevelopment()) builder.Services.AddIdentityServer().AddDeveloperSigningCredential();"
    )]
    public async Task A_call_into_a_missing_package_is_reported_if_its_name_proves_the_problem(string? rule, string statement)
    {
        var model = await Read(Start + statement, "Acme.MySql");
        Assert.Equal(rule, model.Findings.SingleOrDefault(finding => finding.Level == FindingLevel.Warning)?.RuleId);
    }

    [Theory]
    [InlineData(
        "using StackExchange.Redis;",
        "ConnectionMultiplexer.Connect(builder.Configuration[\"Redis:Host\"])",
        "Redis Redis Redis:Host Guessed"
    )]
    [InlineData("", "StackExchange.Redis.ConnectionMultiplexer.Connect(\"redis:6379\")", "Redis Redis redis:6379 Guessed")]
    [InlineData(
        "using MongoDB.Driver;",
        "new MongoClient(builder.Configuration.GetConnectionString(\"Catalog\"))",
        "MongoDb Catalog ConnectionStrings:Catalog Guessed"
    )]
    [InlineData(
        "using Confluent.Kafka;",
        "new ProducerBuilder<string, string>(new ProducerConfig { BootstrapServers = \"kafka:9092\" }).Build()",
        "Kafka Kafka kafka:9092 Guessed"
    )]
    [InlineData(
        "using Elastic.Clients.Elasticsearch;",
        "new ElasticsearchClient(new ElasticsearchClientSettings(new Uri(\"http://search:9200\")))",
        "Elasticsearch Elasticsearch http://search:9200 Guessed"
    )]
    [InlineData(
        "using Azure.Messaging.ServiceBus;",
        "new ServiceBusClient(\"Endpoint=sb://acme.servicebus.windows.net/;SharedAccessKeyName=n;SharedAccessKey=S3cr3t\")",
        "ServiceBus ServiceBus sb://acme.servicebus.windows.net Guessed"
    )]
    [InlineData("using Amazon.SQS;", "new AmazonSQSClient()", "Sqs Sqs AWS_ENDPOINT_URL Guessed")]
    [InlineData(
        "using Amazon.SQS;",
        "new AmazonSQSClient(\"AKIAIOSFODNN7EXAMPLE\", \"S3cr3t\", RegionEndpoint.EUWest1)",
        "Sqs Sqs sqs.eu-west-1.amazonaws.com Guessed"
    )]
    [InlineData(
        "using Amazon.SQS;",
        "new AmazonSQSClient(new AmazonSQSConfig { ServiceURL = \"http://localstack:4566\" })",
        "Sqs Sqs http://localstack:4566 Guessed"
    )]
    [InlineData("using Amazon.SQS;", "new AmazonSQSClient(sqsConfig)", "Sqs Sqs  Guessed")]
    [InlineData(
        "using NATS.Client.Core;",
        "new NatsConnection(new NatsOpts { Url = builder.Configuration[\"Nats:Url\"] })",
        "Nats Nats Nats:Url Guessed"
    )]
    [InlineData("using RabbitMQ.Client;", "new ConnectionFactory { HostName = \"rabbit\" }", "RabbitMq RabbitMq rabbit Guessed")]
    [InlineData(
        "using MySql.Data.MySqlClient;",
        "new MySqlConnection(\"Server=db;Database=shop\")",
        "MySql MySql db (database shop) Guessed"
    )]
    [InlineData("using Npgsql;", "NpgsqlDataSource.Create(\"Host=db\")", "PostgreSql PostgreSql db Guessed")]
    [InlineData(
        "using Grpc.Net.Client;",
        "GrpcChannel.ForAddress(\"https://prices.example.org\")",
        "Grpc Program https://prices.example.org Guessed"
    )]
    [InlineData(
        "using Refit;",
        "RestService.For<IStock>(\"https://stock.example.org\")",
        "Http IStock https://stock.example.org Guessed"
    )]
    public async Task A_type_of_a_library_is_known_by_its_import_or_its_full_name(
        string import,
        string expression,
        string expected
    )
    {
        var model = await Read($"{import}\n{Start}var made = {expression};");
        var dependency = Assert.Single(model.Projects[0].Dependencies);
        Assert.Equal(expected, FormatDependency(dependency));
        Assert.DoesNotContain("S3cr3t", dependency.ToString() + string.Concat(dependency.Evidence), StringComparison.Ordinal);
        Assert.DoesNotContain(model.Gaps, g => g.Reason.Contains("could not be resolved", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("using Amazon.SQS;", "AddAWSService<IAmazonSQS>()", "IAmazonSQS", "SendMessageAsync(\"q\", \"a\")")]
    [InlineData(
        "using Microsoft.Azure.Cosmos;",
        "AddSingleton(new CosmosClient(\"AccountEndpoint=https://acme.documents.azure.com\"))",
        "Container",
        "CreateItemAsync(\"a\")"
    )]
    [InlineData(
        "using Azure.Messaging.ServiceBus;",
        "AddSingleton(new ServiceBusClient(\"Endpoint=sb://acme.servicebus.windows.net\"))",
        "ServiceBusSender",
        "SendMessageAsync(null)"
    )]
    public async Task An_exception_handler_applies_to_calls_that_do_not_bind(
        string import,
        string registration,
        string type,
        string call
    )
    {
        async Task<DependencyStrength> Read(string body) =>
            Assert
                .Single(
                    (
                        await NameMatchTests.Read(
                            $"{import}\n{Start}builder.Services.{registration};\nvar app = builder.Build();\napp.MapPost(\"/\", async ({type} x) => {{ {body} }});\napp.Run();",
                            "AWSSDK.SQS"
                        )
                    ).ResolveDependencies()
                )
                .Strength;
        Assert.Equal(DependencyStrength.Hard, await Read($"await x.{call};"));
        Assert.Equal(DependencyStrength.Soft, await Read($"try {{ await x.{call}; }} catch (Exception) {{ }}"));
        Assert.Equal(DependencyStrength.Unknown, await Read("await Task.Yield();"));
    }

    [Theory]
    [InlineData("var made = ConnectionMultiplexer.Connect(\"redis:6379\");")]
    [InlineData("var made = new MySqlConnection(\"Server=db\");")]
    [InlineData("var made = new ConnectionFactory { HostName = \"rabbit\" };")]
    [InlineData("var made = GrpcChannel.ForAddress(\"https://prices.example.org\");")]
    [InlineData("builder.Services.AddGrpcClient<Basket.BasketClient>(o => o.Address = new Uri(\"http://basket\"));")]
    [InlineData("builder.Services.AddDbContext<Db>(o => o.UseMySQL(\"Server=db\"));")]
    public async Task A_name_alone_is_not_a_match_but_is_counted(string statement)
    {
        var model = await Read(Start + statement);
        Assert.Empty(model.Projects[0].Dependencies);
        Assert.Equal((1, 0, 0), GetCallCounts(model));
        Assert.Contains(model.Gaps, g =>
            g.Reason.StartsWith("1 of 1 possible remote calls", StringComparison.Ordinal)
            && g.Reason.Contains("could not be resolved or matched by name", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("using Acme.Data;", "var made = new MySqlConnection(\"Server=db\");", "MySql.Data.Entity.Unknown")]
    [InlineData("using Acme.Caching;", "var made = ConnectionMultiplexer.Connect(\"redis:6379\");", "Acme.Redis")]
    [InlineData(
        "using Redis = Acme.Caching;",
        "var made = Acme.Caching.ConnectionMultiplexer.Connect(\"redis:6379\");",
        "Acme.Redis"
    )]
    [InlineData(
        "using StackExchange.Redis;",
        "var made = Acme.Caching.ConnectionMultiplexer.Connect(\"redis:6379\");",
        "Acme.Redis"
    )]
    public async Task An_unknown_type_of_another_namespace_does_not_match_the_library(
        string import,
        string statement,
        string package
    )
    {
        var model = await Read($"{import}\n{Start}{statement}", package);
        Assert.Empty(model.Projects[0].Dependencies);
        Assert.Equal((1, 0, 0), GetCallCounts(model));
    }

    [Theory]
    [InlineData(
        "using MySql.Data.MySqlClient;",
        "new MySqlConnection(\"Server=db\")",
        "class MySqlConnection(string text) { public string Text => text; }",
        1
    )]
    [InlineData(
        "using MySql.Data.MySqlClient;",
        "new MySqlConnection(\"Server=db\", 1)",
        "class MySqlConnection(string text) { public string Text => text; }",
        0
    )]
    [InlineData(
        "using Grpc.Net.Client;",
        "GrpcChannel.ForAddress(\"https://a.example.org\")",
        "static class GrpcChannel { public static string ForAddress(string text) => text; }",
        1
    )]
    [InlineData(
        "using Grpc.Net.Client;",
        "GrpcChannel.ForAddress(\"https://a.example.org\", 1)",
        "static class GrpcChannel { public static string ForAddress(string text) => text; }",
        0
    )]
    public async Task A_source_type_of_the_same_name_does_not_match_the_library_whether_or_not_the_call_binds(
        string import,
        string expression,
        string type,
        int bound
    )
    {
        var model = await Read($"{import}\n{Start}var made = {expression};\n{type}", "Acme.MySql", "Acme.Grpc");
        Assert.Empty(model.Projects[0].Dependencies);
        Assert.Equal((1, bound, 0), GetCallCounts(model));
    }

    [Theory]
    [InlineData("own.UseMySQL(\"Server=db\", 1, 2);")]
    [InlineData("own.AddGrpcClient<int>(o => o.Address = new Uri(\"http://basket\"), 1);")]
    [InlineData("own.AddRabbitMQClient(1);")]
    public async Task A_receiver_of_another_known_type_is_not_a_match(string statement)
    {
        var model = await Read(
            $$"""
            {{Start}}
            var own = new Own();
            {{statement}}
            class Own { public void UseMySQL(string text) { } public void AddGrpcClient<T>() { } }
            """,
            "Acme.MySql",
            "Acme.Grpc",
            "Acme.RabbitMQ"
        );
        Assert.Empty(model.Projects[0].Dependencies);
        Assert.Equal((1, 0, 0), GetCallCounts(model));
    }

    [Fact]
    public async Task A_client_whose_host_is_configured_later_is_one_resolved_connection()
    {
        var model = await Read(
            Start + "new MailKit.Net.Smtp.SmtpClient().Connect(builder.Configuration[\"Mail:Host\"], 25);",
            "Acme.MailKit"
        );
        Assert.Equal("Smtp Mail Mail:Host Guessed", FormatDependency(Assert.Single(model.Projects[0].Dependencies)));
        Assert.Equal((2, 0, 2), GetCallCounts(model));
    }

    [Fact]
    public async Task A_client_of_another_library_is_not_a_mail_server_connection()
    {
        var model = await Read(
            "using Cassandra;\n" + Start + "var session = await new Cluster().ConnectAsync(\"shop\");",
            "MailKit",
            "CassandraCSharpDriver"
        );
        Assert.Empty(model.Projects[0].Dependencies);
    }

    [Fact]
    public async Task A_health_check_is_not_confused_with_a_connection_method_of_the_same_name()
    {
        var model = await Read(
            Start + "builder.Services.AddHealthChecks().AddSqlServer(builder.Configuration[\"Db\"]);",
            "AspNetCore.HealthChecks.SqlServer"
        );
        Assert.Empty(model.Projects[0].Dependencies);
    }

    [Theory]
    [InlineData("x.UsingRabbitMq((c, cfg) => cfg.Host(\"rabbit\", h => { }));", 1)]
    [InlineData("x.UsingActiveMq((c, cfg) => cfg.Host(\"rabbit\", h => { }));", 0)]
    [InlineData("x.UsingRabbitMq((c, cfg) => cfg.Host(h => { }));", 0)]
    public async Task A_MassTransit_host_is_identified_by_its_enclosing_transport(string statement, int connections)
    {
        var model = await Read(
            $"using MassTransit;\n{Start}builder.Services.AddMassTransit(x => {{ {statement} }});",
            "Acme.Bus"
        );
        Assert.Equal(connections, model.Projects[0].Dependencies.Length);
    }

    [Theory]
    [InlineData("configuration[\"Redis:Host\"]", "Redis Carts Redis:Host Guessed")]
    [InlineData("configuration.GetConnectionString(\"Cache\")!", "Redis Carts ConnectionStrings:Cache Guessed")]
    [InlineData("context.Services.GetConfiguration()[\"Redis:Host\"]", "Redis Carts Redis:Host Guessed")]
    [InlineData("context.Items[\"Redis:Host\"]", "Redis Carts  Guessed")]
    public async Task A_key_is_read_even_if_the_configuration_object_does_not_bind(string value, string expected)
    {
        var model = await Read(Start, "Acme.Redis");
        Assert.Empty(model.Projects[0].Dependencies);
        using var repository = CreateWebRepository(Start, "Acme.Redis")
            .AddFile(
                "Module.cs",
                $$"""
                using Acme.Modules;
                using StackExchange.Redis;
                class Carts : AcmeModule
                {
                    public override void Configure(ModuleContext context)
                    {
                        var configuration = context.Services.GetConfiguration();
                        var redis = ConnectionMultiplexer.Connect({{value}});
                    }
                }
                """
            );
        Assert.Equal(expected, FormatDependency(Assert.Single((await repository.ReadAsync()).Projects[0].Dependencies)));
    }

    [Fact]
    public async Task Code_that_runs_only_in_development_is_ignored()
    {
        var model = await Read(
            Start + "if (builder.Environment.IsDevelopment()) { builder.AddRabbitMQClient(\"bus\"); }",
            "Acme.RabbitMQ"
        );
        Assert.Empty(model.Projects[0].Dependencies);
        Assert.Equal((1, 0, 1), GetCallCounts(model));
    }

    [Fact]
    public async Task A_call_matched_by_name_whose_failure_is_caught_is_soft()
    {
        var model = await Read(
            Start + "try { await Missing.HttpClients.Rates.GetAsync(\"https://rates.example.org/today\"); } catch { }"
        );
        var dependency = Assert.Single(model.ResolveDependencies());
        Assert.Equal((PremiseBasis.Guessed, DependencyStrength.Soft), (dependency.Evidence[0].Basis, dependency.Strength));
    }

    [Theory]
    [InlineData("await Missing.Cache.GetAsync(\"rates\");")]
    [InlineData("await Missing.Cache.GetAsync(builder.Configuration[\"Rates\"]);")]
    public async Task A_request_on_an_unknown_receiver_matches_only_with_an_absolute_URL(string statement) =>
        Assert.Empty(
            (await Read(Start + "var http = new HttpClient();\n" + statement))
                .Projects[0]
                .Dependencies.Where(d => d.Evidence[0].IsGuess)
        );

    [Fact]
    public async Task Calls_are_attributed_to_a_client_whose_constructor_does_not_bind()
    {
        var model = await Read(
            Start
                + "var http = new HttpClient(new Missing.Handler(), 1, 2) { BaseAddress = new Uri(\"https://a.example.org\") };\nawait http.GetStringAsync(\"/x\");"
        );
        var dependency = Assert.Single(model.ResolveDependencies());
        Assert.Equal(
            ("Http Program https://a.example.org Guessed", DependencyStrength.Hard, AccessModes.Read),
            (FormatDependency(dependency), dependency.Strength, dependency.Access)
        );
    }

    [Fact]
    public async Task A_connection_of_the_framework_needs_no_package_on_NET_Framework()
    {
        using var repository = new Repository()
            .AddFile(
                "Old.csproj",
                "<Project Sdk=\"Microsoft.NET.Sdk\"><PropertyGroup><TargetFramework>net48</TargetFramework></PropertyGroup></Project>"
            )
            .AddFile(
                "Orders.cs",
                """
                using System.Data.SqlClient;
                public class Orders { public void Load() { using (var connection = new SqlConnection("Server=db;Database=shop")) { connection.Open(); } } }
                """
            );
        Assert.Equal(
            "SqlServer Orders db (database shop) Read",
            FormatDependency(Assert.Single((await repository.ReadAsync()).Projects[0].Dependencies))
        );
    }
}
