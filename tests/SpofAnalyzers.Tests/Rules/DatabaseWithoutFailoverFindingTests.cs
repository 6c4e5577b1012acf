using SpofAnalyzers.Facts;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Facts;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class DatabaseWithoutFailoverFindingTests
{
    private const string Program = """using var connection = new Npgsql.NpgsqlConnection("Host=pg01.corp");""";

    private static readonly DatabaseWithoutFailoverRule Rule = new();

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void A_connection_is_reported_unless_it_is_recognized_only_by_name(bool isMatchedByName, int count)
    {
        var probe = new FactProbe(Program);
        var connection = Assert.Single(probe.Connections) with { IsMatchedByName = isMatchedByName };

        Assert.Equal(
            count,
            Rule.AnalyzeFacts(
                    new CompilationFacts { Connections = [connection] },
                    probe.Context,
                    TestContext.Current.CancellationToken
                )
                .Count()
        );
    }

    [Fact]
    public void Retries_are_not_failover() =>
        Assert.Single(
            Rule.Analyze(
                """
                using Microsoft.EntityFrameworkCore;

                new DbContextOptionsBuilder().UseNpgsql("Host=pg01.corp", options => options.EnableRetryOnFailure());
                """
            )
        );

    [Fact]
    public void The_finding_points_to_the_connection_string()
    {
        var span = Assert.Single(Assert.Single(Rule.Analyze(Program)).AdditionalLocations).SourceSpan;

        Assert.Equal("\"Host=pg01.corp\"", Program[span.Start..span.End]);
    }

    [Fact]
    public void The_reported_location_is_not_repeated_as_a_related_one()
    {
        var probe = new FactProbe(Program);
        var connection = Assert.Single(probe.Connections);
        var atAddress = connection with { Location = connection.Address.Location };

        Assert.Empty(DatabaseWithoutFailoverRule.AnalyzeConnection(atAddress, probe.Context)!.AdditionalLocations);
    }
}
