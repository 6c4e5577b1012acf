using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>A single machine is a warning in a settings file. For a host in code, SPOF1001 or SPOF1002 already warns.</summary>
public sealed class SingleEndpointSeverityTests
{
    private const string Redis = "StackExchange.Redis.ConnectionMultiplexer.Connect(HOST);";
    private const string RabbitMq = "var factory = new RabbitMQ.Client.ConnectionFactory { HostName = HOST };";

    [Theory]
    [InlineData("SPOF2009", Redis, "builder.Configuration[\"Host\"]!", DiagnosticSeverity.Warning)]
    [InlineData("SPOF2009", Redis, "\"10.0.3.17\"", DiagnosticSeverity.Info)]
    [InlineData("SPOF2009", RabbitMq, "builder.Configuration[\"Host\"]!", DiagnosticSeverity.Warning)]
    [InlineData("SPOF2009", RabbitMq, "\"10.0.3.17\"", DiagnosticSeverity.Info)]
    public async Task The_severity_depends_on_where_the_host_is_set(
        string rule,
        string client,
        string host,
        DiagnosticSeverity severity
    )
    {
        var test = new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = rule,
            AdditionalFiles = [("appsettings.json", """{ "Host": "10.0.3.17" }""")],
        };

        var found = await test.RunAsync(
            "var builder = WebApplication.CreateBuilder(args);\n" + client.Replace("HOST", host, StringComparison.Ordinal)
        );

        Assert.Equal(severity, Assert.Single(found).Severity);
    }
}
