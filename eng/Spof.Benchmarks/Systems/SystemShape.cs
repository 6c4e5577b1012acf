namespace Spof.Benchmarks.Systems;

/// <summary>Describes the system to generate.</summary>
/// <param name="Name">The name in the benchmark.</param>
/// <param name="Ports">The number of ports p of each switch. The fat-tree has 5/4 p² switches and p³/4 servers.</param>
/// <param name="Services">The number of services.</param>
/// <param name="Entries">The number of leading services that are entry points.</param>
/// <param name="HasDependencies">True to add dependencies between services.</param>
/// <param name="MaxOrder">The maximum order of the cut sets.</param>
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
