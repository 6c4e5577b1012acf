using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.Tests.Http;

/// <summary>A build reads from the metadata of a package whether it may protect a client, whatever its methods are named.</summary>
public sealed class PackageResilienceTests
{
    private const string Defaults = "client.Services.ConfigureHttpClientDefaults(all => all.AddStandardResilienceHandler())";
    private const string Logging = "client.Services.ConfigureHttpClientDefaults(all => all.RemoveAllLoggers())";
    private const string Handler = "client.AddStandardResilienceHandler()";

    [Theory]
    [InlineData(Defaults, "services.AddContoso();", true)]
    [InlineData(Defaults, "", false)]
    [InlineData(Logging, "services.AddContoso();", false)]
    [InlineData(Handler, "services.AddContoso();", false)]
    [InlineData(Handler, "client.AddContoso();", true)]
    [InlineData(Logging, "client.AddContoso();", false)]
    public void A_package_counts_if_it_adds_a_handler_and_the_program_calls_it(string body, string setup, bool mayBeProtected)
    {
        var package = $$"""
            using Microsoft.Extensions.DependencyInjection;

            public static class Platform
            {
                public static void AddContoso(this IServiceCollection services) => services.AddHttpClient("own").AddContoso();
                public static void AddContoso(this IHttpClientBuilder client) => {{body}};
            }
            """;
        var program = $"""
            using Microsoft.Extensions.DependencyInjection;

            IServiceCollection services = new ServiceCollection();
            var client = services.AddHttpClient("mill");
            {setup}
            """;
        var compilation = ClientCode.Compile("Shop", [program], [ClientCode.CompileLibrary("Contoso.Platform", package)]);
        var context = new FactContext(compilation, ConfigurationView.Empty, FactOptions.Default);

        var client = Assert.Single(HttpFacts.GetAllClients(context, TestContext.Current.CancellationToken).All);

        Assert.Equal(mayBeProtected, client.Resilience.IsPresentOrUnknown);
    }
}
