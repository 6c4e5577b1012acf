using Microsoft.CodeAnalysis;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnprotectedClientRuleTests
{
    private const string Gateway = """
        public interface IGateway { Task Charge(); }
        public class StripeGateway(HttpClient http) : IGateway
        {
            public async Task Charge() => await http.PostAsync("v1/charges", null);
        }
        class Till(IGateway gateway, StripeGateway stripe);
        """;

    private static RuleTest Rule { get; } = new() { Analyzer = new UnprotectedClientAnalyzer() };

    private static Task VerifyReportedAsync(params string[] sources) => Rule.VerifyAsync(sources);

    private static async Task VerifyNotReportedAsync(params string[] sources)
    {
        Assert.DoesNotContain(sources, s => s.Contains("[|", StringComparison.Ordinal));
        await Rule.VerifyAsync(sources);
    }

    private static async Task VerifyNoThirdPartyAsync(params string[] sources) =>
        Assert.DoesNotContain(await Rule.RunAsync(sources), diagnostic => diagnostic.Properties.ContainsKey("isThirdParty"));

    private static string CreateProgram(string statements) => "var builder = WebApplication.CreateBuilder(args);\n" + statements;

    private const string Unused = """
        class Adyen(HttpClient http) { public async Task Charge() => await http.PostAsync("v1/payments", null); }
        """;

    [Fact]
    public Task An_unused_typed_client_is_not_reported() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<Adyen>(c => c.BaseAddress = new Uri("https://api.adyen.com/"));
                """
            ),
            Unused
        );

    [Theory]
    [InlineData("[assembly: System.Runtime.CompilerServices.InternalsVisibleTo(\"Shop.Web\")]", "internal")]
    [InlineData("", "public")]
    public Task A_typed_client_of_a_library_that_another_assembly_may_use_is_reported(string attribute, string visibility) =>
        (
            new RuleTest
            {
                Analyzer = new UnprotectedClientAnalyzer(),
                OutputKind = OutputKind.DynamicallyLinkedLibrary,
                Options = ["spof.application_kind = server"],
            }
        ).VerifyAsync(
            $$"""
            {{attribute}}
            static class Registrations
            {
                public static void Add(IServiceCollection services) => services.[|AddHttpClient<Adyen>|](c => c.BaseAddress = new Uri("https://api.adyen.com/"));
            }
            {{visibility}} {{Unused}}
            """
        );

    [Fact]
    public Task A_typed_client_and_its_fallback_client_are_not_reported() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                builder.Services.AddHttpClient<AdyenGateway>(c => c.BaseAddress = new Uri("https://api.adyen.com/"));
                """
            ),
            Gateway,
            """
            public class AdyenGateway(HttpClient http) { public async Task Charge() => await http.PostAsync("v1/payments", null); }
            class Checkout(StripeGateway first, AdyenGateway second)
            {
                public async Task Pay() { try { await first.Charge(); } catch (HttpRequestException) { await second.Charge(); } }
            }
            """
        );

    [Fact]
    public Task Two_alternative_providers_in_one_method_are_not_reported() =>
        VerifyNotReportedAsync(
            """
            class Program { static void Main() { } }
            class Checkout
            {
                private static readonly HttpClient Http = new();
                public async Task<HttpResponseMessage> Pay()
                {
                    try { return await Http.PostAsync("https://api.stripe.com/v1/charges", null); }
                    catch (HttpRequestException) { return await Http.PostAsync("https://api.adyen.com/v1/payments", null); }
                }
            }
            """
        );

    [Fact]
    public Task A_fallback_provider_that_is_also_called_directly_is_reported() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                builder.Services.[|AddHttpClient<AdyenGateway>|](c => c.BaseAddress = new Uri("https://api.adyen.com/"));
                """
            ),
            Gateway,
            """
            public class AdyenGateway(HttpClient http) { public async Task Charge() => await http.PostAsync("v1/payments", null); }
            class Checkout(StripeGateway first, AdyenGateway second)
            {
                public async Task Pay() { try { await first.Charge(); } catch (HttpRequestException) { await second.Charge(); } }
                public async Task Refund() => await second.Charge();
            }
            """
        );

    [Fact]
    public Task A_typed_client_of_a_known_third_party_is_reported() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.[|AddHttpClient<IGateway, StripeGateway>|](c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            ),
            Gateway
        );

    [Fact]
    public Task A_named_client_used_through_the_factory_is_reported() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.[|AddHttpClient|]("payments", (services, c) => { c.BaseAddress = new Uri("https://api.stripe.com/"); });
                var app = builder.Build();
                app.MapPost("/pay", async (IHttpClientFactory factory) => await factory.CreateClient("payments").PostAsync("v1/charges", null));
                """
            )
        );

    [Fact]
    public Task A_static_client_with_an_absolute_address_is_reported() =>
        VerifyReportedAsync(
            """
            class Program { static void Main() { } }
            class Captcha
            {
                private static readonly HttpClient Http = [|new()|];
                public async Task<string> Check() => await Http.GetStringAsync("https://api.github.com/rate_limit");
            }
            """
        );

    [Fact]
    public Task An_unnamed_factory_client_is_reported() =>
        VerifyReportedAsync(
            CreateProgram("builder.Services.AddHttpClient();"),
            """
            class Captcha(IHttpClientFactory factory)
            {
                public async Task<string> Check() => await factory.[|CreateClient|]().GetStringAsync("https://api.github.com/rate_limit");
            }
            """
        );

    [Fact]
    public Task A_Refit_client_is_reported() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.[|AddRefitGeneratedClient<ICharges>|]().ConfigureHttpClient(c => c.BaseAddress = new Uri("https://api.stripe.com"));
                """
            ),
            """
            global using Refit;
            public interface ICharges { [Post("/v1/charges")] Task Create(); }
            class Checkout(ICharges charges) { public async Task Pay() => await charges.Create(); }
            """
        );

    [Fact]
    public Task A_Refit_client_without_the_factory_is_reported() =>
        VerifyReportedAsync(
            """
            using Refit;
            class Program { static void Main() { } }
            public interface ICharges { [Post("/v1/charges")] Task Create(); }
            class Checkout
            {
                private readonly ICharges _charges = RestService.[|ForGenerated<ICharges>|]("https://api.stripe.com");
                public async Task Pay() => await _charges.Create();
            }
            """
        );

    [Fact]
    public Task A_vendor_name_in_the_configuration_key_identifies_a_third_party() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.[|AddHttpClient<IGateway, PaymentGateway>|](c => c.BaseAddress = new Uri(builder.Configuration["Stripe:BaseUrl"]!));
                """
            ),
            Gateway.Replace("StripeGateway", "PaymentGateway")
        );

    [Fact]
    public Task A_known_host_in_the_settings_identifies_a_third_party() =>
        (
            new RuleTest
            {
                Analyzer = new UnprotectedClientAnalyzer(),
                AdditionalFiles = [("appsettings.json", """{ "Payments": { "Url": "https://api.stripe.com" } }""")],
            }
        ).VerifyAsync(
            CreateProgram(
                """
                builder.Services.[|AddHttpClient<IGateway, StripeGateway>|]("pay", c => c.BaseAddress = new Uri(builder.Configuration["Payments:Url"]!));
                """
            ),
            Gateway
        );

    [Fact]
    public Task A_registration_in_an_extension_method_in_source_is_reported() =>
        VerifyReportedAsync(
            CreateProgram("builder.Services.AddPayments();"),
            Gateway,
            """
            static class Registrations
            {
                public static IServiceCollection AddPayments(this IServiceCollection services)
                {
                    services.[|AddHttpClient<StripeGateway>|](c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                    return services;
                }
            }
            """
        );

    [Fact]
    public Task Only_the_unprotected_one_of_two_clients_in_a_method_is_reported() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient("a", c => c.BaseAddress = new Uri("https://api.stripe.com/")).AddStandardResilienceHandler();
                builder.Services.[|AddHttpClient|]("b", c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            ),
            """
            class Charges(IHttpClientFactory factory)
            {
                public async Task A() => await factory.CreateClient("a").GetAsync("v1");
                public async Task B() => await factory.CreateClient("b").GetAsync("v1");
            }
            """
        );

    [Theory]
    [InlineData("AddPolicyHandler(Polly.Policy.NoOpAsync<HttpResponseMessage>())")]
    [InlineData("AddResilienceHandler(\"none\", b => { })")]
    [InlineData("AddServiceDiscovery()")]
    [InlineData("SetHandlerLifetime(TimeSpan.FromMinutes(5))")]
    public Task A_client_with_only_no_op_resilience_calls_is_reported(string member) =>
        VerifyReportedAsync(
            CreateProgram(
                $"""
                builder.Services.[|AddHttpClient<StripeGateway>|](c => c.BaseAddress = new Uri("https://api.stripe.com/")).{member};
                """
            ),
            Gateway
        );

    [Fact]
    public Task A_client_whose_defaults_only_add_service_discovery_is_reported() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.ConfigureHttpClientDefaults(http => http.AddServiceDiscovery());
                builder.Services.[|AddHttpClient<StripeGateway>|](c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            ),
            Gateway
        );

    [Fact]
    public Task A_client_that_removes_the_default_handlers_is_reported() =>
        VerifyReportedAsync(
            CreateProgram(
                """
                #pragma warning disable EXTEXP0001
                builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
                builder.Services.[|AddHttpClient<StripeGateway>|](c => c.BaseAddress = new Uri("https://api.stripe.com/")).RemoveAllResilienceHandlers();
                """
            ),
            Gateway
        );

    [Theory]
    [InlineData("catch (Exception e) { log.LogError(e, \"charge\"); throw; }")]
    [InlineData("catch (HttpRequestException e) { throw new InvalidOperationException(\"charge\", e); }")]
    [InlineData("catch (System.Text.Json.JsonException) { }")]
    [InlineData("catch (HttpRequestException e) when (e.StatusCode == System.Net.HttpStatusCode.NotFound) { }")]
    public Task A_call_whose_handler_is_not_a_fallback_is_reported(string handler) =>
        VerifyReportedAsync(
            CreateProgram(
                """
                builder.Services.[|AddHttpClient<StripeGateway>|](c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            ),
            $$"""
            class Till(StripeGateway stripe);
            public class StripeGateway(HttpClient http, ILogger<StripeGateway> log)
            {
                public async Task Charge()
                {
                    try { await http.PostAsync("v1/charges", null); log.LogInformation("charged"); }
                    {{handler}}
                }
            }
            """
        );

    [Fact]
    public async Task An_unlisted_public_host_is_also_a_warning()
    {
        var found = await Rule.RunAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.warehouse-partner.de/"));
                """
            ),
            Gateway
        );
        Assert.Equal(DiagnosticSeverity.Warning, Assert.Single(found).Severity);
    }

    [Fact]
    public async Task The_diagnostic_names_the_dependent_and_the_dependency()
    {
        var found = Assert.Single(
            await Rule.RunAsync(
                CreateProgram(
                    """
                    builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                    """
                ),
                Gateway
            )
        );
        Assert.Equal(DiagnosticSeverity.Warning, found.Severity);
        Assert.Contains(
            "'StripeGateway' calls 'api.stripe.com' without retries or a fallback. An outage fails the call. "
                + "Add a retry handler",
            found.GetMessage(null),
            StringComparison.Ordinal
        );
        Assert.Equal(
            ("http", "api.stripe.com", "payments", "StripeGateway", "false"),
            (
                found.Properties["dependencyKind"],
                found.Properties["host"],
                found.Properties["category"],
                found.Properties["clientName"],
                found.Properties["readsOnly"]
            )
        );
        Assert.Equal("http.PostAsync(\"v1/charges\", null)", GetSourceText(Assert.Single(found.AdditionalLocations)));
    }

    [Fact]
    public Task Third_parties_listed_in_the_options_are_recognized() =>
        new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            Options = ["spof.third_party_hosts = warehouse-partner.de=logistics"],
        }.VerifyAsync(
            CreateProgram(
                """
                builder.Services.[|AddHttpClient<StripeGateway>|](c => c.BaseAddress = new Uri("https://api.warehouse-partner.de/"));
                """
            ),
            Gateway
        );

    [Theory]
    [InlineData("https://payments.shop.com/")]
    [InlineData("http://payments")]
    [InlineData("https+http://payments")]
    [InlineData("http://payments.default.svc.cluster.local")]
    [InlineData("https://payments.corp")]
    [InlineData("http://localhost:5000")]
    [InlineData("http://10.0.0.7")]
    [InlineData("https://api.example.com")]
    [InlineData("https://o1.ingest.sentry.io")]
    [InlineData("https://shop.blob.core.windows.net")]
    public Task Own_local_and_telemetry_hosts_are_not_third_parties(string address) =>
        VerifyNoThirdPartyAsync(
            CreateProgram(
                $"""
                builder.Services.AddHttpClient<PaymentGateway>(c => c.BaseAddress = new Uri("{address}"));
                """
            ),
            Gateway.Replace("StripeGateway", "PaymentGateway")
        );

    [Theory]
    [InlineData("AddStandardResilienceHandler()")]
    [InlineData("AddStandardHedgingHandler()")]
    [InlineData("AddResilienceHandler(\"own\", b => b.AddTimeout(TimeSpan.FromSeconds(2)))")]
    [InlineData("AddPolicyHandlerFromRegistry(\"retry\")")]
    [InlineData("AddTransientHttpErrorPolicy(p => p.RetryAsync(2))")]
    [InlineData("AddHttpMessageHandler<Again>()")]
    [InlineData("AddOurs()")]
    public Task Clients_with_resilience_in_their_chain_are_not_reported(string member) =>
        VerifyNotReportedAsync(
            CreateProgram(
                $"""builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/")).{member};"""
            ),
            "global using Polly;",
            Gateway,
            """
            sealed class Again : DelegatingHandler
            {
                protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
                {
                    var response = await base.SendAsync(request, cancellationToken);
                    for (var i = 0; i < 2 && !response.IsSuccessStatusCode; i++) { response = await base.SendAsync(request, cancellationToken); }
                    return response;
                }
            }
            static class Wrappers
            {
                public static void AddOurs(this IHttpClientBuilder builder) => builder.AddStandardResilienceHandler();
            }
            """
        );

    [Fact]
    public Task A_chain_split_across_statements_is_recognized() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                IHttpClientBuilder stripe;
                stripe = builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                if (args.Length > 0) { stripe.AddHttpMessageHandler(() => new Stamp()); }
                stripe.AddStandardResilienceHandler();
                sealed class Stamp : DelegatingHandler;
                """
            ),
            Gateway
        );

    [Fact]
    public Task A_client_registered_again_with_resilience_is_not_reported() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                builder.Services.AddHttpClient("stripe").AddStandardResilienceHandler();
                var app = builder.Build();
                app.MapPost("/pay", async (IHttpClientFactory factory) => await factory.CreateClient("stripe").PostAsync("v1/charges", null));
                """
            )
        );

    [Theory]
    [InlineData("builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());", "")]
    [InlineData(
        "",
        "builder.Services.ConfigureHttpClientDefaults(http => { http.AddStandardResilienceHandler(); http.AddServiceDiscovery(); });"
    )]
    public Task Defaults_apply_before_and_after_the_registration(string before, string after) =>
        VerifyNotReportedAsync(
            CreateProgram(
                $"""
                {before}
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                {after}
                """
            ),
            Gateway
        );

    [Fact]
    public Task Defaults_in_another_file_apply() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                builder.AddServiceDefaults();
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            ),
            Gateway,
            """
            static class Extensions
            {
                public static void AddServiceDefaults(this IHostApplicationBuilder builder) =>
                    builder.Services.ConfigureHttpClientDefaults(http => Configure(http));
                private static void Configure(IHttpClientBuilder http) => http.AddStandardResilienceHandler();
            }
            """
        );

    [Theory]
    [InlineData("AddServiceDefaults")]
    [InlineData("AddShopResilience")]
    public Task A_setup_method_in_another_assembly_may_add_resilience(string method) =>
        new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            References =
            [
                .. ReferenceBag.All,
                ClientCode.CompileLibrary(
                    "Shop.Defaults",
                    $$"""
                    namespace Shop.Defaults;
                    public static class Extensions { public static IHostApplicationBuilder {{method}}(this IHostApplicationBuilder builder) => builder; }
                    """
                ),
            ],
        }.VerifyAsync(
            RuleTest.Usings,
            "using Shop.Defaults;\n"
                + CreateProgram(
                    $"""
                    builder.{method}();
                    builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                    """
                ),
            Gateway
        );

    [Fact]
    public Task Wrappers_listed_in_the_options_count_as_resilience() =>
        new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            Options = ["spof.resilience_methods = AddHardening"],
        }.VerifyAsync(
            CreateProgram(
                """
                builder.Services.AddHardening();
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                static class Wrappers { public static void AddHardening(this IServiceCollection services) { } }
                """
            ),
            Gateway
        );

    [Theory]
    [InlineData(
        "public async Task Charge() => await pipeline.ExecuteAsync(async t => await http.PostAsync(\"v1/charges\", null, t), CancellationToken.None);"
    )]
    [InlineData(
        "public async Task Charge() { try { await http.PostAsync(\"v1/charges\", null); } catch (HttpRequestException) { queue.Enqueue(1); } }"
    )]
    [InlineData(
        "public async Task<string?> Charge() { try { return _last = await http.GetStringAsync(\"v1/charges\"); } catch { return _last; } }"
    )]
    [InlineData(
        "public async Task Charge() { for (var i = 0; ; i++) { try { await http.PostAsync(\"v1/charges\", null); return; } catch when (i < 3) { await Task.Delay(50); } } }"
    )]
    [InlineData(
        "public async Task Charge() { try { await Send(); } catch (Exception) { queue.Enqueue(1); } } private async Task Send() { await http.PostAsync(\"v1/charges\", null); }"
    )]
    [InlineData("public void Charge() { _ = http.PostAsync(\"v1/charges\", null); }")]
    public Task Protected_calls_are_not_reported(string method) =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            ),
            $$"""
            class Till(StripeGateway stripe);
            public class StripeGateway(HttpClient http, Polly.ResiliencePipeline pipeline, Queue<int> queue)
            {
                private string? _last;
                public object State => (pipeline, queue, _last);
                {{method}}
            }
            """
        );

    [Fact]
    public Task A_call_whose_caller_handles_the_failure_through_an_interface_is_not_reported() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<IGateway, StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            ),
            Gateway,
            """
            class Checkout(IGateway gateway, Queue<int> later)
            {
                public async Task Pay() { try { await gateway.Charge(); } catch (HttpRequestException) { later.Enqueue(1); } }
            }
            """
        );

    [Fact]
    public Task A_provider_with_a_fallback_provider_is_not_reported() =>
        VerifyNotReportedAsync(
            """
            class Program { static void Main() { } }
            class Rates
            {
                private static readonly HttpClient Http = new();
                public async Task<string> Get()
                {
                    try { return await Http.GetStringAsync("https://openexchangerates.org/latest.json"); }
                    catch (HttpRequestException) { return await Http.GetStringAsync("https://api.nbp.pl/rates"); }
                }
            }
            """
        );

    [Theory]
    [InlineData("http://localhost:12111", "https://payments.shop.com")]
    [InlineData("https://api.stripe.com", "http://payments")]
    public async Task Production_settings_determine_the_result(string everywhere, string production)
    {
        var found = await new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            AdditionalFiles =
            [
                ("appsettings.json", $$"""{ "Stripe": { "Url": "{{everywhere}}" } }"""),
                ("appsettings.Production.json", $$"""{ "Stripe": { "Url": "{{production}}" } }"""),
            ],
        }.RunAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri(builder.Configuration["Stripe:Url"]!));
                """
            ),
            Gateway
        );
        Assert.DoesNotContain("isThirdParty", Assert.Single(found).Properties.Keys);
    }

    [Fact]
    public Task A_client_that_is_never_called_in_the_project_is_not_reported() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                """
            )
        );

    [Fact]
    public Task AddHttpClient_alone_is_not_reported() =>
        VerifyNotReportedAsync(CreateProgram("builder.Services.AddHttpClient();"));

    [Fact]
    public Task A_user_supplied_address_is_not_reported() =>
        VerifyNotReportedAsync(
            """
            class Program { static void Main() { } }
            class Webhooks { static readonly HttpClient Http = new(); public async Task Send(string url) => await Http.PostAsync(url, null); }
            """
        );

    [Fact]
    public Task Words_that_only_contain_a_vendor_name_name_no_third_party() =>
        VerifyNoThirdPartyAsync(
            CreateProgram(
                """
                builder.Services.AddHttpClient<PinstripeGateway>(c => c.BaseAddress = new Uri(builder.Configuration["Slacker:Url"]!));
                """
            ),
            Gateway.Replace("StripeGateway", "PinstripeGateway")
        );

    [Fact]
    public Task Development_only_code_is_not_reported() =>
        VerifyNotReportedAsync(
            CreateProgram(
                """
                if (builder.Environment.IsDevelopment())
                {
                    builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));
                }
                """
            ),
            Gateway
        );

    [Fact]
    public Task A_packable_library_is_not_analyzed() =>
        new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            OutputKind = OutputKind.DynamicallyLinkedLibrary,
            Options = ["build_property.GeneratePackageOnBuild = true"],
        }.VerifyAsync(
            """
            class Captcha { static readonly HttpClient Http = new(); public async Task Check() => await Http.GetStringAsync("https://api.github.com/"); }
            """
        );

    [Fact]
    public Task Test_projects_are_not_analyzed() =>
        new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            Options = ["build_property.IsTestProject = true"],
        }.VerifyAsync(
            CreateProgram(
                """builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com/"));"""
            ),
            Gateway
        );

    [Fact]
    public Task Generated_files_are_not_analyzed() =>
        VerifyNotReportedAsync(
            """
            // <auto-generated/>
            class Program { static void Main() { } }
            class Captcha { static readonly HttpClient Http = new(); public async System.Threading.Tasks.Task Check() => await Http.GetStringAsync("https://api.github.com/"); }
            """
        );

    [Fact]
    public Task Methods_with_the_same_name_outside_the_library_are_not_reported() =>
        new RuleTest { Analyzer = new UnprotectedClientAnalyzer(), References = ReferenceBag.FrameworkOnly }.VerifyAsync(
            """
            class Program
            {
                static void Main() => AddHttpClient("https://api.stripe.com").CreateClient();
                static Program AddHttpClient(string name) => new();
                object CreateClient() => this;
            }
            """
        );

    private static string GetSourceText(Location location) => location.SourceTree!.GetText().ToString(location.SourceSpan);
}
