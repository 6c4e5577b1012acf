using SpofAnalyzers.Code;

namespace SpofAnalyzers.Tests.Facts;

public sealed class DevelopmentOnlyTests
{
    private static bool IsDevelopmentOnly(string body, params string[] symbols) =>
        DevelopmentOnlyCode.IsDevelopmentOnly(
            Assert.Single(
                new FactProbe(
                    "var builder = WebApplication.CreateBuilder(args); var env = builder.Environment; var flag = args.Length > 0;\n"
                        + body,
                    symbols
                ).Used
            )
        );

    [Theory]
    [InlineData("if (env.IsDevelopment()) { Sink.Use(1); }")]
    [InlineData("if (!env.IsDevelopment()) { } else { Sink.Use(1); }")]
    [InlineData("if (env.IsDevelopment() && flag) Sink.Use(1);")]
    [InlineData("if (!(env.IsDevelopment() && flag)) { } else Sink.Use(1);")]
    [InlineData("if (env.IsDevelopment() || env.IsEnvironment(\"Test\")) Sink.Use(1);")]
    [InlineData("if (env.EnvironmentName == \"Development\") Sink.Use(1);")]
    [InlineData("if (env.EnvironmentName.Equals(\"Local\", StringComparison.OrdinalIgnoreCase)) Sink.Use(1);")]
    [InlineData("var isDevelopment = env.IsDevelopment(); if (isDevelopment) Sink.Use(1);")]
    [InlineData("if (!env.IsDevelopment()) return; Sink.Use(1);")]
    [InlineData("if (Environment.GetEnvironmentVariable(\"ASPNETCORE_ENVIRONMENT\") == \"Development\") Sink.Use(1);")]
    [InlineData("if (env.IsDevelopment()) { Action a = () => Sink.Use(1); a(); }")]
    public void Code_behind_an_environment_check_is_development_only(string body) => Assert.True(IsDevelopmentOnly(body));

    [Theory]
    [InlineData("Sink.Use(1);")]
    [InlineData("if (!env.IsDevelopment()) Sink.Use(1);")]
    [InlineData("if (env.IsDevelopment()) { } else Sink.Use(1);")]
    [InlineData("if (env.IsDevelopment() || flag) Sink.Use(1);")]
    [InlineData("if (!env.IsDevelopment() && flag) { } else Sink.Use(1);")]
    [InlineData("if (env.IsEnvironment(\"Staging\")) Sink.Use(1);")]
    [InlineData("if (env.IsProduction()) Sink.Use(1);")]
    [InlineData("if (env.IsDevelopment()) { } Sink.Use(1);")]
    [InlineData("if (env.IsDevelopment()) return; Sink.Use(1);")]
    [InlineData("if (flag) Sink.Use(1);")]
    public void Other_code_is_not_development_only(string body) => Assert.False(IsDevelopmentOnly(body));

    [Fact]
    public void Debug_blocks_are_development_only()
    {
        Assert.True(IsDevelopmentOnly("#if DEBUG\nSink.Use(1);\n#endif", "DEBUG"));
        Assert.True(IsDevelopmentOnly("#if !DEBUG\n#else\nSink.Use(1);\n#endif", "DEBUG"));
        Assert.False(IsDevelopmentOnly("#if DEBUG\n#endif\nSink.Use(1);", "DEBUG"));
        Assert.False(IsDevelopmentOnly("#if DEBUG\n#else\nSink.Use(1);\n#endif"));
        Assert.False(IsDevelopmentOnly("#if NET8_0\nSink.Use(1);\n#endif", "NET8_0"));
    }
}
