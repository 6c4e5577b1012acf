namespace Spof.Proving;

/// <summary>Represents a problem that the user must solve before the programs can be tested. The message is for the user.</summary>
internal sealed class ProofException(string message) : Exception(message);
