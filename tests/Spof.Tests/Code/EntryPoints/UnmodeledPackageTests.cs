using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>Restoring a package does not make its calls local.</summary>
public sealed class UnmodeledPackageTests
{
    private const string Network = "System.Net.Sockets.Socket _socket;";

    [Theory]
    [InlineData(Network + "public Task Run() => new TaskCompletionSource().Task;", 0, 1)]
    [InlineData(Network + "public void Run() => _socket.Send(new byte[1]);", 1, 0)]
    [InlineData(Network + "public void Run() { }", 0, 0)]
    [InlineData("public Task Run() => new TaskCompletionSource().Task;", 0, 0)]
    [InlineData("public Task<Reply> Run() => null; public class Reply : Amazon.Runtime.AmazonWebServiceResponse;", 1, 0)]
    [InlineData("public Azure.Pageable<int> Run() => null;", 1, 0)]
    public async Task A_call_is_remote_unknown_or_local(string members, int dependencyCount, int unknownCount)
    {
        var package = $$"""
            using System.Threading.Tasks;
            public class Ledger { {{members}} }
            namespace Amazon.Runtime { public class AmazonWebServiceResponse; }
            namespace Azure { public class Pageable<T>; }
            """;
        const string Project = """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><PackageReference Include="Acme.Ledger" Version="1.0.0" /></ItemGroup>
            </Project>
            """;
        using var repository = new Repository()
            .AddPackage("Acme.Ledger", "1.0.0", package)
            .AddFile("Shop.csproj", Project)
            .AddFile(
                "Program.cs",
                """var app = WebApplication.Create(); app.MapGet("/", () => new Ledger().Run()); app.Run();"""
            );

        var route = (await repository.ReadAsync()).Projects[0].Entries.Single(entry => entry.Name == "GET /");

        Assert.Equal((dependencyCount, unknownCount), (route.Needs.Length, route.Unknowns.Length));
    }
}
