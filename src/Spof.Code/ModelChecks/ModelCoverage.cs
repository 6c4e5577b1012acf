using Spof.Code.Packages;
using Spof.Libraries;

namespace Spof.Code.ModelChecks;

/// <summary>
/// Finds the public methods that contact a server according to their IL, but that a model hides. A scan counts every method of a
/// modeled client as remote, and classifies the methods of other clients itself. So only a method that is declared local is hidden.
/// </summary>
internal sealed class ModelCoverage(Library library, PublicTypes types, PackageCallClassifier classifier)
{
    private readonly ModeledClients _clients = new([library]);

    /// <summary>Returns one overload of each remote method that the model treats as local.</summary>
    public IEnumerable<IMethodSymbol> FindHiddenMethods() =>
        types
            .All.Where(IsReadableClient)
            .SelectMany(type => type.GetMembers().OfType<IMethodSymbol>())
            .Where(method => IsOperation(method) && IsDeclaredLocal(method) && IsRemote(method))
            .DistinctBy(method => method.Name);

    private static bool IsOperation(IMethodSymbol method) =>
        method
            is {
                MethodKind: MethodKind.Ordinary,
                DeclaredAccessibility: Accessibility.Public,
                Name: not nameof(IDisposable.Dispose)
            };

    private bool IsReadableClient(INamedTypeSymbol type) =>
        classifier.Packages.Find(type.ContainingAssembly.Name) is not null
        && library.MatchesPackage(type.ContainingAssembly.Name)
        && _clients.Contains(type);

    private bool IsDeclaredLocal(IMethodSymbol method)
    {
        var isAsynchronous = method.ReturnType.Name is nameof(Task) or nameof(ValueTask) or "IAsyncEnumerable";
        return library.RemoteCalls?.Contains(method.ContainingType.Name, method.Name) != true
            && (
                library.LocalMembers.Contains(method.Name)
                || library.BuilderMembers.Contains(method.Name)
                || (library.IsAsyncOnly && !isAsynchronous)
            );
    }

    private bool IsRemote(IMethodSymbol method) =>
        classifier.Classify(method, method.ContainingType, isExact: false).RemoteAssembly is not null;
}
