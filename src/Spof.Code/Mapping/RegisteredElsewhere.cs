using Spof.Code.Sources;
using SpofAnalyzers.Clients;

namespace Spof.Code.Mapping;

/// <summary>
/// Removes a named client from a library if every program that uses the library registers that name. The client and the library's
/// calls then belong to those programs.
/// </summary>
internal static class RegisteredElsewhere
{
    public static void LeaveOut(ProjectOrder order, IReadOnlyDictionary<string, ProjectReading> readings)
    {
        foreach (var reading in readings.Values.Where(r => r.Facts.Clients.Any(c => !c.IsRegistered)))
        {
            var programs = order
                .Sorted.Where(p =>
                    p.OutputKind != OutputKind.DynamicallyLinkedLibrary
                    && order.ClosureOf(p).Any(c => ScanRoot.PathComparer.Equals(c.Path, reading.File.Path))
                )
                .Select(p => readings[p.Path])
                .Where(r => r.HasFacts)
                .ToArray();
            if (programs.Length > 0)
            {
                reading.Facts = reading.Facts with
                {
                    Clients = [.. reading.Facts.Clients.Where(c => c.IsRegistered || !programs.All(p => Has(p, c)))],
                };
            }
        }
    }

    private static bool Has(ProjectReading program, ClientFact client) =>
        program.Facts.Clients.Any(c =>
            c.IsRegistered && c.Name == client.Name && client.Calls.All(own => c.Calls.Any(call => call.Location == own.Location))
        );
}
