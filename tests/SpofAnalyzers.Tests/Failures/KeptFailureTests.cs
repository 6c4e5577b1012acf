using static SpofAnalyzers.Tests.Failures.FailureProgram;

namespace SpofAnalyzers.Tests.Failures;

public sealed class KeptFailureTests
{
    [Theory]
    [InlineData(FailureIsKept, "Task<string>? _kept; public Task<string> Get() => _kept ??= Feed.ReadAsync();")]
    [InlineData(
        FailureIsKept,
        "Task<string>? _kept; public Task<string> Get() { if (_kept is null) _kept = Feed.ReadAsync(); return _kept; }"
    )]
    [InlineData(FailureIsKept, "readonly Task<string> _kept = Feed.ReadAsync(); public Task<string> Get() => _kept;")]
    [InlineData(Recovers, "readonly Task<string> _warmUp = Feed.ReadAsync(); public void Dispose() => _warmUp.Wait();")]
    [InlineData(Recovers, "string? _kept; public async Task<string> Get() => _kept ??= await Feed.ReadAsync();")]
    [InlineData(Recovers, "Task<string>? _last; public Task<string> Get() => _last = Feed.ReadAsync();")]
    [InlineData(
        Recovers,
        "Task<string>? _kept; public Task<string> Get() { if (_kept is null || _kept.IsFaulted) _kept = Feed.ReadAsync(); return _kept; }"
    )]
    [InlineData(
        Recovers,
        "Task<string>? _kept; public async Task<string> Get() { try { return await (_kept ??= Feed.ReadAsync()); } catch { _kept = null; throw; } }"
    )]
    [InlineData(
        FailureIsKept,
        "readonly ConcurrentDictionary<int, Task<string>> _kept = []; public Task<string> Get() => _kept.GetOrAdd(1, _ => Feed.ReadAsync());"
    )]
    [InlineData(
        FailureIsKept,
        "readonly ConcurrentDictionary<int, Lazy<Task<string>>> _kept = []; public Task<string> Get() => _kept.GetOrAdd(1, _ => new(Feed.ReadAsync)).Value;"
    )]
    [InlineData(
        Recovers,
        "readonly ConcurrentDictionary<int, Task<string>> _kept = []; public Task<string> Get() => _kept.GetOrAdd(1, _ => Feed.ReadAsync()); public void Drop() => _kept.Clear();"
    )]
    [InlineData(FailureIsKept, "public Task<string> Get(IMemoryCache cache) => cache.GetOrCreate(1, _ => Feed.ReadAsync())!;")]
    [InlineData(
        Recovers,
        "public Task<string> Get(IMemoryCache cache) => cache.GetOrCreate(1, entry => { entry.AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(1); return Feed.ReadAsync(); })!;"
    )]
    [InlineData(Recovers, "public Task<string?> Get(IMemoryCache cache) => cache.GetOrCreateAsync(1, _ => Feed.ReadAsync());")]
    public async Task A_stored_task_keeps_its_failure_unless_it_is_renewed(string outcome, string members) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync($"class Levels {{ {members} }}", "builder.Services.AddSingleton<Levels>();")
        );

    [Theory]
    [InlineData(FailureIsKept, "IOptionsMonitor", "")]
    [InlineData(Recovers, "IOptionsMonitor", ".ValidateOnStart()")]
    [InlineData(Recovers, "IOptions", "")]
    [InlineData(Recovers, "IOptionsSnapshot", "")]
    public async Task Only_a_monitor_keeps_the_failure_of_its_options(string outcome, string reader, string validation) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync(
                $"class Levels {{ public string? Text {{ get; set; }} }} record Reader({reader}<Levels> Levels);",
                $"builder.Services.AddOptions<Levels>().Configure(levels => levels.Text = Feed.ReadAsync().Result){validation};"
            )
        );

    [Fact]
    public async Task Authentication_keeps_the_failure_of_its_options() =>
        Assert.Equal(
            FailureIsKept,
            await FindOutcomeAsync(
                "",
                "builder.Services.AddAuthentication().AddCookie(o => o.Cookie.Name = Feed.ReadAsync().Result);"
            )
        );
}
