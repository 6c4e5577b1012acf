namespace Spof.Tool;

/// <summary>Represents a user request that cannot be fulfilled. The message is shown without a stack trace.</summary>
internal sealed class UserError(string message) : Exception(message);
