using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Tests values that contain little more than the key, so that only their presence matters.</summary>
public sealed class CriticalStateWrappedKeyTests
{
    private static RuleTest Rule => new() { Analyzer = new CriticalStateAnalyzer() };

    private static string CreateProgram(string state) =>
        $$"""
            using System.Collections.Concurrent;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<Holds>();
            var app = builder.Build();
            app.MapPost("/seats/{seat}", (Holds holds, string seat) => holds.Hold(seat));
            app.MapDelete("/seats/{seat}", (Holds holds, string seat) => holds.Release(seat));
            app.Run();
            public sealed record Reservation(string Seat, DateTimeOffset Since);
            public sealed class Holds
            {
                {{state}}
            }
            """;

    [Theory]
    [InlineData("_holds.TryAdd(seat, new Reservation(seat, DateTimeOffset.UtcNow))")]
    [InlineData("!_holds.ContainsKey(seat) && (_holds[seat] = new Reservation(seat, DateTimeOffset.UtcNow)) is not null")]
    public Task A_seat_reservation_is_state(string hold) =>
        Rule.VerifyAsync(
            CreateProgram(
                $$"""
                private readonly ConcurrentDictionary<string, Reservation> [|_holds|] = new();
                public bool Hold(string seat) => {{hold}};
                public void Release(string seat) => _holds.TryRemove(seat, out _);
                """
            )
        );

    [Fact]
    public Task A_value_computed_from_the_key_is_not_state() =>
        Rule.VerifyAsync(
            CreateProgram(
                """
                private readonly ConcurrentDictionary<string, Reservation> _parsed = new();
                public Reservation Hold(string seat)
                {
                    if (!_parsed.TryGetValue(seat, out var known))
                    {
                        _parsed[seat] = known = Parse(seat);
                    }

                    return known;
                }
                private static Reservation Parse(string seat) => new(seat.Trim().ToUpperInvariant(), default);
                public void Release(string seat) => _parsed.TryRemove(seat, out _);
                """
            )
        );
}
