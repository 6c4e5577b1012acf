using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Failures;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Adds a dependency for an awaited call on the client of a missing package without a model, which the start may wait for.</summary>
internal sealed class MissingSdkIntrinsics(CallGraph graph) : IIntrinsic
{
    private readonly LibraryModels _models = graph.Dependencies.Models;

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call is not { IsBound: false, Kind: CallKind.Method } || !TaskIntrinsics.IsAwaited(call.Syntax))
        {
            return null;
        }

        var file = graph.Program.GetModel(call.Syntax.SyntaxTree);
        if (
            file.GetOperation(call.Syntax) is { } site
            && SdkCalls.FindClient(site, _models) is { } client
            && FindVendor(client, file) is { } vendor
        )
        {
            scope.AddRemoteCall(
                new(new([]) { TargetResolver = () => [new(CreateDependency(vendor, call), Condition.True)] }, call.Syntax)
            );
        }

        return null;
    }

    /// <summary>Returns the root of the namespace of a client; null if the file does not show one, or a model describes it.</summary>
    private string? FindVendor(ITypeSymbol client, SemanticModel file)
    {
        var qualifier =
            client.ToDisplayString() is var written && written.Contains('.', StringComparison.Ordinal) ? written : null;
        var roots = (qualifier is null ? MissingImports.Find(file) : [qualifier])
            .Where(name => !_models.IsLocalPackage(name))
            .Select(GetRoot)
            .Distinct()
            .ToList();
        var vendor = roots is [var only] ? only : roots.Find(client.Name.Contains);
        return _models.Libraries.Any(library => library.Namespaces.Select(GetRoot).Contains(vendor)) ? null : vendor;
    }

    private static string GetRoot(string name) => name.Split('.')[0];

    private RemoteDependency CreateDependency(string vendor, EvaluatedCall call)
    {
        var address = AddressFact.CreateUnknown("its package was not found", call.NameSyntax.GetLocation());
        return graph.Dependencies.AddInferred(vendor, new(vendor, vendor, ServerKind.Service), address) with
        {
            IsPresumed = true,
        };
    }
}
