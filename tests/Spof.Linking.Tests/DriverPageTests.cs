using Spof.Libraries;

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
            HostListSupport.Failover => "each host is asked, with time of its own",
            HostListSupport.OnlyAfterRefusal => "the next host is asked only where the first refuses",
            _ => "not tried",
        };
        Assert.Contains(
            $"\n| {driver.MeasuredVersions} | {seconds} s | `{setting}` | {list} |\n",
            ReadPage(),
            StringComparison.Ordinal
        );
    }

    private static string ReadPage()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "SpofAnalyzers.sln")))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        return File.ReadAllText(Path.Combine(folder, "docs", "analysis.md")).ReplaceLineEndings("\n");
    }
}
