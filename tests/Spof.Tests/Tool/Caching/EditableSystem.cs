using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Caching;

/// <summary>
/// Two programs, two libraries and their manifests, with random edits. In the templates, <c>«a¦b»</c> marks alternatives.
/// </summary>
internal sealed partial class EditableSystem
{
    private const string Properties = """
        <PropertyGroup>
          <TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings>
          «¦<DefineConstants>AUDIT</DefineConstants>¦<NoWarn>SPOF3001;SPOF5001</NoWarn>»
        </PropertyGroup>
        """;

    private const string Framework = """<ItemGroup><FrameworkReference Include="Microsoft.AspNetCore.App" /></ItemGroup>""";

    private static readonly Dictionary<string, string> Templates = new()
    {
        [".editorconfig"] = """
            root = true
            [*.cs]
            dotnet_diagnostic.SPOF1001.severity = «warning¦none»
            spof.internal_domains = «example.org¦frankfurter.app»
            """,
        ["Core/Core.csproj"] = $"""<Project Sdk="Microsoft.NET.Sdk">{Properties}</Project>""",
        ["Core/Names.cs"] = """
            public static class Names
            {
                public const string Client = "«stock¦other»";
                public static string Host => "«https://api.frankfurter.app¦http://stock»";
                public static void Check(bool isValid) { «¦if (!isValid) throw new InvalidOperationException();» }
            }
            """,
        ["Clients/Clients.csproj"] = $"""
            <Project Sdk="Microsoft.NET.Sdk">{Properties}{Framework}
              <ItemGroup><ProjectReference Include="../Core/Core.csproj" /></ItemGroup>
            </Project>
            """,
        ["Clients/Rates.cs"] = """
            public interface IRates { Task<string> ReadAsync(«¦int days = 1»); }
            public class FixedRates : IRates { public Task<string> ReadAsync(«¦int days = 1») => Task.FromResult("1"); }
            public class Rates(IHttpClientFactory clients) : IRates
            {
                public async Task<string> ReadAsync(«¦int days = 1»)
                {
                    try { return await clients.CreateClient(Names.Client).GetStringAsync("/«items¦prices»"); }
                    catch («HttpRequestException¦Exception¦FormatException») { «¦Names.Check(false);» return "none"; }
                }
            }
            """,
        ["Clients/Setup.cs"] = """
            using Microsoft.Extensions.DependencyInjection;
            public static class Setup
            {
                public static void AddStock(this IServiceCollection services, string address) =>
                    services.AddHttpClient("stock", client =>
                    {
                        client.BaseAddress = new Uri(«address¦Names.Host»);
                        client.Timeout = TimeSpan.FromSeconds(«2¦200»);
                    });
            }
            """,
        ["Desk/Desk.csproj"] = CreateProgramProject(),
        ["Desk/Program.cs"] = """
            var builder = WebApplication.CreateBuilder(args);
            «builder.Services.AddStock(builder.Configuration["Stock"]!);¦builder.Services.AddStock("http://stock");¦»
            builder.Services.AddSingleton<IRates, «Rates¦FixedRates»>();
            var app = builder.Build();
            app.MapGet("/«rates¦quotes»", (IRates rates) => rates.ReadAsync());
            #if AUDIT
            app.MapGet("/audit", () => new HttpClient().GetStringAsync(Names.Host));
            #endif
            app.Run();
            """,
        ["Desk/appsettings.json"] = """{ "Stock": "«http://stock¦https://api.stripe.com¦http://10.0.0.7»" }""",
        ["Stock/Stock.csproj"] = CreateProgramProject(),
        ["Stock/Program.cs"] = """
            var builder = WebApplication.CreateBuilder(args);
            «¦builder.Services.AddStock(Names.Host);¦builder.Services.AddSession();»
            builder.Services.AddSingleton<Rates>();
            var app = builder.Build();
            app.MapGet("/items", () => "«one¦two»");
            app.MapGet("/prices", (Rates rates) => «rates.ReadAsync()¦1»);
            app.Run();
            """,
        ["k8s.yaml"] = CreateManifests("desk", "LoadBalancer") + CreateManifests("stock", "ClusterIP"),
    };

    private readonly string _root;
    private readonly Random _random;
    private readonly Dictionary<string, int[]> _choices;

    /// <summary>Writes the system, with the first of all alternatives.</summary>
    public EditableSystem(string root, Random random)
    {
        (_root, _random) = (root, random);
        _choices = Templates.ToDictionary(file => file.Key, file => new int[Alternatives.Count(file.Value)]);
        foreach (var path in Templates.Keys)
        {
            Write(path, Render(path));
        }
    }

    [GeneratedRegex("«(.*?)»")]
    private static partial Regex Alternatives { get; }

    /// <summary>Edits one file, and returns a description. The next edit of the same file repairs any damage.</summary>
    public string EditRandomly()
    {
        var path = Templates.Keys.ElementAt(_random.Next(Templates.Count));
        var renamedPath = Path.ChangeExtension(path, ".Old" + Path.GetExtension(path));
        File.Delete(Path.Join(_root, path));
        File.Delete(Path.Join(_root, renamedPath));
        _choices[path][_random.Next(_choices[path].Length)]++;
        var text = Render(path);
        switch (_random.Next(20))
        {
            case 0:
                return $"delete {path}";
            case 1:
                Write(renamedPath, text);
                return $"rename {path}";
            case 2:
                Write(path, text[.._random.Next(text.Length)]);
                return $"truncate {path}";
            case 3 or 4:
                Write(path, "\n" + text);
                return $"move the lines of {path}";
            default:
                Write(path, text);
                return $"change {path}";
        }
    }

    private static string CreateProgramProject() =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">{Properties}
              <ItemGroup><ProjectReference Include="../Clients/Clients.csproj" /></ItemGroup>
              <ItemGroup>«¦<PackageReference Include="Npgsql" Version="8.0.0" />»</ItemGroup>
            </Project>
            """;

    private static string CreateManifests(string name, string serviceType) =>
        $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: {{name}} }
            spec:
              replicas: «1¦3»
              selector: { matchLabels: { app: {{name}} } }
              template:
                metadata: { labels: { app: {{name}} } }
                spec: { containers: [{ name: main, image: acme/{{name}} }] }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: {{name}} }
            spec: { type: {{serviceType}}, selector: { app: {{name}} }, ports: [{ port: 80 }] }
            ---

            """;

    private string Render(string path)
    {
        var index = 0;
        return Alternatives.Replace(Templates[path], match =>
        {
            var options = match.Groups[1].Value.Split('¦');
            return options[_choices[path][index++] % options.Length];
        });
    }

    private void Write(string path, string text)
    {
        var file = new FileInfo(Path.Join(_root, path));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, text);
    }
}
