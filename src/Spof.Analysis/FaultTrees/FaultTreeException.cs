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
