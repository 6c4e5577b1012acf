using Microsoft.CodeAnalysis.Text;
using Spof.Libraries;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Libraries;

/// <summary>Custom library models in the analyzers: their errors, their precedence, and the rules that use them.</summary>
public sealed class LibraryReaderTests
{
    private static ParsedCatalog Read(string library) =>
        ParsedCatalog.FromText(SourceText.From($"{{ \"libraries\": [\n{{ {library} }},\n{{ \"notes\": \"valid\" }}] }}"));

    [Theory]
    [InlineData("package: 'A'", "'package' is not a known property")]
    [InlineData("packages: 'A', packages: 'B'", "'packages' is set more than once")]
    [InlineData("packages: [1]", "must be a non-empty string")]
    [InlineData("requiredAtStartup: 'yes'", "must be true or false")]
    [InlineData("server: 'Postgres'", "'Postgres' is not a built-in server")]
    [InlineData("server: { name: 'redis', kind: 'cache' }", "'redis' is a built-in server")]
    [InlineData("server: { name: 'A B', kind: 'cache' }", "only letters and digits")]
    [InlineData("server: { name: 'A' }", "'kind' is required")]
    [InlineData("healthChecks: 'AddA'", "'server' is required")]
    [InlineData("remoteCalls: 'Send'", "must have the form 'Type.Member'")]
    [InlineData("remoteCalls: { type: 'IClient<T>', name: 'Send' }", "without type arguments")]
    [InlineData("remoteCalls: { type: [], name: 'Send' }", "'type' is required")]
    [InlineData("degradingCalls: 'A.Send'", "requires 'remoteCalls'")]
    [InlineData("vendor: { name: 'A', host: 'a.io', clientSuffixes: 'Client' }", "'namespaces' is required")]
    [InlineData("defaults: { source: 'A 1', retries: -1 }", "zero or greater")]
    [InlineData("entryPoints: { kind: 'job' }", "either one 'baseType' or one 'attribute'")]
    [InlineData("entryPoints: { baseType: 'A.B', kind: 'job' }", "'methods' is required")]
    [InlineData("entryPoints: { attribute: 'A.B', kind: 'route' }", "must be one of: consumer, job, background")]
    [InlineData("clients: { constructor: 'A.B', address: { parameter: 'a' } }", "'server' is required")]
    [InlineData("server: 'Http', clients: { address: { parameter: 'a' } }", "exactly one of")]
    [InlineData("server: 'Http', clients: { constructor: 'A.B' }", "'address' is required")]
    [InlineData("server: 'Http', clients: { constructor: 'A.B', address: {} }", "an address needs")]
    [InlineData("server: 'Http', clients: { constructor: 'B', address: { parameter: 'a' } }", "with its namespace")]
    [InlineData("server: 'Http', clients: { staticMethod: 'B.Open', address: { parameter: 'a' } }", "with its namespace")]
    [InlineData("server: 'Http', clients: { property: 'A.B.Host' }", "a property cannot create a client")]
    [InlineData("server: 'Http', clients: { constructor: 'A.B', typeArgument: 'T', address: { key: 'a' } }", "requires 'method'")]
    [InlineData(
        "server: 'Http', clients: { constructor: 'A.B', address: { form: 'connectionName', parameter: 'a' } }",
        "requires 'method'"
    )]
    [InlineData(
        "server: 'Http', clients: { method: 'A.B', address: { form: 'rabbitMqFactory', parameter: 'a' } }",
        "requires 'constructor'"
    )]
    [InlineData(
        "server: 'Http', clients: { method: 'A.B', address: { form: 'serviceName', property: 'A' } }",
        "exactly one 'parameter'"
    )]
    public void A_mistake_is_reported_with_its_line_and_skips_only_its_library(string library, string reason)
    {
        var json = System.Text.RegularExpressions.Regex.Replace(library, @"(\w+):", "'$1':").Replace('\'', '"');

        var catalogue = Read(json);

        var problem = Assert.Single(catalogue.Problems);
        Assert.Contains(reason, problem.Reason, StringComparison.Ordinal);
        Assert.Equal(2, problem.Position.Line);
        Assert.Contains("valid", Assert.Single(catalogue.Libraries).Definition, StringComparison.Ordinal);
    }

    [Fact]
    public void A_remote_call_matches_only_on_its_own_type()
    {
        var calls = Read(""" "remoteCalls": ["A.IClient.Start", "A.Handle.Signal"] """).Libraries[0].RemoteCalls!;

        Assert.True(calls.Contains("IClient", "Start"));
        Assert.True(calls.Contains("Handle", "Signal"));
        Assert.False(calls.Contains("IClient", "Signal"));
    }

    [Fact]
    public void A_custom_model_precedes_a_built_in_one_and_leaves_the_built_in_set_unchanged()
    {
        var custom = Read(""" "server": "Redis", "healthChecks": "AddNpgSql" """).Libraries;

        var models = LibraryModels.BuiltIn.WithAdditionalLibraries(custom).WithAdditionalLibraries(custom);

        Assert.Equal(custom, models.Custom);
        Assert.Equal(Server.Redis, models.HealthChecks["AddNpgSql"]);
        Assert.Equal(Server.PostgreSql, LibraryModels.BuiltIn.HealthChecks["AddNpgSql"]);
    }

    /// <summary>The built-in clients of Redis and RabbitMQ have address readers of their own, which a custom client does not get.</summary>
    [Theory]
    [InlineData("\"Redis\"")]
    [InlineData("\"RabbitMq\"")]
    [InlineData("\"PostgreSql\"")]
    [InlineData("""{ "name": "Ledger", "kind": "database" }""")]
    public Task A_rule_reports_the_address_of_a_custom_client(string server) =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            AdditionalFiles =
            [
                (
                    "spof.catalog.json",
                    $$"""{ "libraries": [{ "server": {{server}}, "clients": { "constructor": "Contoso.Ledger", "address": { "parameter": "host" } } }] }"""
                ),
            ],
        }.VerifyAsync(
            """
            namespace Contoso;
            public class Ledger(string host);
            public class Other(string host);
            public class Shop
            {
                public object Open() => new Ledger([|"10.20.4.17:5000"|]);
                public object OpenOther() => new Other("10.20.4.18:5000");
            }
            """
        );
}
