using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>
/// A small sample web program with a ships database, a Redis cache of tides and a weather service. Its packages are not restored.
/// </summary>
internal static class SampleWebApp
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Npgsql.DependencyInjection" Version="10.0.0" /><PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="10.0.0" />
            <PackageReference Include="StackExchange.Redis" Version="2.9.0" />
            <PackageReference Include="MediatR" Version="13.0.0" /><PackageReference Include="Hangfire.PostgreSql" Version="1.20.0" />
            <Using Include="Npgsql" /><Using Include="Microsoft.EntityFrameworkCore" /><Using Include="StackExchange.Redis" /><Using Include="MediatR" /><Using Include="Hangfire" /><Using Include="Microsoft.AspNetCore.Mvc" />
            <Using Include="Microsoft.AspNetCore.Authorization" />
          </ItemGroup>
        </Project>
        """;

    private const string Setup = """
        var builder = WebApplication.CreateBuilder(args);
        var (services, settings) = (builder.Services, builder.Configuration);
        services.AddNpgsqlDataSource(settings.GetConnectionString("Ships")!);
        services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect("tides,abortConnect=false"));
        services.AddHttpClient<Weather>(c => c.BaseAddress = new Uri(settings["Services:Weather"]!));

        """;

    private const string Clients = """
        public class Weather(HttpClient client) { public Task<string> NowAsync() => client.GetStringAsync("now"); }

        public static class Ask
        {
            public static async Task<object?> CountAsync(this NpgsqlDataSource ships)
            {
                await using var command = ships.CreateCommand("select count(*) from ships");
                return await command.ExecuteScalarAsync();
            }
        }

        """;

    /// <summary>
    /// Returns one line per entry point that lists its dependencies by the last word of their address. The strength follows
    /// unless it is hard.
    /// </summary>
    /// <param name="services">The lines that register services.</param>
    /// <param name="routes">The lines that map routes on <c>app</c>.</param>
    /// <param name="code">The types of the program.</param>
    /// <param name="files">Additional files, by path and text.</param>
    public static async Task<string> DescribeDependenciesAsync(
        string services,
        string routes,
        string code = "",
        params (string Path, string Text)[] files
    ) => Describe(await ReadAsync(services, routes, code, files));

    /// <summary>Analyzes the program. The parameters are those of <see cref="DescribeDependenciesAsync"/>.</summary>
    public static async Task<CodeProject> ReadAsync(
        string services,
        string routes,
        string code,
        params (string Path, string Text)[] files
    )
    {
        var declaresControllers = code.Contains("Controller", StringComparison.Ordinal);
        if (declaresControllers && !routes.Contains("MapController", StringComparison.Ordinal))
        {
            routes += """app.MapControllerRoute("default", "{controller}/{action}");""";
        }

        using var repository = new Repository()
            .AddFile("Harbour.csproj", Project)
            .AddFile("Program.cs", $"{Setup}{services}\nvar app = builder.Build();\n{routes}\napp.Run();\n")
            .AddFile("Code.cs", Clients + code);
        foreach (var (path, text) in files)
        {
            repository.AddFile(path, text);
        }

        var model = await repository.ReadAsync();
        Assert.DoesNotContain(model.Gaps, g =>
            g.IsInternalError || g.Reason.Contains("could not be read completely", StringComparison.Ordinal)
        );
        return Assert.Single(model.Projects);
    }

    /// <summary>Lists the dependencies of each entry point.</summary>
    public static string Describe(CodeProject project)
    {
        var names = project.Dependencies.ToDictionary(
            d => d.Id,
            d => d.Address.Key?.Split(':')[^1] ?? d.Address.Endpoints.FirstOrDefault()?.Host ?? "unknown"
        );
        return string.Join(
            '\n',
            project.Entries.Select(e =>
                $"{e.Name}: {string.Join(", ", e.Needs.OrderByDescending(n => n.Level).ThenBy(n => names[n.Dependency], StringComparer.Ordinal)
            .Select(n => names[n.Dependency] + (n.Level == DependencyStrength.Hard ? "" : $" ({n.Level})") + FormatCondition(n.When)))}".TrimEnd()
            )
        );
    }

    private static string FormatCondition(SettingCondition? when) =>
        when is null
            ? ""
            : $" if {when.Key} is {(when.IsOneOf ? "" : "not ")}{string.Join(" or ", when.Values.Select(v => v.Length == 0 ? "unset" : v))}{FormatCondition(when.And)}";
}
