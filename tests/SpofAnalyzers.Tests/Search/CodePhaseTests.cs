using SpofAnalyzers.Search;
using SpofAnalyzers.Tests.Facts;

namespace SpofAnalyzers.Tests.Search;

/// <summary>Determines when <c>Sink.Use</c> runs.</summary>
public sealed class CodePhaseTests
{
    [Theory]
    [InlineData("Work(); Work();", "Startup", true)]
    [InlineData("await Task.Run(() => Work());", "Startup", true)]
    [InlineData("_ = Task.Run(() => Work());", "Background", true)]
    [InlineData("app.Lifetime.ApplicationStarted.Register(() => Work());", "Background", false)]
    [InlineData("Work(); app.MapGet(\"/\", () => Work());", "Request", false)]
    [InlineData("Work(); app.MapGet(\"/\", Work);", "Request", false)]
    [InlineData("app.Run(async _ => Work());", "Request", false)]
    [InlineData("builder.Services.AddSingleton(_ => { Work(); return \"\"; });", "Request", true)]
    [InlineData("Again(3); void Again(int n) { Work(); if (n > 0) Again(n - 1); }", "Startup", true)]
    [InlineData(
        "A(); void A() => B(); void B() => C(); void C() => D(); void D() => E(); void E() => F(); void F() => Work();",
        "Startup",
        true
    )]
    public void The_phase_is_determined_from_all_call_paths(string statements, string phase, bool isInitialization)
    {
        var probe = new FactProbe(
            $"var builder = WebApplication.CreateBuilder(); var app = builder.Build(); {statements} void Work() => Sink.Use(0);"
        );
        var (use, token) = (Assert.Single(probe.Used), TestContext.Current.CancellationToken);
        Assert.Equal(
            (phase, isInitialization),
            (
                CodePhase.GetPhase(use, probe.Context, token).ToString(),
                CodeTriggers.FindAll(use, probe.Context, token).All(trigger => trigger == CodeTrigger.Initialization)
            )
        );
    }
}
