using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Output;

public sealed class RestoreHintTests
{
    private const string Call = """app.MapGet("/", async (IBilling billing) => await billing.ChargeAsync());""";
    private const string NoCall = """app.MapGet("/", () => 1);""";

    [Theory]
    [InlineData(Call, true, true)]
    [InlineData(Call, false, false)]
    [InlineData(NoCall, true, false)]
    [InlineData(NoCall + "await Billing.MigrateAsync();", true, false)]
    public async Task The_normal_report_asks_for_a_restore_only_if_a_route_calls_a_missing_package(
        string routes,
        bool hasPackage,
        bool isShown
    )
    {
        using var folder = new SmallSystem()
            .AddProgram("desk", "", routes, "", hasPackage ? ["Acme.Payments"] : [])
            .AddUsings("desk", "Acme.Payments")
            .Deploy("desk", 2)
            .WriteTo(new TemporaryFolder(), "");

        var (_, text, _) = await ShopFixture.RunAsync("scan", folder.Root, "-v", "normal");

        Assert.Equal(isShown, text.Contains("Run 'dotnet restore'", StringComparison.Ordinal));
    }
}
