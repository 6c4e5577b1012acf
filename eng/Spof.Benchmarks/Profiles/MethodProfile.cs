using System.Reflection;

namespace Spof.Benchmarks.Profiles;

/// <summary>A method of a profile, with what was counted in it.</summary>
/// <param name="Method">The method, with its type arguments.</param>
/// <param name="Counters">The counters; empty if the profile only lists the method.</param>
internal sealed record MethodProfile(MethodBase Method, IReadOnlyList<Counter> Counters);

/// <summary>How often a branch was taken, or a sample of the classes or delegate targets that a call has seen.</summary>
/// <param name="Offset">The position in the method, in bytes of IL.</param>
/// <param name="Kind">The runtime's <c>PgoInstrumentationKind</c>.</param>
/// <param name="Detail">Depends on the kind, such as the offset at which a branch ends.</param>
/// <param name="Values">Numbers (<see cref="long"/>), types or methods.</param>
internal sealed record Counter(long Offset, long Kind, long Detail, object[] Values);
