using System.Runtime.CompilerServices;

namespace Spof.Testing;

/// <summary>Marks a slow test of a rare setup, or of inputs that seldom change. Only <c>eng/long-tests</c> runs it.</summary>
internal sealed class LongFactAttribute : FactAttribute
{
    public LongFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) => Skip = RandomCases.IsLongRun ? null : "Run eng/long-tests.";
}
