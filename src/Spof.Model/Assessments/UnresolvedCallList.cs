namespace Spof.Model;

/// <summary>
/// The unresolved calls of an entry point. If one of them may lead to a failed component, the state of the entry point is
/// unknown.
/// </summary>
/// <param name="EntryPointId">The id of the entry point.</param>
/// <param name="Calls">The calls. A long list is truncated.</param>
/// <param name="Count">The total number of calls.</param>
public sealed record UnresolvedCallList(string EntryPointId, ImmutableArray<UnresolvedCall> Calls, int Count);

/// <summary>A call whose target is unresolved.</summary>
/// <param name="FromId">The id of the calling component.</param>
/// <param name="Text">The host, configuration key or client that the call uses.</param>
/// <param name="Reason">The reason why the target is unresolved.</param>
/// <param name="At">The location of the call; null if it is unknown.</param>
public sealed record UnresolvedCall(string FromId, string Text, string Reason, SourcePosition? At);
