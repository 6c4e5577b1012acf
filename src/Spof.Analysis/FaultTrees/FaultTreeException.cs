namespace Spof.Analysis.FaultTrees;

/// <summary>
/// The exception that is thrown when a fault tree cannot be read or solved. The message is for the tree's author.
/// </summary>
/// <param name="message">A description of the problem, including the names involved.</param>
/// <param name="location">The location of the problem, if known.</param>
public sealed class FaultTreeException(string message, FaultTreeLocation location = default) : Exception(message)
{
    public FaultTreeLocation Location { get; } = location;
}

/// <summary>A location in a fault tree input. The default value denotes an element that was created in code.</summary>
/// <param name="InputIndex">The zero-based index of the input.</param>
/// <param name="Line">The one-based line number, or 0 when unknown.</param>
public readonly record struct FaultTreeLocation(int InputIndex, int Line);
