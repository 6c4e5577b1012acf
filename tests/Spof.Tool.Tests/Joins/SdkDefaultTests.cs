namespace Spof.Tool.Tests.Joins;

/// <summary>What the library of a cloud or a vendor does by itself counts, until the program may set something else.</summary>
public sealed class SdkDefaultTests
{
    [Theory]
    [InlineData("AWSSDK.S3", """new AmazonS3Client().GetObjectAsync("a", "b")""", 2, true)]
    [InlineData("AWSSDK.S3", """new AmazonS3Client(new AmazonS3Config { Timeout = TimeSpan.FromSeconds(3) }).GetObjectAsync("a", "b")""", null, false)]
    [InlineData("Stripe.net", """new ChargeService().GetAsync("a")""", 2, false)]
    [InlineData("Stripe.net", """{ StripeConfiguration.MaxNetworkRetries = 5; return new ChargeService().GetAsync("a"); }""", null, false)]
    public async Task Retries_and_waits_are_those_of_the_library(string package, string handler, int? retries, bool isUnlimited)
    {
        var scan = await new SmallSystem().Program("desk", "", $"app.MapGet(\"/\", () => {handler});", "", package)
            .Imports("desk", package == "Stripe.net" ? "Stripe" : "Amazon.S3").Deploy("desk", 2).ScanAsync();

        var client = scan.System.Targets[0].Dependencies.Single(d => d.Client is not null).Client!;
        Assert.Equal((retries, isUnlimited), (client.Retries, client.IsUnlimited));
    }
}
