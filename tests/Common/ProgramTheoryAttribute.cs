using System.Runtime.CompilerServices;

namespace Spof.Testing;

/// <summary>Marks a theory whose cases all need an external program. Without it, the theory is skipped once, not for each case.</summary>
internal sealed class ProgramTheoryAttribute : TheoryAttribute
{
    public ProgramTheoryAttribute(
        string program,
        [CallerFilePath] string? sourceFilePath = null,
        [CallerLineNumber] int sourceLineNumber = -1
    )
        : base(sourceFilePath, sourceLineNumber) =>
        Skip = ProgramLocator.Find(program) is null ? ProgramLocator.DescribeInstallation(program) : null;
}
