using Spof.Model;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>The built-in models show what a route requires, although the packages are not restored.</summary>
public sealed class SdkModelTests
{
    [Theory]
    [InlineData("""() => settings["Url"].AppendPathSegment("a").WithHeader("b", 1).GetAsync()""", "Url")]
    [InlineData("""(int id) => $"https://api.frost.net/days/{id}".PostJsonAsync(1).ReceiveString()""", "api.frost.net")]
    [InlineData("""async () => { try { await settings["Url"].GetAsync(); } catch (FlurlHttpException) { } }""", "Url (Soft)")]
    [InlineData("""() => new Url(settings["Url"]).AppendPathSegment("a").ToString()""", "")]
    public async Task A_chain_that_starts_at_a_URL_is_a_call_if_it_ends_with_a_request(string handler, string expected) =>
        AssertOnlyRouteRequires(expected, await ReadAsync("Flurl.Http", "Flurl;Flurl.Http", "", handler));

    [Theory]
    [InlineData("OllamaSharp", """services.AddChatClient(new OllamaApiClient(settings["Url"])).UseLogging();""", "Url")]
    [InlineData(
        "OpenAI",
        """services.AddChatClient(_ => new OpenAIClient("k").GetChatClient("m").AsIChatClient());""",
        "api.openai.com"
    )]
    [InlineData(
        "Anthropic",
        "services.AddSingleton<IChatClient>(new AnthropicClient().AsIChatClient().AsBuilder().Build());",
        "api.anthropic.com"
    )]
    [InlineData("OllamaSharp", """services.AddEmbeddingGenerator(new OllamaApiClient(settings["Url"]));""", "")]
    public async Task A_chat_client_calls_the_server_of_its_registration(string package, string setup, string expected)
    {
        var names = package + ";Microsoft.Extensions.AI";

        var project = await ReadAsync(names, names, setup, """(IChatClient chat) => chat.GetResponseAsync("a")""");

        AssertOnlyRouteRequires(expected, project);
    }

    [Theory]
    [InlineData(
        "Meilisearch",
        """var index = new MeilisearchClient(settings["Url"]).Index("a");""",
        """() => index.SearchAsync<int>("a")""",
        "Url"
    )]
    [InlineData(
        "ClickHouse.Driver.ADO",
        """var db = new ClickHouseConnection(settings["Url"]); await db.OpenAsync();""",
        "() => db.CreateCommand().ExecuteScalarAsync()",
        "Url"
    )]
    [InlineData("Microsoft.Graph", "", """(GraphServiceClient graph) => graph.Users["a"].GetAsync()""", "graph.microsoft.com")]
    [InlineData(
        "Google.Cloud.Storage.V1",
        "services.AddSingleton(StorageClient.Create());",
        """(StorageClient files) => files.GetObjectAsync("a", "b")""",
        "storage.googleapis.com"
    )]
    [InlineData(
        "VaultSharp",
        """var vault = new VaultClient(new VaultClientSettings(settings["Url"], null));""",
        """() => vault.V1.Secrets.KeyValue.V2.ReadSecretAsync("a")""",
        "Url"
    )]
    public async Task A_call_requires_the_server_and_preparing_its_client_does_not(
        string name,
        string setup,
        string handler,
        string expected
    ) => AssertOnlyRouteRequires(expected, await ReadAsync(name, name, setup, handler));

    [Theory]
    [InlineData("HttpRequestException", "")]
    [InlineData("AggregateException", " (Soft)")]
    public async Task A_fallback_must_catch_the_exception_of_the_vendor_SDK(string exception, string strength)
    {
        var handler = $$"""(NotificationClient sms) => { try { sms.SendSms("a", "b"); } catch ({{exception}}) { } }""";

        var project = await ReadAsync("GovukNotify", "Notify.Client", "", handler);

        AssertOnlyRouteRequires("api.notifications.service.gov.uk" + strength, project);
    }

    [Theory]
    [InlineData("private", "Api, Tokens")]
    [InlineData("public", "Api")]
    public async Task Only_a_client_with_a_token_handler_requires_the_token_server(string client, string expected)
    {
        const string Package = "Duende.AccessTokenManagement";
        const string Setup = """
            services.AddClientCredentialsTokenManagement().AddClient("t", c => c.TokenEndpoint = new Uri(settings["Tokens"]));
            services.AddClientCredentialsHttpClient("private", "t", c => c.BaseAddress = new Uri(settings["Api"]));
            services.AddHttpClient("public", c => c.BaseAddress = new Uri(settings["Api"]));
            """;
        var handler = $"""(IHttpClientFactory clients) => clients.CreateClient("{client}").GetStringAsync("a")""";

        AssertOnlyRouteRequires(expected, await ReadAsync(Package, Package, Setup, handler));
    }

    [Theory]
    [InlineData("4.1.0.2", 3, 0)]
    [InlineData("4.0.110.2", 10, 106)]
    [InlineData("3.7.0", null, 0)]
    [InlineData("4.*", null, 0)]
    public async Task Default_retries_depend_on_the_package_version(string version, int? retries, double delay)
    {
        const string Handler = "() => new AmazonDynamoDBClient().ListTablesAsync()";

        var project = await ReadAsync("AWSSDK.DynamoDBv2", "Amazon.DynamoDBv2", "", Handler, version);

        var resilience = project.Dependencies.Single(dependency => dependency.Technology == "dynamoDb").Resilience;
        Assert.Equal((retries, delay), (resilience.Retries, resilience.RetryDelaySeconds));
    }

    [Theory]
    [InlineData("null", true)]
    [InlineData("""new OpenAIClient("k")""", false)]
    public async Task The_address_of_one_host_does_not_apply_to_the_client_of_another(string other, bool isKnown)
    {
        var setup =
            $"""OpenAIClient client = args.Length > 0 ? new AzureOpenAIClient(new Uri(settings["Url"]), new ApiKeyCredential("k")) : {other};""";

        var project = await ReadAsync(
            "Azure.AI.OpenAI",
            "OpenAI;Azure.AI.OpenAI;System.ClientModel",
            setup,
            """() => client.GetChatClient("m").CompleteChatAsync("a")"""
        );

        Assert.Equal(isKnown, project.Dependencies.Any(dependency => dependency.Address.Key == "Url"));
    }

    [Fact]
    public async Task An_optional_configuration_provider_still_delays_startup()
    {
        const string Setup = """builder.Configuration.AddAzureAppConfiguration(settings["Store"], optional: true);""";

        var project = await SampleWebApp.ReadAsync(Setup, "", "");

        var uses = project.Entries.SelectMany(entry => entry.Needs);
        Assert.Contains(uses, use => use.Reason!.EndsWith("delays startup by 100 s", StringComparison.Ordinal));
    }

    private static void AssertOnlyRouteRequires(string expected, CodeProject project) =>
        Assert.Equal(
            [$"GET /: {expected}".TrimEnd(), "start-up:"],
            SampleWebApp.Describe(project).Split('\n').Order(StringComparer.Ordinal)
        );

    private static Task<CodeProject> ReadAsync(
        string packages,
        string imports,
        string setup,
        string handler,
        string version = "1.0.0"
    )
    {
        var properties = $"""
            <Project><ItemGroup><PackageReference Include="{packages}" Version="{version}" /><Using Include="{imports}" /></ItemGroup></Project>
            """;
        return SampleWebApp.ReadAsync(setup, $"""app.MapGet("/", {handler});""", "", ("Directory.Build.props", properties));
    }
}
