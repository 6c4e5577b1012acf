using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Creates the dependencies whose client is created by a package or by the host, and not by the analyzed code.</summary>
internal static class InferredDependencies
{
    /// <summary>Returns a connection to a server. The address is evaluated after all code has been evaluated.</summary>
    /// <param name="server">The kind of server.</param>
    /// <param name="site">The code that shows the dependency.</param>
    /// <param name="table">The dependencies of the program.</param>
    /// <param name="findAddress">Returns the setting or text with the address, or null if the code shows none.</param>
    public static ClientConnection Connect(Server server, SyntaxNode site, DependencyTable table, Func<Value?> findAddress) =>
        new([]) { Server = server, TargetResolver = () => [new(Create(server, findAddress(), site, table), Condition.True)] };

    private static RemoteDependency Create(Server server, Value? address, SyntaxNode site, DependencyTable table)
    {
        var sameServer = table.ExtractedDependencies.Where(dependency => dependency.Server == server);
        if (address is not null && sameServer.FirstOrDefault(HasAddress) is { } declared)
        {
            return declared;
        }

        return table.AddInferred(server.Name, server, CreateAddress(server, address, site.GetLocation()));

        bool HasAddress(RemoteDependency dependency) => AddressValues.IsAddressOfDependency(dependency, address);
    }

    private static AddressFact CreateAddress(Server server, Value? address, Location location)
    {
        if (server.AwsEndpointPrefix is not null)
        {
            return AwsServiceEndpoints.CreateAddressWithUnknownRegion(server, isFromDependencyInjection: false, location);
        }

        return address is null
            ? AddressFact.CreateUnknown("the address is set outside the analyzed code", location)
            : AddressValues.ToFact(address, location);
    }
}
