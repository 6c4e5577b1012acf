using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class HardCodedEndpointCodeFixTests
{
    private const string Address = "\"https://orders.shop.com\"";
    private const string Client = $"services.AddHttpClient(\"a\", c => c.BaseAddress = new Uri({Address}));";

    private readonly FixSolution _solution = new(new HardCodedEndpointCodeFix());

    [Theory]
    [InlineData("", "{}", "EndpointOverrides:Orders")]
    [InlineData("", """{ "EndpointOverrides": { "Mail": "x" } }""", "EndpointOverrides:Orders")]
    [InlineData("", """{ "endpointOverrides": { "orders": "x" } }""", "EndpointOverrides:Orders2")]
    [InlineData("""_ = builder.Configuration["EndpointOverrides:Orders"];""", "{}", "EndpointOverrides:Orders2")]
    [InlineData("""Environment.GetEnvironmentVariable("EndpointOverrides__Orders");""", "{}", "EndpointOverrides:Orders2")]
    [InlineData("""builder.Configuration.GetSection("EndpointOverrides");""", "{}", "EndpointOverrides2:Orders")]
    [InlineData("""_ = builder.Configuration[$"EndpointOverrides:{args[0]}"];""", "{}", "EndpointOverrides2:Orders")]
    public async Task The_address_is_the_default_of_an_unused_key(string code, string settings, string key) =>
        Assert.Contains(
            $"new Uri(builder.Configuration[\"{key}\"] ?? {Address})",
            await _solution.AddHost(Client + code, settings: settings).FixAllAsync()
        );

    [Fact]
    public Task A_caller_that_passes_null_makes_the_edit_unsafe() =>
        _solution
            .AddLibrary(
                $"class Orders(IConfiguration c) {{ Orders() : this(null!) {{ }} Task Get(HttpClient http) => http.GetAsync({Address}); }}"
            )
            .AssertUnsafeAsync("null");

    [Fact]
    public async Task A_configuration_that_the_compiler_checks_needs_no_null_check() =>
        Assert.Contains(
            "(c[",
            await _solution
                .AddLibrary(
                    $"#nullable enable\nclass Orders(IConfiguration c) {{ Task Get(HttpClient http) => http.GetAsync({Address}); }}"
                )
                .FixAllAsync()
        );

    [Fact]
    public async Task Fix_All_gives_each_address_its_own_key() =>
        Assert.Contains(
            "Orders2\"] ?? \"https://orders.shop.net",
            await _solution.AddHost(Client + Client.Replace(".com", ".net")).FixAllAsync()
        );

    [Fact]
    public async Task A_connection_string_does_not_take_a_name_that_the_deployment_may_set() =>
        Assert.Contains(
            "[\"EndpointOverrides:Remote\"] ??",
            await _solution.AddHost("""new Npgsql.NpgsqlConnection("Host=10.20.4.17;Database=old");""").FixAllAsync()
        );

    [Theory]
    [InlineData("Url + \"/a\"", "(c?[\"EndpointOverrides:Orders\"] ?? Url) + \"/a\"")]
    [InlineData("$\"{Url}/{nameof(Url)}\"", "{(c?[\"EndpointOverrides:Orders\"] ?? Url)}/{nameof(Url)}")]
    public async Task A_constant_stays_and_its_uses_read_the_key(string use, string expected) =>
        Assert.Contains(
            expected,
            await _solution
                .AddLibrary(
                    $"public class Orders(IConfiguration c) {{ const string Url = {Address}; public Task Get(HttpClient http) => http.GetAsync({use}); }}"
                )
                .FixAllAsync()
        );

    [Theory]
    [InlineData("", "")]
    [InlineData("IConfiguration c; static", "")]
    [InlineData("IConfiguration c; Orders(IConfiguration root) { c = root.GetSection(\"Mail\"); }", "")]
    [InlineData("IConfiguration c; Orders(IConfiguration root) { Get(null); c = root; }", "")]
    [InlineData("IConfiguration c; Orders() { } Orders(IConfiguration root) { c = root; }", "")]
    [InlineData("IConfiguration c = null!; public void Set(IConfiguration root) => c = root;", "")]
    [InlineData("IConfiguration c; Orders(IConfiguration root) { this.Get(null); c = root; }", "")]
    [InlineData("public IConfiguration C { get; set; }", "")]
    [InlineData("", ", IConfiguration c = null")]
    [InlineData("Task Run(IConfiguration root) => Get(null, root.GetSection(\"Mail\"));", ", IConfiguration c")]
    public Task A_configuration_that_may_be_a_section_or_null_is_not_read(string members, string parameter) =>
        _solution
            .AddLibrary($"class Orders {{ {members} Task Get(HttpClient http{parameter}) => http.GetAsync({Address}); }}")
            .AssertNoFixAsync();
}
