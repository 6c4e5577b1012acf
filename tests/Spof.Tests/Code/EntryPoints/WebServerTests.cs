using Spof.Model;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests the facts that decide whether a program can pass a probe.</summary>
public sealed class WebServerTests
{
    private const string Health = """app.MapHealthChecks("/health")""";
    private const string Fallback =
        "services.AddAuthorization(o => o.FallbackPolicy = new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build());";
    private const string Migrate = "app.Services.GetRequiredService<DbContext>().Database.Migrate();";

    private static async Task<WebServer> ReadAsync(string routes, string services = "") =>
        (await SampleWebApp.ReadAsync(services, routes + """app.MapGet("/tides", () => 1);""", "")).WebServer!;

    [Theory]
    [InlineData("app.UseRouting(); app.UseAuthorization(); app.MapControllers();", ExtraEndpoints.None)]
    [InlineData("app.Use((context, next) => next(context));", ExtraEndpoints.None)]
    [InlineData("app.UseStaticFiles();", ExtraEndpoints.Content)]
    [InlineData(
        """app.Use((context, next) => context.Request.Path == "/up" ? Task.CompletedTask : next(context));""",
        ExtraEndpoints.Unknown
    )]
    [InlineData("app.UseCompanyDefaults();", ExtraEndpoints.Unknown)]
    [InlineData("""app.MapFallbackToFile("index.html");""", ExtraEndpoints.All)]
    public async Task Libraries_and_middleware_can_answer_further_paths(string routes, ExtraEndpoints expected) =>
        Assert.Equal(expected, (await ReadAsync(routes)).ExtraEndpoints);

    [Theory]
    [InlineData("", Health + ".RequireAuthorization();", true)]
    [InlineData("", Health + """.RequireAuthorization("internal");""", false)]
    [InlineData(Fallback, Health + ";", true)]
    [InlineData("services.AddAuthorization(o => o.FallbackPolicy = o.DefaultPolicy);", Health + ";", true)]
    [InlineData(Fallback, Health + ".AllowAnonymous();", false)]
    [InlineData(Fallback, """app.UseHealthChecks("/health");""", false)]
    [InlineData(Fallback + "services.AddAuthentication().AddCookie();", Health + ";", false)]
    public async Task A_health_endpoint_is_protected_if_it_answers_401(string services, string routes, bool isProtected) =>
        Assert.Equal(isProtected, (await ReadAsync(routes, services)).ProtectedEndpoints.Any(e => e.Path == "/health"));

    [Theory]
    [InlineData(Migrate, true)]
    [InlineData("if (app.Environment.IsDevelopment()) " + Migrate, false)]
    [InlineData("if (args.Length > 0) { " + Migrate + " return; }", false)]
    [InlineData("_ = Task.Run(() => { " + Migrate + " });", false)]
    public async Task A_migration_counts_if_it_runs_before_the_program_listens(string startup, bool expected) =>
        Assert.Equal(expected, (await ReadAsync(startup)).StartupMigration is not null);

    [Theory]
    [InlineData("", "", false)]
    [InlineData("builder.WebHost.ConfigureKestrel(o => o.ListenAnyIP(81));", "", true)]
    [InlineData("", """app.Urls.Add("http://+:81");""", true)]
    public async Task Code_can_choose_the_port(string services, string routes, bool expected) =>
        Assert.Equal(expected, (await ReadAsync(routes, services)).ConfiguresListener);
}
