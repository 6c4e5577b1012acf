using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Spof.Libraries;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class VolatileStoreRuleTests
{
    private const string Catalog = """
        {
          "libraries": [{
            "packages": ["Flowmill"],
            "volatileStores": [
              {
                "defaultOf": { "method": "AddDrafts" },
                "defaultBeforeVersion": 3,
                "selectedBy": { "property": "Storage", "value": "Memory" },
                "replacedBy": [{ "property": "Storage" }, { "method": "Use*Drafts" }, { "service": "IDraftStore" }],
                "content": "drafts",
                "fix": "Call 'UseSqlDrafts'."
              },
              { "kind": "backplane", "replacedBy": { "method": "AddRelay" } },
              { "kind": "cache", "replacedBy": { "method": "AddRelay" } },
              { "kind": "keys", "replacedBy": { "method": "AddRelay" } }
            ]
          }]
        }
        """;

    private static readonly Dictionary<int, MetadataReference> Packages = new() { [2] = EmitPackage(2), [3] = EmitPackage(3) };

    [Theory]
    [InlineData(2, "services.[|AddDrafts|]();")]
    [InlineData(3, "services.AddDrafts();")]
    [InlineData(2, "services.AddDrafts().Storage = [|Storage.Memory|];")]
    [InlineData(3, "services.AddDrafts().Storage = [|Storage.Memory|];")]
    public Task A_default_depends_on_the_version_and_a_selection_does_not(int version, string setup) =>
        VerifyAsync(setup, version: version);

    [Theory]
    [InlineData("services.AddDrafts().UseSqlDrafts();")]
    [InlineData("services.AddDrafts().Storage = Enum.Parse<Storage>(args[0]);")]
    [InlineData("services.AddDrafts(); services.AddSingleton<IDraftStore>(_ => null!);")]
    public Task A_default_that_code_replaces_is_not_reported(string setup) => VerifyAsync(setup);

    [Theory]
    [InlineData("if (builder.Environment.IsDevelopment()) { drafts.UseSqlDrafts(); }")]
    [InlineData("builder.Build().Services.GetService<IDraftStore>();")]
    [InlineData("UseOldDrafts(); void UseOldDrafts() { }")]
    [InlineData("static class Unused { public static void Keep(this Drafts d) => d.UseSqlDrafts(); }")]
    public Task Similar_code_does_not_replace_a_default(string code) =>
        VerifyAsync($"var drafts = services.[|AddDrafts|]();\n{code}");

    [Fact]
    public Task SetProperty_of_another_type_does_not_select_a_Quartz_store() =>
        VerifyAsync("services.[|AddQuartz|](); SetProperty(); void SetProperty() { }", "SPOF4006");

    [Theory]
    [InlineData("Rebus", "bus.[|StoreInMemory|]();")]
    [InlineData("Rebus", "if (args.Length > 0) { bus.StoreInMemory(); }")]
    [InlineData("Wolverine", "bus.UseWolverine();")]
    [InlineData("Wolverine", "bus.[|UseWolverine|](); class Order : Saga;")]
    [InlineData("Wolverine", "bus.UseWolverine().PersistMessagesWithPostgresql(); class Order : Saga;")]
    [InlineData("Wolverine", "bus.[|UseDurableLocalQueues|]();")]
    [InlineData("Wolverine", "bus.UseDurableLocalQueues().PersistMessagesWithPostgresql();")]
    public Task A_bus_needs_a_database_for_its_state(string library, string setup)
    {
        var declarations = $$"""
            namespace {{library}};
            public class Saga;
            public class BusSetup
            {
                public BusSetup StoreInMemory() => this;
                public BusSetup UseWolverine() => this;
                public BusSetup UseDurableLocalQueues() => this;
                public BusSetup PersistMessagesWithPostgresql() => this;
            }
            """;
        return new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4008",
            More = [DeclaredLibrary.CreateReference(library, declarations)],
        }.VerifyAsync($"using {library};\nWebApplication.CreateBuilder(args);\nvar bus = new BusSetup();\n{setup}");
    }

    [Theory]
    [InlineData("SPOF4003", "services.[|AddDistributedMemoryCache|]();")]
    [InlineData("SPOF4004", "services.AddAuthentication().[|AddCookie|]();")]
    [InlineData("SPOF4005", "services.[|AddSignalR|]();")]
    public async Task A_model_can_replace_a_store_of_the_framework(string rule, string setup)
    {
        await VerifyAsync(setup, rule);
        await VerifyAsync(MarkedSource.Parse(setup).Text + "services.AddRelay();", rule);
    }

    [Theory]
    [InlineData("AddDrafts", "Add*", "without '*'")]
    [InlineData("AddDrafts", "IServiceCollection.AddDrafts", "must not have a type")]
    [InlineData("\"Flowmill\"", "", "requires 'packages' or 'namespaces'")]
    public void A_model_that_could_match_nothing_is_an_error(string text, string replacement, string reason)
    {
        var catalog = ParsedCatalog.FromText(SourceText.From(Catalog.Replace(text, replacement)));

        Assert.Contains(catalog.Problems, problem => problem.Reason.Contains(reason));
    }

    [Fact]
    public void A_volatile_store_is_not_a_model_of_the_calls_of_its_library()
    {
        var models = LibraryModels.BuiltIn.WithAdditionalLibraries(ParsedCatalog.FromText(SourceText.From(Catalog)).Libraries);

        Assert.Contains(models.VolatileStores, store => store.Content == "drafts");
        Assert.DoesNotContain(models.Libraries, library => library.MatchesPackage("Flowmill"));
    }

    private static Task VerifyAsync(string setup, string rule = "SPOF4012", int version = 2) =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = rule,
            More = [Packages[version]],
            AdditionalFiles = [("spof.catalog.json", Catalog)],
        }.VerifyAsync(
            $"""
            using Quartz;
            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services;
            {setup}
            """
        );

    private static MetadataReference EmitPackage(int version)
    {
        var project = (CompilationReference)DeclaredLibrary.CreateReference("Flowmill", CreateLibrary(version));
        using var image = new MemoryStream();
        Assert.True(project.Compilation.Emit(image).Success);
        return MetadataReference.CreateFromImage(image.ToArray());
    }

    private static string CreateLibrary(int version) =>
        $$"""
            [assembly: System.Reflection.AssemblyVersion("{{version}}.0")]
            namespace Microsoft.Extensions.DependencyInjection;
            public enum Storage { Memory, Server }
            public interface IDraftStore;
            public class Drafts
            {
                public Storage Storage { get; set; }
                public void UseSqlDrafts() { }
            }
            public static class FlowmillExtensions
            {
                public static Drafts AddDrafts(this IServiceCollection services) => new();
                public static void AddRelay(this IServiceCollection services) { }
            }
            """;
}
