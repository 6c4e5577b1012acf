using System.Collections.Concurrent;

namespace Harbor.Worker.Carriers;

public sealed record Carrier(string Code, string Name);

/// <summary>A copy of what the carrier service has; a miss asks for it again.</summary>
public sealed class CarrierTable(IServiceScopeFactory scopes)
{
    private readonly ConcurrentDictionary<string, Lazy<Task<Carrier?>>> _known = new();

    public async Task<Carrier?> FindAsync(string code)
    {
        try
        {
            return await _known.GetOrAdd(code, c => new Lazy<Task<Carrier?>>(() => AskAsync(c))).Value;
        }
        catch
        {
            _known.TryRemove(code, out _);
            throw;
        }
    }

    private async Task<Carrier?> AskAsync(string code)
    {
        await using var scope = scopes.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<CarrierClient>().FindAsync(code);
    }
}
