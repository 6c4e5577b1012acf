namespace FixesUnderFailure;

/// <summary>The source behind the cache.</summary>
public interface IStatusRepository
{
    Task<string> FindAsync();
}

public class StatusRepository : IStatusRepository
{
    public Task<string> FindAsync() => Task.FromResult("ok");
}
