namespace Spof.Tool.Tests.Output;

/// <summary>A clock that moves only when a test advances it.</summary>
internal sealed class ManualClock : TimeProvider
{
    private long _seconds;
    private Action? _onTick;

    public override long TimestampFrequency => 1;

    public override long GetTimestamp() => _seconds;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        _onTick = () => callback(state);
        return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
    }

    /// <summary>Moves the clock, and fires the last created timer once.</summary>
    public void Advance(int seconds)
    {
        _seconds += seconds;
        _onTick?.Invoke();
    }
}
