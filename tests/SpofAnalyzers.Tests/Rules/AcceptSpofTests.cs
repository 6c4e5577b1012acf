using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class AcceptSpofTests
{
    private static readonly string Attribute = File.ReadAllText(
        Path.Combine(Checkout.GetPath("src", "SpofAnalyzers.Annotations"), "AcceptSpofAttribute.cs")
    );

    private static Task VerifyAsync(string program, string? attribute = null) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Suppressor = new AcceptSpofSuppressor() }.VerifyAsync(
            program,
            attribute ?? Attribute
        );

    private static string CreateProgram(
        string assembly = "",
        string type = "",
        string member = "",
        string client = "new HttpClient()"
    ) =>
        $$"""
            {{assembly}}
            var app = WebApplication.CreateBuilder(args).Build();
            app.Run();
            {{type}}
            partial class Prices
            {
                {{member}}
                static readonly HttpClient Client = {{client}};
            }
            """;

    [Fact]
    public Task Without_an_acceptance_the_finding_is_reported() => VerifyAsync(CreateProgram(client: "[|new HttpClient()|]"));

    [Theory]
    [InlineData("[assembly: SpofAnalyzers.AcceptSpof(\"SPOF3006\")]", "", "")]
    [InlineData("", "[SpofAnalyzers.AcceptSpof(\"SPOF3006\", Owner = \"team\", Until = \"2027-01-31\", Reason = \"moves\")]", "")]
    [InlineData("", "", "[SpofAnalyzers.AcceptSpof(\"SPOF3006\")]")]
    [InlineData("", "", "[SpofAnalyzers.AcceptSpof(\"SPOF1001\"), SpofAnalyzers.AcceptSpof(\"spof3006\")]")]
    public Task An_enclosing_acceptance_suppresses_the_diagnostic(string assembly, string type, string member) =>
        VerifyAsync(CreateProgram(assembly, type, member));

    [Fact]
    public Task The_analyzer_does_not_check_the_expiry_date() =>
        VerifyAsync(CreateProgram(member: "[SpofAnalyzers.AcceptSpof(\"SPOF3006\", Until = \"2001-01-01\")]"));

    [Fact]
    public Task An_acceptance_on_another_part_of_a_partial_type_applies() =>
        VerifyAsync(CreateProgram() + "\n[SpofAnalyzers.AcceptSpof(\"SPOF3006\")] partial class Prices;");

    [Theory]
    [InlineData("[SpofAnalyzers.AcceptSpof(\"SPOF3001\")]")]
    [InlineData("[SpofAnalyzers.AcceptSpof(\"SPOF3006\")] static readonly int Other = 1;")]
    public Task An_unrelated_acceptance_does_not_suppress_the_diagnostic(string member) =>
        VerifyAsync(CreateProgram(member: member, client: "[|new HttpClient()|]"));

    [Fact]
    public Task Another_attribute_with_the_same_name_does_not_suppress_the_diagnostic() =>
        VerifyAsync(
            CreateProgram(member: "[Mine.AcceptSpof(\"SPOF3006\")]", client: "[|new HttpClient()|]"),
            "namespace Mine { class AcceptSpofAttribute(string rule) : Attribute { public string Rule => rule; } }"
        );

    [Fact]
    public void Every_rule_can_be_accepted()
    {
        var rules = typeof(SpofAnalyzer)
            .Assembly.GetTypes()
            .Where(t =>
                typeof(DiagnosticAnalyzer).IsAssignableFrom(t)
                && !typeof(DiagnosticSuppressor).IsAssignableFrom(t)
                && !t.IsAbstract
                && t != typeof(InvalidCatalogAnalyzer)
            )
            .SelectMany(t => ((DiagnosticAnalyzer)Activator.CreateInstance(t)!).SupportedDiagnostics)
            .Select(d => d.Id)
            .Distinct();
        Assert.Empty(rules.Except(new AcceptSpofSuppressor().SupportedSuppressions.Select(s => s.SuppressedDiagnosticId)));
    }
}
