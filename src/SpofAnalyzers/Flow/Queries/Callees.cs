using System.Collections.Concurrent;

namespace SpofAnalyzers.Flow;

/// <summary>Finds the code that a call runs. Results are cached. The class is thread-safe.</summary>
internal sealed class Callees
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<ISymbol, INamedTypeSymbol?> _implementations = new(SymbolsAcross.Comparer!);

    private Callees(FactContext context) => _context = context;

    /// <summary>Returns the instance that belongs to the compilation.</summary>
    public static Callees Get(FactContext context) => context.GetOrCreate(c => new Callees(c));

    /// <summary>Returns the methods that an invocation, an object creation or a property reference calls. Other operations have none.</summary>
    public static IEnumerable<IMethodSymbol> GetTargets(IOperation operation)
    {
        IMethodSymbol?[] targets = operation switch
        {
            IInvocationOperation call => [call.TargetMethod],
            IObjectCreationOperation creation => [creation.Constructor],
            IPropertyReferenceOperation use => GetAccessors(use),
            _ => [],
        };
        return targets.OfType<IMethodSymbol>();
    }

    /// <summary>
    /// Returns the body that a call of the method runs. For an interface method, this is the body in the only class that implements the
    /// interface. Returns null if the body is not in source or several classes qualify.
    /// </summary>
    public IOperation? FindBody(IMethodSymbol method, CancellationToken cancellationToken)
    {
        var target = method;
        if (method.ContainingType is { TypeKind: TypeKind.Interface } contract)
        {
            var type = _implementations.GetOrAdd(contract.OriginalDefinition, _ =>
                FindOnlyImplementation(contract, cancellationToken)
            );
            target = type?.FindImplementationForInterfaceMember(method.ConstructedFrom) as IMethodSymbol;
        }

        return target is null ? null : SourceBodies.BodiesInCompilation(_context).BodyOfMethod(target, cancellationToken);
    }

    private INamedTypeSymbol? FindOnlyImplementation(INamedTypeSymbol contract, CancellationToken cancellationToken)
    {
        var declarations = _context
            .Sources.ThatMayName(contract)
            .SelectMany(c => c.SyntaxTrees)
            .SelectMany(t => NameMentions.MentionsOfName(contract.Name, t, cancellationToken))
            .Select(m => (m.Parent as BaseTypeSyntax)?.Parent?.Parent)
            .OfType<TypeDeclarationSyntax>()
            .ToList();
        return declarations is [var only] ? _context.Model(only.SyntaxTree).GetDeclaredSymbol(only, cancellationToken) : null;
    }

    private static IMethodSymbol?[] GetAccessors(IPropertyReferenceOperation use) =>
        use.Parent switch
        {
            ISimpleAssignmentOperation assignment when assignment.Target == use => [use.Property.SetMethod],
            IAssignmentOperation assignment when assignment.Target == use => [use.Property.GetMethod, use.Property.SetMethod],
            IIncrementOrDecrementOperation => [use.Property.GetMethod, use.Property.SetMethod],
            _ => [use.Property.GetMethod],
        };
}
