namespace Spof.Benchmarks.Systems;

/// <summary>What kind of system is generated.</summary>
/// <param name="Name">How the benchmark calls it.</param>
/// <param name="Ports">Ports of a switch of the fat-tree; it has 5/4 p² switches and p³/4 servers.</param>
/// <param name="Services">Number of services.</param>
/// <param name="Entries">How many of them, from the first, are entry points.</param>
/// <param name="HasDependencies">True to let services need each other.</param>
/// <param name="MaxOrder">Order of the cut sets that are asked for.</param>
internal sealed record SystemShape(
    string Name,
    int Ports,
    int Services,
    int Entries,
    bool HasDependencies = false,
    int MaxOrder = 2
)
{
    public int Devices => (5 * Ports * Ports / 4) + (Ports * Ports * Ports / 4);
}
