namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests that code that depends on a setting is reported with that setting.</summary>
public sealed class SettingTests
{
    private const string Settings = """
        public class Search { public string Engine { get; set; } = ""; public bool UsesTides => Engine == "tides"; public Cache Cache { get; set; } = new(); }
        public class Cache { public bool IsOn { get; set; } }
        """;

    [Theory]
    [InlineData("settings.GetValue<bool>(\"Search:Count\")", "Search:Count is true")]
    [InlineData("!settings.GetValue<bool>(\"Search:Count\")", "Search:Count is not true")]
    [InlineData("settings[\"Search:Engine\"] == \"Ships\"", "Search:Engine is ships")]
    [InlineData("\"Ships\".Equals(settings[\"Search:Engine\"], StringComparison.OrdinalIgnoreCase)", "Search:Engine is ships")]
    [InlineData("settings.GetSection(\"Search\")[\"Engine\"] is \"a\" or \"b\"", "Search:Engine is a or b")]
    [InlineData("!string.IsNullOrEmpty(settings.GetConnectionString(\"Ships\"))", "ConnectionStrings:Ships is not unset")]
    [InlineData("bool.Parse(settings[\"Search:Count\"] ?? \"false\") && DateTime.Now.Hour > 6", "Search:Count is true")]
    [InlineData("Environment.GetEnvironmentVariable(\"SEARCH__COUNT\") == \"1\"", "SEARCH:COUNT is 1")]
    [InlineData("DateTime.Now.Hour > 6", "")]
    [InlineData("DateTime.Now.ToString(settings[\"Search:Format\"]) == \"7\"", "")]
    [InlineData("settings.GetValue<bool>(\"Search:Count\") || DateTime.Now.Hour > 6", "")]
    public async Task A_condition_names_its_setting(string condition, string expected) =>
        Assert.Equal(
            $"GET /ships: Ships{(expected.Length == 0 ? "" : $" if {expected}")}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $"app.MapGet(\"/ships\", async (NpgsqlDataSource ships, IConfiguration settings) => {{ if ({condition}) {{ await ships.CountAsync(); }} }});"
            )
        );

    /// <summary>A setting is not a condition if it is mandatory, changes later, or reaches the call with either value.</summary>
    [Theory]
    [InlineData(
        "if (string.IsNullOrEmpty(settings[\"Search:Key\"])) { throw new InvalidOperationException(); } await ships.CountAsync();"
    )]
    [InlineData(
        "if (settings[\"Search:Key\"] is null) { throw new InvalidOperationException(); } else { await ships.CountAsync(); }"
    )]
    [InlineData(
        "var counts = settings.GetValue<bool>(\"Search:Count\"); counts |= DateTime.Now.Hour > 6; if (counts) { await ships.CountAsync(); }"
    )]
    [InlineData(
        "if (settings.GetValue<bool>(\"Search:Count\")) { await ships.CountAsync(); } else { await ships.CountAsync(); }"
    )]
    public async Task A_setting_that_does_not_affect_the_call_is_not_named(string body) =>
        Assert.Equal(
            "GET /ships: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $"app.MapGet(\"/ships\", async (NpgsqlDataSource ships, IConfiguration settings) => {{ {body} }});"
            )
        );

