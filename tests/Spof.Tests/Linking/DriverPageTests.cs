extern alias analyzers;

using analyzers::Spof.Libraries;

namespace Spof.Linking.Tests;

/// <summary>
/// Verifies that <c>docs/analysis.md</c> matches the server table on how clients behave when their server is unavailable.
/// </summary>
public sealed class DriverPageTests
{
    [Theory]
    [InlineData("SqlServer")]
    [InlineData("PostgreSql")]
    [InlineData("MySql")]
    [InlineData("MongoDb")]
    [InlineData("Redis")]
    [InlineData("RabbitMq")]
    [InlineData("Nats")]
    public void The_documentation_has_a_row_for_each_driver(string server)
    {
        var driver = Server.FindByName(server)!.Driver!;
        var (seconds, setting) = driver.ConnectTimeout!.Value;
        var list = driver.HostList switch
        {
            HostListSupport.Failover => "tries each host, with a separate timeout",
            HostListSupport.OnlyAfterRefusal => "tries the next host only after a refused connection",
            _ => "not tested",
        };
        Assert.Contains(
            $"\n| {driver.MeasuredVersions} | {seconds} s | `{setting}` | {list} |\n",
            ReadPage(),
            StringComparison.Ordinal
        );
    }

    private static string ReadPage() => File.ReadAllText(Checkout.GetPath("docs", "analysis.md")).ReplaceLineEndings("\n");
}
