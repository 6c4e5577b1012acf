namespace Spof.Benchmarks.Generation;

/// <summary>Two programs that map all their routes in one file each. Every route of the first calls another one of the second, half of which ask a cache.</summary>
internal static class CallingRoutes
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
          <ItemGroup><PackageReference Include="StackExchange.Redis" Version="2.9.0" /></ItemGroup>
        </Project>
        """;

    /// <param name="folder">Takes the files.</param>
    /// <param name="routes">Of each program.</param>
    public static void Write(string folder, int routes)
    {
        // Digits in a path would be taken for a secret.
        string[] names =
        [
            .. Enumerable.Range(0, routes).Select(i => string.Concat($"{i}".Select(digit => (char)(digit - '0' + 'a')))),
        ];
        Put("Web/Web.csproj", Project);
        Put(
            "Web/Program.cs",
            Program(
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
            Program(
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

    private static string[] Program(string services, IEnumerable<string> routes) =>
        [
            "using StackExchange.Redis;",
            "var builder = WebApplication.CreateBuilder(args);",
            services,
            "var app = builder.Build();",
            .. routes,
            "app.Run();",
        ];
}
