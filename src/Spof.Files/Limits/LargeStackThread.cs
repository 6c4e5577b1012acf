namespace Spof.Files;

/// <summary>
/// Runs work on a thread with a very large stack. The compiler's recursion depth depends on the input, and a stack overflow
/// cannot be caught. The stack is larger than the base memory limit of a scan, so runaway recursion hits that limit first.
/// The stack is only reserved; just the used part counts as memory.
/// </summary>
internal static class LargeStackThread
{
    private const int Megabyte = 1024 * 1024;
    private const int MinStackSize = 16 * Megabyte;

    private static readonly int PreferredStackSize = (Environment.Is64BitProcess ? 2000 : 64) * Megabyte;

    /// <summary>Starts the work on a background thread. The stack is smaller if the system refuses the preferred size.</summary>
    public static Task<T> Start<T>(Func<T> work)
    {
        var result = new TaskCompletionSource<T>();
        for (var size = PreferredStackSize; ; size /= 2)
        {
            try
            {
                new Thread(Run, size) { IsBackground = true, Name = "scan" }.Start();
                return result.Task;
            }
            catch (OutOfMemoryException) when (size > MinStackSize)
            {
                // A system without enough memory, or without overcommit, refuses the reservation.
            }
        }

        void Run()
        {
            try
            {
                result.SetResult(work());
            }
            catch (Exception exception)
            {
                result.SetException(exception);
            }
        }
    }
}
