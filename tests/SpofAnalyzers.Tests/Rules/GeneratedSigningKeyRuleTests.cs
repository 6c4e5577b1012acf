using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class GeneratedSigningKeyRuleTests
{
    private const string Validation = "_ = new TokenValidationParameters { IssuerSigningKey = key };";

    private static RuleTest Test => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4004" };

    [Theory]
    [InlineData("var key = new SymmetricSecurityKey(RandomNumberGenerator.GetBytes(32));")]
    [InlineData("var key = new SymmetricSecurityKey(Encoding.UTF8.GetBytes(Guid.NewGuid().ToString()));")]
    [InlineData("var bytes = new byte[32]; RandomNumberGenerator.Fill(bytes); var key = new SymmetricSecurityKey(bytes);")]
    [InlineData("var key = new RsaSecurityKey(RSA.Create(2048));")]
    public async Task A_random_key_that_validates_tokens_is_a_warning(string code) =>
        Assert.Equal(DiagnosticSeverity.Warning, Assert.Single(await Test.RunAsync(CreateProgram(code + Validation))).Severity);

    [Theory]
    [InlineData("", "Jwt:Key", DiagnosticSeverity.Warning)]
    [InlineData("""if (builder.Configuration["Jwt:Key"] is null)""", "Jwt:Key", DiagnosticSeverity.Info)]
    [InlineData("", "Run:Id", null)]
    public async Task A_random_secret_is_followed_through_the_configuration(
        string guard,
        string key,
        DiagnosticSeverity? expected
    )
    {
        var code = $"""
            {guard} builder.Configuration["{key}"] = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));
            var key = new SymmetricSecurityKey(Encoding.UTF8.GetBytes(builder.Configuration["Jwt:Key"]!));
            """;

        Assert.Equal(expected, (await Test.RunAsync(CreateProgram(code + Validation))).SingleOrDefault()?.Severity);
    }

    [Fact]
    public async Task A_random_default_for_a_missing_setting_is_a_note()
    {
        const string Code = """
            var text = builder.Configuration["Key"] ?? Guid.NewGuid().ToString();
            var key = new SymmetricSecurityKey(Encoding.UTF8.GetBytes(text));
            """;

        Assert.Equal(DiagnosticSeverity.Info, Assert.Single(await Test.RunAsync(CreateProgram(Code + Validation))).Severity);
    }

    [Fact]
    public async Task A_random_key_in_a_local_file_is_a_note()
    {
        const string Code = """
            var rsa = RSA.Create(2048);
            if (File.Exists("key.pem")) rsa.ImportFromPem(File.ReadAllText("key.pem"));
            else File.WriteAllText("key.pem", rsa.ExportRSAPrivateKeyPem());
            var key = new RsaSecurityKey(rsa);
            """;

        Assert.Equal(DiagnosticSeverity.Info, Assert.Single(await Test.RunAsync(CreateProgram(Code + Validation))).Severity);
    }

    [Theory]
    [InlineData("""var key = new SymmetricSecurityKey(Convert.FromBase64String(builder.Configuration["Key"]!));""")]
    [InlineData(
        """var rsa = RSA.Create(); rsa.ImportFromPem(builder.Configuration["Key"]); var key = new RsaSecurityKey(rsa);"""
    )]
    [InlineData("SecurityKey? key = null; if (builder.Environment.IsDevelopment()) { key = new RsaSecurityKey(RSA.Create()); }")]
    [InlineData("SecurityKey? key = null; var salt = RandomNumberGenerator.GetBytes(16); using var hash = new HMACSHA256(salt);")]
    [InlineData(
        """
            var key = new RsaSecurityKey(RSA.Create(2048));
            var secret = key.Rsa.ExportParameters(true).D;
            StackExchange.Redis.ConnectionMultiplexer.Connect("keys").GetDatabase().StringSet("key", secret);
            """
    )]
    public Task A_configured_or_stored_key_a_development_key_and_a_salt_are_not_reported(string code) =>
        Test.VerifyAsync(CreateProgram(code + Validation));

    private static string CreateProgram(string code) =>
        $"""
            using System.Security.Cryptography;
            using System.Text;
            using Microsoft.IdentityModel.Tokens;
            var builder = WebApplication.CreateBuilder(args);
            {code}
            builder.Build().Run();
            """;
}
