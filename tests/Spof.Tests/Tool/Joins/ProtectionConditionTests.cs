using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>A condition on protection has the same effect in every form, for every rule, and in a program or its library.</summary>
public sealed class ProtectionConditionTests
{
    private const string Types = """
        using Microsoft.AspNetCore.DataProtection;
        using Microsoft.EntityFrameworkCore;
        using Microsoft.Extensions.Configuration;
        using Microsoft.Extensions.DependencyInjection;
        using Npgsql.EntityFrameworkCore.PostgreSQL.Infrastructure;

        public class Db : DbContext;
        public class Mill(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("/"); }
        """;

    private const string Routes = """
        app.UseSession();
        app.MapGet("/cart", (HttpContext context) => context.Session.GetString("cart"));
        app.MapGet("/mill", (Mill mill) => mill.GetAsync());
        app.MapPost("/", (Db db) => db.SaveChangesAsync());
        """;

    private static readonly string[] RuleIds = ["SPOF2003", "SPOF3001", "SPOF4003", "SPOF4004"];

    private static readonly string[] Packages =
    [
        "Npgsql.EntityFrameworkCore.PostgreSQL",
        "Microsoft.Extensions.Http.Resilience",
        "Microsoft.Extensions.Caching.StackExchangeRedis",
    ];

