using Microsoft.CodeAnalysis.Testing;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class HardCodedEndpointCodeFixTests
{
    private static string CreateProgram(string address, string parameters = "IConfiguration configuration") =>
        $$"""
            #nullable enable
            public class Orders
            {
                public Task<string> Get(HttpClient http, {{parameters}}) => http.GetStringAsync({{address}});
            }
            """;

    private static Task VerifyMoveToSettingsAsync(string before, string after, string settings, string settingsAfter) =>
        new FixTest<HardCodedEndpointAnalyzer, HardCodedEndpointCodeFix>("SPOF1001")
        {
            Files = [("appsettings.json", settings, settingsAfter)],

            // A constant is reported at its declaration while the method that uses it is analyzed.
            CodeFixTestBehaviors = CodeFixTestBehaviors.SkipLocalDiagnosticCheck,
        }.VerifyAsync(before, after);

    private static Task VerifyKeptAsDefaultAsync(string before, string after) =>
        new FixTest<HardCodedEndpointAnalyzer, HardCodedEndpointCodeFix>("SPOF1001").VerifyAsync(before, after);

    [Theory]
    [InlineData("{}", "{\n  \"Endpoints\": {\n    \"Orders\": \"https://orders.shop.com/v1\"\n  }\n}")]
    [InlineData(
        "{\n  \"A\": 1\n}\n",
        "{\n  \"A\": 1,\n  \"Endpoints\": {\n    \"Orders\": \"https://orders.shop.com/v1\"\n  }\n}\n"
    )]
    [InlineData(
        "{\r\n    // first\r\n    \"A\": { \"B\": true }, // last\r\n}",
        "{\r\n    // first\r\n    \"A\": { \"B\": true },\r\n    \"Endpoints\": {\r\n        \"Orders\": \"https://orders.shop.com/v1\"\r\n    }, // last\r\n}"
    )]
    [InlineData("{ \"A\": 1 }", "{ \"A\": 1, \"Endpoints\": { \"Orders\": \"https://orders.shop.com/v1\" } }")]
    [InlineData(
        "{\n  \"endpoints\": {\n    \"Mail\": \"https://mail.shop.com\"\n  }\n}",
        "{\n  \"endpoints\": {\n    \"Mail\": \"https://mail.shop.com\",\n    \"Orders\": \"https://orders.shop.com/v1\"\n  }\n}"
    )]
    [InlineData(
        "{ \"Endpoints\": { \"Orders\": \"https://orders.shop.com/v1\" } }",
        "{ \"Endpoints\": { \"Orders\": \"https://orders.shop.com/v1\" } }"
    )]
    public Task The_address_moves_to_the_settings(string settings, string after) =>
        VerifyMoveToSettingsAsync(
            CreateProgram("[|\"https://orders.shop.com/v1\"|]"),
            CreateProgram("configuration[\"Endpoints:Orders\"]!"),
            settings,
            after
        );

    [Theory]
    [InlineData("https://orders.shop.com/v1?code=abc")]
    [InlineData("https://orders.shop.com/hooks/k3abcdefgh11")]
    public Task An_address_that_may_hold_a_key_stays_in_the_code(string address) =>
        VerifyMoveToSettingsAsync(
            CreateProgram($"[|\"{address}\"|]"),
            CreateProgram($"configuration[\"Endpoints:Orders\"] ?? \"{address}\""),
            "{}",
            "{}"
        );

    [Theory]
    [InlineData("{ \"Endpoints:Orders\": \"x\" }", "{}")]
    [InlineData("{ \"A\": 1 }", "{ \"Endpoints\": { \"Orders\": \"x\" } }")]
    public Task A_key_from_another_file_or_with_another_spelling_is_not_reused(string settings, string production) =>
        new FixTest<HardCodedEndpointAnalyzer, HardCodedEndpointCodeFix>("SPOF1001")
        {
            Files =
            [
                (
                    "appsettings.json",
                    settings,
                    settings[..^2] + ", \"Endpoints\": { \"Orders2\": \"https://orders.shop.com\" } }"
                ),
                ("appsettings.Production.json", production, production),
            ],
        }.VerifyAsync(CreateProgram("[|\"https://orders.shop.com\"|]"), CreateProgram("configuration[\"Endpoints:Orders2\"]!"));

    [Theory]
    [InlineData("IConfiguration c; Orders(IConfiguration root) { c = root.GetSection(\"Mail\"); }", "")]
    [InlineData("IConfiguration c; Orders(IConfiguration root) { Get(null); c = root; }", "")]
    [InlineData("Task Run(IConfiguration root) => Get(null, root.GetSection(\"Mail\"));", ", IConfiguration c")]
    public Task A_section_or_an_unset_field_is_not_read(string members, string parameter)
    {
        var program =
            $"class Orders {{ {members} Task Get(HttpClient http{parameter}) => http.GetAsync([|\"https://orders.shop.com\"|]); }}";
        return VerifyKeptAsDefaultAsync(program, program);
    }

    [Fact]
    public Task A_key_name_that_is_in_use_gets_a_numeric_suffix() =>
        VerifyMoveToSettingsAsync(
            CreateProgram("[|\"https://orders.shop.com/v1\"|]"),
            CreateProgram("configuration[\"Endpoints:Orders2\"]!"),
            "{ \"Endpoints\": { \"Orders\": \"https://orders.shop.com/v2\" } }",
            "{ \"Endpoints\": { \"Orders\": \"https://orders.shop.com/v2\", \"Orders2\": \"https://orders.shop.com/v1\" } }"
        );

    [Fact]
    public Task The_fix_reads_configuration_from_the_application_builder() =>
        VerifyMoveToSettingsAsync(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient("orders", c => c.BaseAddress = new Uri([|"https://api.warehouse-partner.de"|]));
            builder.Build().Run();
            """,
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient("orders", c => c.BaseAddress = new Uri(builder.Configuration["Endpoints:WarehousePartner"]));
            builder.Build().Run();
            """,
            "{}",
            "{\n  \"Endpoints\": {\n    \"WarehousePartner\": \"https://api.warehouse-partner.de\"\n  }\n}"
        );

    [Theory]
    [InlineData("IConfiguration configuration", "configuration")]
    [InlineData("IConfigurationRoot root", "root")]
    [InlineData("WebApplicationBuilder builder", "builder.Configuration")]
    [InlineData("HostBuilderContext context", "context.Configuration")]
    public Task Without_a_settings_file_the_address_stays_as_the_default(string parameters, string configuration) =>
        VerifyKeptAsDefaultAsync(
            CreateProgram("[|\"https://orders.shop.com\"|]", parameters),
            CreateProgram(configuration + "[\"Endpoints:Orders\"] ?? \"https://orders.shop.com\"", parameters)
        );

    [Fact]
    public Task The_fix_can_use_a_configuration_field_instead_of_a_parameter() =>
        VerifyKeptAsDefaultAsync(
            """
            public class Orders
            {
                private readonly IConfiguration _settings;
                public Orders(IConfiguration settings) { _settings = settings; }
                public Task<string> Get(HttpClient http) => http.GetStringAsync([|"https://orders.shop.com"|]);
            }
            """,
            """
            public class Orders
            {
                private readonly IConfiguration _settings;
                public Orders(IConfiguration settings) { _settings = settings; }
                public Task<string> Get(HttpClient http) => http.GetStringAsync(_settings["Endpoints:Orders"] ?? "https://orders.shop.com");
            }
            """
        );

    [Fact]
    public Task A_malformed_settings_file_is_not_changed() =>
        VerifyMoveToSettingsAsync(
            CreateProgram("[|\"https://orders.shop.com\"|]"),
            CreateProgram("configuration[\"Endpoints:Orders\"] ?? \"https://orders.shop.com\""),
            "{ \"A\": ",
            "{ \"A\": "
        );

    [Fact]
    public Task A_password_never_moves_into_the_file()
    {
        const string Text = "\"Host=pg.shop.com;Password=hunter2\"";
        static string Connection(string text) =>
            $$"""
                public class Orders
                {
                    public object Open(IConfiguration configuration) => new Npgsql.NpgsqlConnection({{text}});
                }
                """;
        return VerifyMoveToSettingsAsync(
            Connection("[|" + Text + "|]"),
            Connection("configuration[\"ConnectionOverrides:Pg\"] ?? " + Text),
            "{}",
            "{}"
        );
    }

    private static string CreateProgramWithThreeAddresses(string orders, string stock, string ordersAgain) =>
        $$"""
            public class Shop
            {
                private readonly IConfiguration _configuration;
                public Shop(IConfiguration configuration) { _configuration = configuration; }
                public Task<string> Orders(HttpClient http) => http.GetStringAsync({{orders}});
                public Task<string> Stock(HttpClient http) => http.GetStringAsync({{stock}});
                public Task<string> OrdersAgain(HttpClient http) => http.GetStringAsync({{ordersAgain}});
            }
            """;

    [Fact]
    public Task Several_fixes_in_one_settings_file_use_distinct_keys() =>
        VerifyMoveToSettingsAsync(
            CreateProgramWithThreeAddresses(
                "[|\"https://orders.shop.com/v1\"|]",
                "[|\"https://orders.shop.net/stock\"|]",
                "\"v2\""
            ),
            CreateProgramWithThreeAddresses(
                "_configuration[\"Endpoints:Orders\"]",
                "_configuration[\"Endpoints:Orders2\"]",
                "\"v2\""
            ),
            "{}",
            "{\n  \"Endpoints\": {\n    \"Orders\": \"https://orders.shop.com/v1\",\n    \"Orders2\": \"https://orders.shop.net/stock\"\n  }\n}"
        );

    [Fact]
    public Task Fixes_in_several_source_files_add_to_the_same_settings_file() =>
        new FixTest<HardCodedEndpointAnalyzer, HardCodedEndpointCodeFix>("SPOF1001")
        {
            Sources =
            [
                (
                    "Warehouse.cs",
                    CreateProgram("[|\"https://orders.shop.net/stock\"|]").Replace("class Orders", "class Stock"),
                    CreateProgram("configuration[\"Endpoints:Orders2\"]!").Replace("class Orders", "class Stock")
                ),
            ],
            Files =
            [
                (
                    "appsettings.json",
                    "{}",
                    "{\n  \"Endpoints\": {\n    \"Orders\": \"https://orders.shop.com/v1\",\n    \"Orders2\": \"https://orders.shop.net/stock\"\n  }\n}"
                ),
            ],
            CodeFixTestBehaviors = CodeFixTestBehaviors.SkipFixAllInDocumentCheck,
        }.VerifyAsync(CreateProgram("[|\"https://orders.shop.com/v1\"|]"), CreateProgram("configuration[\"Endpoints:Orders\"]!"));

    [Theory]
    [InlineData("{ \"Endpoints\": { \"Orders\": \"https://elsewhere.shop.com\" } }", "Orders2")]
    [InlineData("{ }", "Orders")]
    public async Task A_host_that_can_only_edit_source_keeps_the_address_as_the_default(string settings, string name)
    {
        var moves = new AddressMovePlanner(
            Microsoft.CodeAnalysis.Text.SourceText.From(settings),
            canChangeSettings: false,
            reservedKeys: []
        );
        var tree = Microsoft.CodeAnalysis.CSharp.CSharpSyntaxTree.ParseText(
            RuleTest.Usings.Replace("global ", "", StringComparison.Ordinal)
                + "\n"
                + CreateProgram("\"https://orders.shop.com\""),
            cancellationToken: TestContext.Current.CancellationToken
        );
        var compilation = Microsoft.CodeAnalysis.CSharp.CSharpCompilation.Create("Shop", [tree], ReferenceBag.All);
        var root = await tree.GetRootAsync(TestContext.Current.CancellationToken);
        var literal = root.DescendantNodes().OfType<Microsoft.CodeAnalysis.CSharp.Syntax.LiteralExpressionSyntax>().Single();
        var reported = Microsoft.CodeAnalysis.Diagnostic.Create(
            new HardCodedEndpointAnalyzer().SupportedDiagnostics[0],
            literal.GetLocation(),
            properties: System.Collections.Immutable.ImmutableDictionary<string, string?>.Empty.Add("host", "orders.shop.com")
        );
        var move = moves.PlanMove(reported, literal, compilation.GetSemanticModel(tree))!;
        var read = move.Replacements[literal];
        Assert.Equal(AddressMovePlanner.KeepAsDefaultTitle, move.Title);
        Assert.Equal($"configuration[\"Endpoints:{name}\"] ?? \"https://orders.shop.com\"", read.ToString());
        Assert.Equal(settings, moves.SettingsText!.ToString());
    }

    [Theory]
    [InlineData(
        "public class Orders { public Task<string> Get(HttpClient http) => http.GetStringAsync([|\"https://orders.shop.com\"|]); }"
    )]
    [InlineData(
        "public class Orders { public Task<string> Get(HttpClient http) { const string Url = [|\"https://orders.shop.com\"|]; return http.GetStringAsync(Url); } }"
    )]
    [InlineData(
        "public class Orders { public Task<string> Get(HttpClient http, IConfiguration configuration) => http.GetStringAsync([|$\"https://orders.shop.com/{configuration[\"Path\"]}\"|]); }"
    )]
    [InlineData(
        "public class Orders { readonly IConfiguration _c = null; static Task<string> Get(HttpClient http) => http.GetStringAsync([|\"https://orders.shop.com\"|]); public string Path => _c[\"Path\"]; }"
    )]
    [InlineData(
        "public class Shop { readonly IConfiguration _c = null; public string Path => _c[\"Path\"]; class Orders { Task<string> Get(HttpClient http) => http.GetStringAsync([|\"https://orders.shop.com\"|]); } }"
    )]
    [InlineData(
        "public class Orders { public Func<HttpClient, Task<string>> Get(IConfiguration c) => static http => http.GetStringAsync([|\"https://orders.shop.com\"|]); }"
    )]
    public Task No_fix_is_offered_where_configuration_is_unavailable(string program) =>
        new FixTest<HardCodedEndpointAnalyzer, HardCodedEndpointCodeFix>("SPOF1001")
        {
            CodeFixTestBehaviors = CodeFixTestBehaviors.SkipLocalDiagnosticCheck,
        }.VerifyAsync(program, program);

    [Fact]
    public Task A_private_constant_is_replaced_by_reads_of_the_configuration() =>
        VerifyMoveToSettingsAsync(
            """
            public class Orders
            {
                private const string Url = [|"https://orders.shop.com"|];
                public Task<string> Get(HttpClient http, IConfiguration configuration) => http.GetStringAsync(Url);
            }
            """,
            """
            public class Orders
            {
                public Task<string> Get(HttpClient http, IConfiguration configuration) => http.GetStringAsync(configuration["Endpoints:Orders"]);
            }
            """,
            "{}",
            "{\n  \"Endpoints\": {\n    \"Orders\": \"https://orders.shop.com\"\n  }\n}"
        );

    [Fact]
    public Task A_connection_string_without_a_password_moves_into_the_file() =>
        VerifyMoveToSettingsAsync(
            "public class Orders { public object Open(IConfiguration c) => new Npgsql.NpgsqlConnection([|\"Host=pg;Username=shop\"|]); }",
            "public class Orders { public object Open(IConfiguration c) => new Npgsql.NpgsqlConnection(c[\"ConnectionOverrides:Pg\"]); }",
            "{}",
            "{\n  \"ConnectionOverrides\": {\n    \"Pg\": \"Host=pg;Username=shop\"\n  }\n}"
        );
}
