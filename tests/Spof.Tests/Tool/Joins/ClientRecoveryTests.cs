namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies that the recovery models of libraries apply to the programs that use them without the fix.</summary>
public sealed class ClientRecoveryTests
{
    [Theory]
    [InlineData("", true)]
    [InlineData("if (connection.State != System.Data.ConnectionState.Open) connection.Open();", false)]
    public async Task A_connection_that_is_opened_once_stays_closed(string reopening, bool isReported)
    {
        var store = $$"""
            class Store
            {
                private readonly NpgsqlConnection connection = new("Host=store;Port=80");
                public Store() => connection.Open();
                public object Count() { {{reopening}} return new NpgsqlCommand("select 1", connection).ExecuteScalar(); }
            }
            """;
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("store", 1, image: "postgres")
            .AddUsings("desk", "Npgsql")
            .AddProgram(
                "desk",
                "builder.Services.AddSingleton<Store>();",
                """app.MapGet("/", (Store store) => store.Count());""",
                store,
                "Npgsql"
            );

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF7024") is not null);
    }

    [Theory]
    [InlineData("Npgsql@9.0.0", "for about 1 hour")]
    [InlineData("Npgsql@8.0.5", "no time limit before Npgsql 9")]
    [InlineData("Npgsql.DependencyInjection@10.0.3", "for about 1 hour")]
    [InlineData("Npgsql.DependencyInjection@8.0.5", "no time limit before Npgsql 9")]
    [InlineData("Npgsql", "no time limit before Npgsql 9")]
    public async Task A_pooled_connection_has_a_lifetime_only_since_Npgsql_9(string package, string duration)
    {
        const string Template = """
            resource "aws_rds_cluster" "loans" { engine = "aurora-postgresql" }
            resource "aws_rds_cluster_instance" "loans" {
              count              = 2
              cluster_identifier = aws_rds_cluster.loans.id
            }
            resource "aws_ecs_task_definition" "desk" {
              container_definitions = jsonencode([{
                image       = "acme/desk"
                environment = [{ name = "Loans", value = "Host=${aws_rds_cluster.loans.endpoint}" }]
              }])
            }
            resource "aws_ecs_service" "desk" { task_definition = aws_ecs_task_definition.desk.arn }
            """;
        const string Route = """app.MapGet("/", () => new NpgsqlConnection(app.Configuration["Loans"]).OpenAsync());""";
        var system = new SmallSystem()
            .AddFile("main.tf", Template)
            .AddUsings("desk", "Npgsql")
            .AddProgram("desk", "", Route, "", package);

        Assert.Contains(duration, (await system.GetFindingAsync("SPOF7024"))?.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("client.DisconnectedAsync += async _ => Console.WriteLine(1);", true)]
    [InlineData("client.DisconnectedAsync += _ => client.ConnectAsync(options);", false)]
    public async Task An_MQTT_client_reconnects_only_in_a_handler(string handler, bool isReported)
    {
        var setup = $"""
            var options = new MqttClientOptionsBuilder().WithTcpServer("broker", 80).Build();
            var client = new MqttClientFactory().CreateMqttClient();
            {handler}
            await client.ConnectAsync(options);
            """;
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("broker", 1, image: "eclipse-mosquitto")
            .AddUsings("desk", "MQTTnet")
            .AddProgram("desk", setup, """app.MapPost("/", () => client.PublishStringAsync("a", "b"));""", "", "MQTTnet");

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF7024") is not null);
    }

    [Theory]
    [InlineData("""var channel = GrpcChannel.ForAddress("http://stock");""", true)]
    [InlineData(
        """
            var handler = new SocketsHttpHandler { KeepAlivePingDelay = TimeSpan.FromSeconds(20) };
            var channel = GrpcChannel.ForAddress("http://stock", new GrpcChannelOptions { HttpHandler = handler });
            """,
        false
    )]
    public async Task A_gRPC_channel_detects_a_lost_host_only_with_pings(string setup, bool isReported)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("stock", 2)
            .AddUsings("desk", "Grpc.Net.Client")
            .AddProgram("desk", setup, """app.MapGet("/", () => channel.ConnectAsync());""", "", "Grpc.Net.Client");

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF7024") is not null);
    }

    [Theory]
    [InlineData("catch (HttpRequestException)", true)]
    [InlineData("catch (Exception e) when (e is HttpRequestException or TaskCanceledException)", false)]
    [InlineData("catch (Exception)", false)]
    public async Task A_fallback_must_catch_the_timeout_of_an_HTTP_call(string handler, bool isReported)
    {
        const string Setup = """
            builder.Services.AddHttpClient("stock", client =>
            {
                client.BaseAddress = new Uri("http://stock");
                client.Timeout = TimeSpan.FromSeconds(2);
            });
            """;
        var routes = $$"""
            app.MapGet("/hello", () => "hello");
            app.MapGet("/", async (IHttpClientFactory clients) =>
            {
                try { return await clients.CreateClient("stock").GetStringAsync("/"); }
                {{handler}} { return "none"; }
            });
            """;
        var system = new SmallSystem().Deploy("desk", 2).Deploy("stock", 2).AddProgram("desk", Setup, routes);

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF7023") is not null);
    }

    [Fact]
    public async Task A_call_without_a_timeout_is_reported_if_only_one_route_makes_it()
    {
        var finding = await new SmallSystem()
            .Deploy("desk", 2, SmallSystem.FormatVariable("ConnectionStrings__orders", "Host=orders;Command Timeout=0"))
            .Deploy("orders", 1, image: "postgres:17")
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Orders>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("orders")));""",
                """app.MapGet("/hello", () => "hello"); app.MapGet("/", (Orders orders) => orders.SaveChangesAsync());""",
                "class Orders : DbContext;",
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .GetFindingAsync("SPOF7022");

        Assert.StartsWith("'desk' calls 'orders' without a timeout", finding?.Message);
    }

    [Fact]
    public async Task The_wait_of_an_Aspire_DbContext_includes_the_default_retries_and_their_delays()
    {
        var scan = await new SmallSystem()
            .Deploy("desk", 2, SmallSystem.FormatVariable("ConnectionStrings__orders", "Host=orders"))
            .Deploy("orders", 1, image: "postgres:17")
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddProgram(
                "desk",
                """builder.AddNpgsqlDbContext<Orders>("orders");""",
                """app.MapGet("/", (Orders orders) => orders.SaveChangesAsync());""",
                "class Orders : DbContext;",
                "Aspire.Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .ScanAsync();

        var client = scan.System.Targets[0].Dependencies.First(d => d.Client is not null).Client!;
        Assert.Equal((7 * 30) + 0 + 1 + 3 + 7 + 15 + 30, client.TotalSeconds);
    }
}
