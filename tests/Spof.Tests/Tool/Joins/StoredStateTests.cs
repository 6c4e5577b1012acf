using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Replicas differ if a request leaves data in memory that a later request needs.</summary>
public sealed class StoredStateTests
{
    private const string Routes = """
        app.MapPut("/", (INotes notes, string id, Stream body) => notes.Write(id, body));
        app.MapGet("/", (INotes notes, string id) => notes.Read(id));
        """;

    [Theory]
    [InlineData(
        "ConcurrentDictionary<string, MemoryStream> m = []",
        "body.CopyTo(m.GetOrAdd(id, _ => new()));",
        "m[id].ToArray()",
        true
    )]
    [InlineData(
        "List<Item> m = JsonSerializer.Deserialize<List<Item>>(File.ReadAllText(\"seed\"))",
        "m[0].Name = id;",
        "m[0].Name",
        true
    )]
    [InlineData(
        "List<Item> m = JsonSerializer.Deserialize<List<Item>>(File.ReadAllText(\"seed\"))",
        "m[0].Name = id; File.WriteAllText(\"seed\", id);",
        "m[0].Name",
        false
    )]
    [InlineData(
        "ConcurrentDictionary<string, string> m = []",
        "m[\"a\"] = id;",
        "m.GetOrAdd(id, _ => settings.GetValue<string>(\"Default\"))",
        true
    )]
    [InlineData(
        "ConcurrentDictionary<string, string> m = []",
        "m[\"a\"] = id;",
        "m.GetOrAdd(id, _ => File.ReadAllText(id))",
        false
    )]
    [InlineData("ConcurrentQueue<string> m = []", "m.Enqueue(id);", "m.TryDequeue(out var work) ? work : null", false)]
    public async Task Only_data_that_cannot_be_loaded_again_blocks_scaling(string field, string write, string read, bool isState)
    {
        var notes = $$"""
            class Notes(IConfiguration settings) : INotes
            {
                readonly {{field}};
                public void Write(string id, Stream body) { {{write}} }
                public object Read(string id) => {{read}};
            }
            """;

        Assert.Equal(
            isState,
            await CreateSystem("builder.Services.AddSingleton<INotes, Notes>();", notes).GetFindingAsync("SPOF4001") is not null
        );
    }

