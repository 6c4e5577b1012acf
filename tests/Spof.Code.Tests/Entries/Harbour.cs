using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests.Entries;

/// <summary>A small web program with a database of ships, a Redis of tides and a service for the weather, whose packages were never restored.</summary>
internal static class Harbour
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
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

    /// <summary>What each entry needs, one a line, by the last word of the address; how much stands behind what is not hard.</summary>
    /// <param name="services">Lines that register services.</param>
    /// <param name="routes">Lines that map routes on <c>app</c>.</param>
    /// <param name="code">Types of the program.</param>
    /// <param name="files">Further files, by path and text.</param>
    public static async Task<string> NeedsAsync(
        string services,
        string routes,
        string code = "",
        params (string Path, string Text)[] files
    ) => Describe(await ReadAsync(services, routes, code, files));

    /// <summary>Analyzes the program. The parameters are those of <see cref="NeedsAsync"/>.</summary>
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
            .With("Harbour.csproj", Project)
            .With("Program.cs", $"{Setup}{services}\nvar app = builder.Build();\n{routes}\napp.Run();\n")
            .With("Code.cs", Clients + code);
        foreach (var (path, text) in files)
        {
            repository.With(path, text);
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
            d => d.Address.Key?.Split(':')[^1] ?? d.Address.Endpoints[0].Host
        );
        return string.Join(
            '\n',
            project.Entries.Select(e =>
                $"{e.Name}: {string.Join(", ", e.Needs.OrderByDescending(n => n.Level).ThenBy(n => names[n.Dependency], StringComparer.Ordinal)
            .Select(n => names[n.Dependency] + (n.Level == NeedLevel.Hard ? "" : $" ({n.Level})") + Condition(n.When)))}".TrimEnd()
            )
        );
    }

    private static string Condition(SettingCondition? when) =>
        when is null
            ? ""
            : $" if {when.Key} is {(when.IsOneOf ? "" : "not ")}{string.Join(" or ", when.Values.Select(v => v.Length == 0 ? "unset" : v))}{Condition(when.And)}";
}