    [Theory]
    [InlineData("if (on) PROTECT;", null)]
    [InlineData("if (off) PROTECT;", FindingLevel.Warning)]
    [InlineData("if (unknown) PROTECT;", FindingLevel.Note)]
    [InlineData("if (on && unknown) PROTECT;", FindingLevel.Note)]
    [InlineData("if (off || on) PROTECT;", null)]
    [InlineData("if (off) PROTECT; else if (!on) PROTECT;", FindingLevel.Warning)]
    [InlineData("if (unknown) PROTECT; else PROTECT;", null)]
    [InlineData("if (on) return; PROTECT;", FindingLevel.Warning)]
    [InlineData("if (off) return; PROTECT;", null)]
    [InlineData("if (off) Protect(target);", FindingLevel.Warning)]
    [InlineData("if (on) Protect(target);", null)]
    [InlineData("if (never) PROTECT;", FindingLevel.Warning)]
    public async Task Protection_counts_where_its_condition_holds(string code, FindingLevel? expected)
    {
        var single = AddHost(new(), "desk", isOn: true).AddFile("desk/Setup.cs", CreateSetup(code));
        var layered = AddHost(new(), "desk", isOn: true).AddLibrary("parts", CreateSetup(code), "desk");

        Assert.Equal(RuleIds.Select(_ => expected), await GetLevelsAsync(single));
        Assert.Equal(RuleIds.Select(_ => expected), await GetLevelsAsync(layered));
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, FindingLevel.Warning)]
    public async Task Each_host_of_a_shared_library_has_its_own_settings(bool isOnInSecondHost, FindingLevel? expected)
    {
        var system = AddHost(AddHost(new(), "desk", isOn: true), "till", isOnInSecondHost)
            .AddLibrary("parts", CreateSetup("if (on) PROTECT;"), "desk", "till");

        Assert.Equal(RuleIds.Select(_ => expected), await GetLevelsAsync(system));
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, FindingLevel.Warning)]
    public async Task The_keys_of_a_shared_library_protect_the_cookies_of_a_host_that_turns_them_on(
        bool isOn,
        FindingLevel? expected
    )
    {
        const string Setup = """
            builder.Services.AddAuthentication().AddCookie();
            SPOF4004.AddSPOF4004(builder.Services, builder.Configuration, false);
            """;
        var system = AddHost(AddHost(new(), "desk", isOn: true), "till", isOn)
            .AddProgram("till", Setup, SmallSystemParts.Plain)
            .AddLibrary("parts", CreateSetup("if (on) PROTECT;"), "desk", "till");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, FindingLevel.Warning)]
    public async Task Each_host_needs_a_cache_for_the_sessions_of_a_shared_library(bool hasSecondCache, FindingLevel? expected)
    {
        const string Sessions = "SPOF4003.AddSPOF4003(builder.Services, builder.Configuration, false);";
        const string Cache = "builder.Services.AddStackExchangeRedisCache(options => { });";
        var system = AddHost(AddHost(new(), "desk", isOn: true), "till", isOn: true)
            .AddProgram("desk", Sessions + Cache, Routes, "", Packages)
            .AddProgram("till", hasSecondCache ? Sessions + Cache : Sessions, Routes, "", Packages)
            .AddLibrary("parts", CreateSetup(""), "desk", "till");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4003"))?.Level);
    }

    [Fact]
    public async Task A_timeout_does_not_replace_retries_that_are_turned_off()
    {
        const string Timeout =
            """AddHttpClient<Mill>(); target.AddResilienceHandler("a", p => p.AddTimeout(TimeSpan.FromSeconds(5)));""";
        var setup = CreateSetup("if (off) PROTECT;").Replace("AddHttpClient<Mill>();", Timeout);
        var system = AddHost(new(), "desk", isOn: true).AddFile("desk/Setup.cs", setup).AddUsings("desk", "Polly");

        var finding = await system.GetFindingAsync("SPOF3001");

        Assert.Equal(FindingLevel.Warning, finding?.Level);
        Assert.StartsWith("Make production run the call at desk/Setup.cs:", finding!.Fix, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("on", null)]
    [InlineData("off", FindingLevel.Warning)]
    [InlineData("unknown", FindingLevel.Note)]
    public async Task A_strategy_inside_a_handler_has_its_own_condition(string condition, FindingLevel? expected)
    {
        var handler = $$"""AddResilienceHandler("a", p => { if ({{condition}}) p.AddRetry(new()); })""";
        var setup = CreateSetup("PROTECT;").Replace("AddStandardResilienceHandler()", handler);
        var system = AddHost(new(), "desk", isOn: true).AddFile("desk/Setup.cs", setup).AddUsings("desk", "Polly");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF3001"))?.Level);
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, FindingLevel.Warning)]
    public async Task A_host_that_is_a_class_library_has_its_own_settings(bool isOn, FindingLevel? expected)
    {
        const string Project = """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><OutputType>Library</OutputType><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><AWSProjectType>Lambda</AWSProjectType></PropertyGroup>
              <ItemGroup></ItemGroup>
            </Project>
            """;
        const string Startup = """
            public class Startup(IConfiguration settings)
            {
                public void ConfigureServices(IServiceCollection services) => SPOF3001.AddSPOF3001(services, settings, false);
                public void Configure(IApplicationBuilder app) => app.UseEndpoints(e => e.MapGet("/", (Mill m) => m.GetAsync()));
            }
            """;
        var system = AddHost(AddHost(new(), "desk", isOn: true), "till", isOn)
            .AddFile("till/till.csproj", Project)
            .AddFile("till/Program.cs", Startup)
            .AddLibrary("parts", CreateSetup("if (on) PROTECT;"), "desk", "till");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF3001"))?.Level);
    }

    private static SmallSystem AddHost(SmallSystem system, string name, bool isOn)
    {
        var setup = string.Join(
            '\n',
            RuleIds.Select(rule => $"{rule}.Add{rule}(builder.Services, builder.Configuration, false);")
        );
        return system
            .AddProgram(name, setup, Routes, "", Packages)
            .Deploy(name, 2, $"env: [{{ name: IsOn, value: '{isOn}' }}, {{ name: IsOff, value: 'false' }}]");
    }

    private static string CreateSetup(string code)
    {
        return string.Join(
            '\n',
            Types,
            CreateClass(
                "SPOF2003",
                """services.AddDbContext<Db>(db => db.UseNpgsql("Host=db", target => { CODE }));""",
                "NpgsqlDbContextOptionsBuilder",
                "EnableRetryOnFailure()"
            ),
            CreateClass(
                "SPOF3001",
                "var target = services.AddHttpClient<Mill>(); CODE",
                "IHttpClientBuilder",
                "AddStandardResilienceHandler()"
            ),
            CreateClass(
                "SPOF4003",
                "var target = services.AddSession().AddDistributedMemoryCache(); CODE",
                "IServiceCollection",
                "AddStackExchangeRedisCache(options => { })"
            ),
            CreateClass(
                "SPOF4004",
                "services.AddAuthentication().AddCookie(); var target = services.AddDataProtection(); CODE",
                "IDataProtectionBuilder",
                """PersistKeysToFileSystem(new DirectoryInfo(@"\\files\keys"))"""
            )
        );

        string CreateClass(string rule, string registration, string builder, string protection)
        {
            var helper = code.Contains("Protect(", StringComparison.Ordinal)
                ? $"static void Protect({builder} target) => target.{protection};"
                : "";
            return $$"""
                public static class {{rule}}
                {
                    public static void Add{{rule}}(IServiceCollection services, IConfiguration settings, bool never)
                    {
                        var on = settings.GetValue<bool>("IsOn");
                        var off = settings.GetValue<bool>("IsOff");
                        var unknown = File.Exists("flag");
                        {{registration.Replace("CODE", code.Replace("PROTECT", $"target.{protection}"))}}
                    }

                    {{helper}}
                }
                """;
        }
    }

    private static async Task<IEnumerable<FindingLevel?>> GetLevelsAsync(SmallSystem system)
    {
        var levels = (await system.ScanAsync()).Findings.ToLookup(
            finding => finding.RuleId,
            finding => (FindingLevel?)finding.Level
        );
        return RuleIds.Select(rule => levels[rule].Max());
    }
}