    [Theory]
    [InlineData("if (search.Value.UsesTides) { return 0; } return await ships.CountAsync();", "Lookup:Engine is not tides")]
    [InlineData("return search.Value.Cache.IsOn ? 0 : await ships.CountAsync();", "Lookup:Cache:IsOn is not true")]
    [InlineData(
        "switch (search.Value.Engine) { case \"a\": case \"b\": return 0; default: return await ships.CountAsync(); }",
        "Lookup:Engine is not a or b"
    )]
    [InlineData("return search.Value.Engine switch { \"a\" => await ships.CountAsync(), _ => 0 };", "Lookup:Engine is a")]
    public async Task A_settings_object_represents_its_configuration_section(string body, string expected) =>
        Assert.Equal(
            $"GET /ships: Ships if {expected}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.Configure<Search>(settings.GetSection(\"Lookup\"));",
                $"app.MapGet(\"/ships\", async (NpgsqlDataSource ships, Microsoft.Extensions.Options.IOptions<Search> search) => {{ {body} }});",
                Settings
            )
        );

    /// <summary>The last registration wins if its branch is taken.</summary>
    [Theory]
    [InlineData(
        "if (settings[\"Store\"] == \"sea\") { services.AddScoped<IStore, Sea>(); } else { services.AddScoped<IStore, Land>(); }"
    )]
    [InlineData("services.AddScoped<IStore, Land>(); if (settings[\"Store\"] == \"sea\") { services.AddScoped<IStore, Sea>(); }")]
    [InlineData(
        "services.AddScoped<IStore>(s => settings[\"Store\"] == \"sea\" ? new Sea(s.GetRequiredService<NpgsqlDataSource>()) : new Land());"
    )]
    [InlineData(
        "switch (settings[\"Store\"]) { case \"sea\": services.AddScoped<IStore, Sea>(); break; default: services.AddScoped<IStore, Land>(); break; }"
    )]
    public async Task A_setting_chooses_the_class_of_a_service(string services) =>
        Assert.Equal(
            "GET /ships: Ships if Store is sea\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                services,
                "app.MapGet(\"/ships\", (IStore store) => store.CountAsync());",
                Stores
            )
        );

    [Theory]
    [InlineData("services.AddScoped<IStore, Land>(); services.TryAddScoped<IStore, Sea>();", "")]
    [InlineData("services.TryAddScoped<IStore, Sea>(); services.TryAddScoped<IStore, Land>();", " Ships")]
    [InlineData("services.TryAddScoped<IStore, Land>(); services.AddScoped<IStore, Sea>();", " Ships")]
    public async Task A_TryAdd_registration_applies_only_if_no_earlier_one_does(string services, string needs) =>
        Assert.Equal(
            $"GET /ships:{needs}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                services,
                "app.MapGet(\"/ships\", (IStore store) => store.CountAsync());",
                Stores
            )
        );

    [Fact]
    public async Task Several_settings_decide_together() =>
        Assert.Equal(
            "GET /ships: Ships if Search:Count is true if Store is sea\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "if (settings[\"Store\"] == \"sea\") { services.AddScoped<IStore, Sea>(); } else { services.AddScoped<IStore, Land>(); }",
                "app.MapGet(\"/ships\", async (IStore store) => { if (settings.GetValue<bool>(\"Search:Count\")) { await store.CountAsync(); } });",
                Stores
            )
        );

    [Fact]
    public async Task A_class_registered_only_in_development_is_ignored() =>
        Assert.Equal(
            "GET /ships: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "if (builder.Environment.IsDevelopment()) { services.AddScoped<IStore, Land>(); } else { services.AddScoped<IStore, Sea>(); }",
                "app.MapGet(\"/ships\", (IStore store) => store.CountAsync());",
                Stores
            )
        );

    private const string Stores = """
        public interface IStore { Task<object?> CountAsync(); }
        public class Sea(NpgsqlDataSource ships) : IStore { public Task<object?> CountAsync() => ships.CountAsync(); }
        public class Land : IStore { public Task<object?> CountAsync() => Task.FromResult<object?>(0); }
        """;

    [Fact]
    public async Task Many_settings_in_an_unreachable_class_do_not_hide_the_setting_of_a_route() =>
        Assert.Contains(
            "GET /ships: Ships if Zed is true\n",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """app.MapGet("/ships", async (IConfiguration all, NpgsqlDataSource ships) => { if (all.GetValue<bool>("Zed")) await ships.CountAsync(); });""",
                $$"""
                public class Gate(IConfiguration all, NpgsqlDataSource ships) : IEndpointFilter
                {
                    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
                    {
                        {{string.Concat(
                    Enumerable.Range(10, 30).Select(i => $"if (all.GetValue<bool>(\"A{i}\")) await ships.CountAsync();")
                )}}
                        return await next(call);
                    }
                }
                """
            ),
            StringComparison.Ordinal
        );
}