    [Theory]
    [InlineData("builder.Services.AddScoped<INotes, Notes>();", FindingLevel.Warning)]
    [InlineData("builder.Services.Scan(scan => scan.FromEntryAssembly());", FindingLevel.Warning)]
    [InlineData(
        "builder.Services.AddScoped<INotes, NoNotes>(); builder.Services.Scan(scan => scan.FromEntryAssembly());",
        FindingLevel.Note
    )]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) builder.Services.AddScoped<INotes, Notes>(); else builder.Services.AddScoped<INotes, NoNotes>();",
        null
    )]
    public async Task Static_members_are_state_only_if_production_may_create_their_class(string setup, FindingLevel? expected)
    {
        const string Notes = """
            class NoNotes : INotes { public void Write(string id, Stream body) { } public object Read(string id) => id; }
            class Notes : INotes { static List<string> m = []; public void Write(string id, Stream body) => m.Add(id); public object Read(string id) => m[0]; }
            """;

        var assessment = await CreateSystem(setup, Notes).ScanAsync();

        Assert.Equal(expected, assessment.System.CodeFindings.SingleOrDefault(finding => finding.RuleId == "SPOF4001")?.Level);
    }

    [Theory]
    [InlineData("AssignableTo<INotes>()", "WithSingletonLifetime", FindingLevel.Warning)]
    [InlineData("Where(type => type.IsPublic)", "WithSingletonLifetime", FindingLevel.Note)]
    [InlineData("AssignableTo<Notes>()", "WithSingletonLifetime", FindingLevel.Warning)]
    [InlineData("AssignableTo<INotes>().InNamespaceOf<Item>()", "WithSingletonLifetime", FindingLevel.Note)]
    [InlineData("AssignableTo(typeof(INotes))", "WithSingletonLifetime", FindingLevel.Warning)]
    [InlineData("AssignableTo<Other.INotes>()", "WithSingletonLifetime", null)]
    [InlineData("AssignableTo<Item>()", "WithSingletonLifetime", null)]
    [InlineData("AssignableTo<INotes>()", "WithScopedLifetime", null)]
    public async Task An_assembly_scan_can_register_a_singleton(string filter, string lifetime, FindingLevel? expected)
    {
        const string Notes =
            "class Notes : INotes { List<string> m = []; public void Write(string id, Stream body) => m.Add(id); public object Read(string id) => m[0]; }";
        var setup =
            $"builder.Services.Scan(scan => scan.FromEntryAssembly().AddClasses(all => all.{filter}).AsImplementedInterfaces().{lifetime}());";

        Assert.Equal(
            expected,
            (await CreateSystem(setup, Notes + "namespace Other { interface INotes; }").GetFindingAsync("SPOF4001"))?.Level
        );
    }

    [Theory]
    [InlineData("AddClasses().AsSelf().WithSingletonLifetime()", FindingLevel.Note)]
    [InlineData("AddClasses().AsSelf().WithLifetime(ServiceLifetime.Singleton)", FindingLevel.Note)]
    [InlineData("AddClasses().AsSelf().WithLifetime(ServiceLifetime.Scoped)", null)]
    [InlineData("AddClasses().AsImplementedInterfaces().WithSingletonLifetime()", null)]
    [InlineData(
        "RegisterAssemblyTypes(Assembly.GetEntryAssembly()).AssignableTo<Notes>().SingleInstance()",
        FindingLevel.Warning
    )]
    [InlineData("RegisterAssemblyTypes(Assembly.GetEntryAssembly()).Where(IsStore).SingleInstance()", FindingLevel.Note)]
    [InlineData("RegisterAssemblyTypes(Assembly.GetEntryAssembly()).AssignableTo<Notes>()", null)]
    public async Task An_assembly_scan_can_register_a_class_without_an_interface(string scan, FindingLevel? expected)
    {
        const string Notes = """
            class Notes
            {
                readonly List<string> m = [];
                public void Write(string id, Stream body) => m.Add(id);
                public object Read(string id) => m[0];
            }
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                $"builder.Services.Scan(scan => scan.{scan});",
                Routes.Replace("INotes", "[FromServices] Notes"),
                Notes
            )
            .AddUsings("desk", "Microsoft.AspNetCore.Mvc", "System.Reflection")
            .Deploy("desk", 2);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4001"))?.Level);
    }

    [Theory]
    [InlineData("true", FindingLevel.Warning)]
    [InlineData("false", FindingLevel.Note)]
    public async Task State_is_uncertain_if_a_setting_turns_its_writer_off(string setting, FindingLevel expected)
    {
        const string Routes = """
            if (app.Configuration.GetValue<bool>("CanSeed")) app.MapPut("/", (string id, string text) => Notes.Write(id, text));
            app.MapGet("/", (string id) => Notes.Read(id));
            """;
        const string Notes = """
            static class Notes
            {
                static readonly Dictionary<string, string> m = [];
                public static void Write(string id, string text) => m[id] = text;
                public static string Read(string id) => m[id];
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", Routes, Notes)
            .Deploy("desk", 2, SmallSystem.FormatVariable("CanSeed", setting));

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4001"))!.Level);
    }

    [Fact]
    public async Task Each_group_of_cache_entries_has_its_own_finding()
    {
        const string Carts = """
            app.MapPut("/carts", (IMemoryCache c, string id, string text) => { c.Set("carts:" + id, text); });
            app.MapGet("/carts", (IMemoryCache c, string id) => c.Get<string>("carts:" + id));

            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", Carts + Carts.Replace("carts", "orders"))
            .AddUsings("desk", "Microsoft.Extensions.Caching.Memory")
            .Deploy("desk", 2);

        var findings = (await system.ScanAsync()).Findings.Where(f => f is { RuleId: "SPOF4001", Level: FindingLevel.Warning });

        Assert.Equal(["IMemoryCache[carts]", "IMemoryCache[orders]"], findings.Select(f => f.Message.Split('\'')[1]).Order());
    }

    [Fact]
    public async Task Connections_need_a_backplane_before_a_second_instance()
    {
        const string Notes = """
            class Notes : INotes
            {
                readonly Dictionary<string, StreamWriter> m = [];
                public void Write(string id, Stream body) => m[id] = new(body);
                public object Read(string id) => m[id].WriteAsync("hello");
            }
            """;

        var finding = await CreateSystem("builder.Services.AddSingleton<INotes, Notes>();", Notes)
            .Deploy("desk", 1)
            .GetFindingAsync("SPOF7001");

        Assert.StartsWith("Add a backplane for the messages of Notes, then", finding!.Fix, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SPOF4004", 1, FindingLevel.Note)]
    [InlineData("SPOF4004", 2, FindingLevel.Warning)]
    [InlineData("SPOF4005", 1, FindingLevel.Note)]
    [InlineData("SPOF4005", 2, FindingLevel.Warning)]
    public async Task Forms_and_hubs_are_a_warning_only_with_several_instances(string rule, int replicas, FindingLevel expected)
    {
        const string Setup = "builder.Services.AddSignalR();\nbuilder.Services.AddAntiforgery();";
        const string Routes = """app.MapHub<Chat>("/chat"); app.MapGet("/", (IAntiforgery forms) => 1);""";
        const string Hub = """class Chat : Hub { public Task SendAsync() => Clients.All.SendAsync("hello"); }""";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Routes, Hub)
            .AddUsings("desk", "Microsoft.AspNetCore.Antiforgery", "Microsoft.AspNetCore.SignalR")
            .Deploy("desk", replicas);

        Assert.Equal(expected, (await system.GetFindingAsync(rule))!.Level);
    }

    [Theory]
    [InlineData("Guid.NewGuid().ToString()", 5, 1, FindingLevel.Note)]
    [InlineData("Guid.NewGuid().ToString()", 5, 2, FindingLevel.Warning)]
    [InlineData("id", 5, 2, FindingLevel.Note)]
    [InlineData("id", 600, 1, FindingLevel.Warning)]
    public async Task Only_a_hand_over_depends_on_the_number_of_instances(
        string key,
        int minutes,
        int replicas,
        FindingLevel expected
    )
    {
        var routes = $$"""
            app.MapPut("/", (IMemoryCache cache, string id, string text) => { cache.Set({{key}}, text, TimeSpan.FromMinutes({{minutes}})); });
            app.MapGet("/", (IMemoryCache cache, string id) => cache.Get<string>(id));
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", routes)
            .AddUsings("desk", "Microsoft.Extensions.Caching.Memory")
            .Deploy("desk", replicas);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4001"))!.Level);
    }

    [Theory]
    [InlineData("""if (!tokens.TryGetValue(id, out var token)) return "sign in"; if (token.Length < 9)""", true)]
    [InlineData("if (!tokens.TryGetValue(id, out var token) || token.Length < 9)", false)]
    public async Task Refreshing_an_entry_does_not_restore_a_missing_one(string test, bool isState)
    {
        var routes = $$"""
            var tokens = new Dictionary<string, string>();
            app.MapPut("/", (string id, string token) => { tokens[id] = token; });
            app.MapGet("/", (string id) => { {{test}} token = File.ReadAllText(id); return token; });
            """;

        Assert.Equal(isState, await FindStateAsync(routes) is not null);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("""app.MapGet("/last", (string id) => Last.Get(id));""", true)]
    public async Task A_copy_that_only_a_catch_clause_reads_is_a_fallback(string route, bool isState)
    {
        const string Route = """
            app.MapGet("/", (string id) =>
            {
                try { var text = File.ReadAllText(id); Last.Put(id, text); return text; } catch { return Last.Get(id) ?? ""; }
            });
            """;
        const string Last = """
            static class Last
            {
                static readonly Dictionary<string, string> m = [];
                public static void Put(string id, string text) => m[id] = text;
                public static string Get(string id) => m.GetValueOrDefault(id);
            }
            """;

        Assert.Equal(isState, await FindStateAsync(Route + route, Last) is not null);
    }

    [Theory]
    [InlineData("IOptions", "shop.Value", true)]
    [InlineData("IOptionsMonitor", "var options = shop.CurrentValue; options", true)]
    [InlineData("IOptionsSnapshot", "shop.Value", false)]
    [InlineData("IOptions", "var copy = new Shop { Discount = shop.Value.Discount }; copy", false)]
    public async Task Shared_options_that_a_request_changes_are_state(string provider, string target, bool isState)
    {
        var routes = $$"""
            app.MapPut("/", (decimal discount, {{provider}}<Shop> shop) => { {{target}}.Discount = discount; });
            app.MapGet("/", (IOptions<Shop> shop, IOptionsMonitor<Shop> live) => shop.Value.Discount + live.CurrentValue.Discount);
            """;

        Assert.Equal(isState, await FindStateAsync(routes, "class Shop { public decimal Discount { get; set; } }") is not null);
    }

    [Theory]
    [InlineData("AddMinutes(5)", "entry.Until > DateTime.UtcNow", true)]
    [InlineData("AddDays(5)", "entry.Until > DateTime.UtcNow", false)]
    [InlineData("AddMinutes(5)", "code > 0", false)]
    public async Task An_entry_expires_if_its_readers_compare_its_deadline(string lifetime, string test, bool isShortLived)
    {
        var routes = $$"""
            var codes = new Dictionary<string, (int Code, DateTime Until)>();
            app.MapPut("/", (string id, int code) => { codes[id] = (code, DateTime.UtcNow.{{lifetime}}); });
            app.MapGet("/", (string id, int code) => codes.TryGetValue(id, out var entry) && {{test}} && entry.Code == code);
            """;

        Assert.Equal(isShortLived, await FindStateAsync(routes) is null);
    }

    [Fact]
    public async Task Inline_middleware_is_named_as_the_reader()
    {
        const string Routes = """
            var revoked = new HashSet<string>();
            app.Use(async (context, next) => { if (!revoked.Contains(context.Request.Path)) await next(); });
            app.MapPut("/", (string path) => { revoked.Add(path); });
            """;

        Assert.Equal("middleware", (await FindStateAsync(Routes))!.Reader);
    }

    [Theory]
    [InlineData("Directory.GetCurrentDirectory()", true)]
    [InlineData("Path.GetTempPath()", false)]
    public async Task A_path_is_followed_from_one_library_through_an_interface_to_the_writer_in_another(string root, bool isState)
    {
        var paths = $$"""
            using System.IO;
            public static class Folders { public static readonly string Images = Path.Combine({{root}}, "images"); }
            """;
        const string Disk = """
            using System.IO;
            public interface IFiles { void Save(string folder, string name, byte[] data); }
            public class Disk : IFiles
            {
                public void Save(string folder, string name, byte[] data) => File.WriteAllBytes(Path.Combine(folder, name), data);
            }
            """;
        const string Routes = """
            app.UseStaticFiles();
            app.MapPut("/{name}", (IFiles files, string name, byte[] data) => files.Save(Folders.Images, name, data));
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddSingleton<IFiles, Disk>();", Routes)
            .AddProgram("post", "", SmallSystemParts.Plain)
            .AddLibrary("paths", paths, "desk")
            .AddLibrary("disk", Disk, "desk", "post")
            .Deploy("desk", 2);

        Assert.Equal(isState ? FindingLevel.Warning : null, (await system.GetFindingAsync("SPOF4011"))?.Level);
    }

    private static async Task<StateHolder?> FindStateAsync(string routes, string types = "")
    {
        var system = new SmallSystem().AddProgram("desk", "", routes, types).AddUsings("desk", "Microsoft.Extensions.Options");
        return (await system.ScanAsync()).System.Projects[0].State.SingleOrDefault(state => state.IsCritical);
    }

    private static SmallSystem CreateSystem(string setup, string notes) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                setup,
                Routes,
                "interface INotes { void Write(string id, Stream body); object Read(string id); }\nclass Item { public string Name; }\n"
                    + notes
            )
            .AddUsings("desk", "System.Collections.Concurrent", "System.Text.Json")
            .Deploy("desk", 2);
}
