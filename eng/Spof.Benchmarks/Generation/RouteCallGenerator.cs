namespace Spof.Benchmarks.Generation;

/// <summary>
/// Generates two programs that each map all their routes in one file. Every route of the first calls a different route of the
/// second, and half of those query a cache.
/// </summary>
internal static class RouteCallGenerator
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
          <ItemGroup><PackageReference Include="StackExchange.Redis" Version="2.9.0" /></ItemGroup>
        </Project>
        """;

    /// <param name="folder">The folder to write the files to.</param>
    /// <param name="routes">The number of routes in each program.</param>
    public static void Write(string folder, int routes)
    {
        // Digits in a path would be mistaken for a secret.
        string[] names =
        [
            .. Enumerable.Range(0, routes).Select(i => string.Concat($"{i}".Select(digit => (char)(digit - '0' + 'a')))),
        ];
        Put("Web/Web.csproj", Project);
        Put(
            "Web/Program.cs",
            CreateProgram(
                """builder.Services.AddHttpClient<Back>(c => c.BaseAddress = new Uri("http://back:8080")).AddStandardResilienceHandler();""",
                names.Select(name => $$"""app.MapGet("/pages/{{name}}/{id}", (string id, Back back) => back.Get_{{name}}(id));""")
            )
        );
        Put(
            "Web/Back.cs",
            [
                "public class Back(HttpClient http) {",
                .. names.Select(name =>
                    $$"""public Task<string> Get_{{name}}(string id) => http.GetStringAsync($"/things/{{name}}/{id}");"""
                ),
                "}",
            ]
        );
        Put("Back/Back.csproj", Project);
        Put(
            "Back/Program.cs",
            CreateProgram(
                """builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect("ranks:6379"));""",
                names.Select(
                    (name, i) =>
                        $$"""app.MapGet("/things/{{name}}/{id}", (string id, IConnectionMultiplexer ranks) => {{(i % 2 == 0 ? "id" : "ranks.GetDatabase().StringGet(id)")}});"""
                )
            )
        );
        Put(
            "compose.yaml",
            "services:",
            """  web: { image: acme/web:1, ports: ["80:8080"] }""",
            "  back: { image: acme/back:1 }",
            "  ranks: { image: redis:7 }"
        );

        void Put(string path, params IEnumerable<string> lines)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Join(folder, path))!);
            File.WriteAllLines(Path.Join(folder, path), lines);
        }
    }

    private static string[] CreateProgram(string services, IEnumerable<string> routes) =>
        [
            "using StackExchange.Redis;",
            "var builder = WebApplication.CreateBuilder(args);",
            services,
            "var app = builder.Build();",
            .. routes,
            "app.Run();",
        ];
}
