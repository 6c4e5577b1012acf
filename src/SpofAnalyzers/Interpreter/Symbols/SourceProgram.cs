using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// The compilations whose code runs in one process: an application and the projects that it references. Method bodies are
/// analyzed on first use, and the results are shared by all instances of this class.
/// </summary>
internal sealed class SourceProgram
{
    private static readonly ConditionalWeakTable<Compilation, CompilationBindingCache> Cache = new();

    private readonly Dictionary<ISymbol, MethodBody?> _bodies = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<string, AssignmentExpressionSyntax[]> _mutations = new(StringComparer.Ordinal);
    private readonly Func<ISymbol, MethodBody?> _findBody;
    private ILookup<string, IMethodSymbol>? _extensionMethods;

    /// <summary>Initializes the program from its compilations.</summary>
    /// <param name="compilations">The application, followed by the projects that it references.</param>
    /// <param name="cancellationToken">Cancels binding.</param>
    public SourceProgram(IReadOnlyList<Compilation> compilations, CancellationToken cancellationToken)
    {
        _findBody = FindBody;
        Compilations = compilations;
        CancellationToken = cancellationToken;
    }

    public IReadOnlyList<Compilation> Compilations { get; }

    public CancellationToken CancellationToken { get; }

    public IEnumerable<SyntaxTree> Trees => Compilations.SelectMany(compilation => compilation.SyntaxTrees);

    /// <summary>All types that are declared in source, including nested types.</summary>
    public IEnumerable<INamedTypeSymbol> Types => MayBind is null ? Compilations.SelectMany(GetDeclaredTypes) : [];

    /// <summary>
    /// An optional callback that keeps a query about a single method cheap. If it is set, <see cref="Types"/> is empty, and
    /// <see cref="GetBody"/> returns null for the members that the callback rejects.
    /// </summary>
    public Func<ISymbol, bool>? MayBind { get; init; }

    /// <summary>
    /// A type parameter that never receives an argument. It stands for an unknown type, and it matches any type.
    /// </summary>
    public ITypeSymbol UnknownTypeParameter =>
        field ??= FindType("System.Converter`2")?.TypeParameters[0] ?? (ITypeSymbol)CreateMissingType("Unknown");

    /// <summary>Returns a type by its metadata name; null if no project references it.</summary>
    /// <remarks>A name without a namespace is searched only in the source, because searching all references is slow.</remarks>
    public INamedTypeSymbol? FindType(string fullName)
    {
        if (fullName.Contains('.'))
        {
            return Compilations.Select(compilation => FindType(compilation, fullName)).FirstOrDefault(type => type is not null);
        }

        var sourceTypes = Compilations.Select(compilation => compilation.Assembly.GetTypeByMetadataName(fullName));
        return sourceTypes.FirstOrDefault(type => type is not null);
    }

    public INamedTypeSymbol CreateMissingType(string name) => Compilations[0].CreateErrorTypeSymbol(null, name, 0);

    /// <summary>Returns the body of a method, or the initializer of a field or property; null if the source has none.</summary>
    public MethodBody? GetBody(ISymbol member) =>
        MayBind?.Invoke(member) == false ? null : _bodies.GetOrAdd(member.OriginalDefinition, _findBody);

    public SemanticModel GetModel(SyntaxTree tree) =>
        SemanticModels.Get(Compilations.First(compilation => compilation.ContainsSyntaxTree(tree)), tree);

    /// <summary>Returns the extension methods with the given name, for calls that the compiler could not bind.</summary>
    public IEnumerable<IMethodSymbol> GetExtensionMethods(string name)
    {
        _extensionMethods ??= Types
            .Where(type => type.IsStatic && type.MightContainExtensionMethods)
            .SelectMany(type => type.GetMembers().OfType<IMethodSymbol>())
            .Where(method => method.IsExtensionMethod)
            .ToLookup(method => method.Name, StringComparer.Ordinal);
        return _extensionMethods[name];
    }

    /// <summary>Returns the invocations of methods with the given name. Matching is by syntax only.</summary>
    public IEnumerable<InvocationExpressionSyntax> GetInvocations(string name) =>
        GetIndexesOfFilesWith(name).SelectMany(index => index.GetCalls(name));

    /// <summary>Returns true if code calls one of the methods on one of the types, or on a value of unknown type.</summary>
    public bool MayCallOn(string[] typeNames, params string[] methodNames)
    {
        var simpleNames = Array.ConvertAll(typeNames, MemberGroup.RemoveQualifier);
        return methodNames
            .SelectMany(GetInvocations)
            .Select(UnboundNameMatcher.GetReceiverExpression)
            .OfType<ExpressionSyntax>()
            .Select(receiver => GetModel(receiver.SyntaxTree).GetTypeInfo(receiver, CancellationToken).Type?.Name)
            .Any(name => name is null or "" or "?" or "var" || simpleNames.Contains(name));
    }

    /// <summary>Returns the assignments to members and variables with the given name. Matching is by syntax only.</summary>
    public IEnumerable<AssignmentExpressionSyntax> GetAssignments(string name) =>
        GetIndexesOfFilesWith(name).SelectMany(index => index.GetAssignments(name));

    /// <summary>
    /// Returns the assignments that can change a member after its object was initialized. They are selected by name, so some
    /// can belong to other members.
    /// </summary>
    public IEnumerable<AssignmentExpressionSyntax> GetMutations(ISymbol member)
    {
        if (member is IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null or { IsInitOnly: true } })
        {
            return [];
        }

        var mutations = _mutations.GetOrAdd(member.Name, FindMutations);
        var writer = (member as IPropertySymbol)?.SetMethod ?? member;
        return writer.DeclaredAccessibility != Accessibility.Private
            ? mutations
            : mutations.Where(assignment =>
                member.ContainingType.Locations.Any(location => location.SourceTree == assignment.SyntaxTree)
            );
    }

    private static INamedTypeSymbol? FindType(Compilation compilation, string fullName) =>
        Cache
            .GetOrCreateValue(compilation)
            .Types.GetOrAdd(fullName, _ =>
            {
                // Most names belong to libraries that are not referenced. One lookup of the namespace rules them out.
                var root = fullName.Substring(0, fullName.IndexOf('.'));
                return compilation.GlobalNamespace.GetMembers(root).Any()
                    ? compilation.GetTypesByMetadataName(fullName).FirstOrDefault()
                    : null;
            });

    private static INamedTypeSymbol[] GetDeclaredTypes(Compilation compilation) =>
        Cache.GetOrCreateValue(compilation).DeclaredTypes ??= [.. GetTypes(compilation.Assembly.GlobalNamespace)];

    private static IEnumerable<INamedTypeSymbol> GetTypes(INamespaceOrTypeSymbol container)
    {
        var namespaces = (container as INamespaceSymbol)?.GetNamespaceMembers() ?? [];
        return container
            .GetTypeMembers()
            .SelectMany(type => GetTypes(type).Prepend(type))
            .Concat(namespaces.SelectMany(GetTypes));
    }

    private static SyntaxNode? FindBodySyntax(SyntaxNode declaration, ISymbol member) =>
        declaration switch
        {
            VariableDeclaratorSyntax field => field.Initializer,
            PropertyDeclarationSyntax property => property.Initializer,
            BaseMethodDeclarationSyntax { Body: null, ExpressionBody: null } => null,
            AccessorDeclarationSyntax { Body: null, ExpressionBody: null } => null,
            TypeDeclarationSyntax when member is IMethodSymbol { MethodKind: MethodKind.Constructor } => declaration,
            BaseMethodDeclarationSyntax or AccessorDeclarationSyntax or ArrowExpressionClauseSyntax or CompilationUnitSyntax =>
                declaration,
            _ => null,
        };

    private static bool IsInitialization(AssignmentExpressionSyntax assignment) =>
        assignment.Parent is InitializerExpressionSyntax
        || (
            assignment.Left is IdentifierNameSyntax or MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax }
            && assignment.Ancestors().FirstOrDefault(node => node is AnonymousFunctionExpressionSyntax or MemberDeclarationSyntax)
                is ConstructorDeclarationSyntax
        );

    /// <summary>Returns true if the condition of a branch reads a member with this name from another object.</summary>
    public bool IsTested(string name) =>
        Compilations
            .SelectMany(compilation => FileWordFilter.FindFiles(compilation, name, CancellationToken))
            .SelectMany(tree => IdentifierSearch.FindCandidates(name, tree, CancellationToken))
            .Where(use => use.Parent is MemberAccessExpressionSyntax or MemberBindingExpressionSyntax or NameColonSyntax)
            .Any(use => use.Ancestors().Any(IsCondition));

    private static bool IsCondition(SyntaxNode node) =>
        node.Parent switch
        {
            IfStatementSyntax or SwitchStatementSyntax or SwitchExpressionSyntax => node is ExpressionSyntax,
            ConditionalExpressionSyntax choice => choice.Condition == node,
            _ => node is PatternSyntax,
        };

    private IEnumerable<SyntaxNameIndex> GetIndexesOfFilesWith(string name) =>
        Compilations
            .SelectMany(compilation => FileWordFilter.FindFiles(compilation, name, CancellationToken))
            .Select(tree => SyntaxNameIndex.Get(tree, CancellationToken));

    private AssignmentExpressionSyntax[] FindMutations(string name) =>
        [.. CodeAccessLog.RunCandidateSearch(() => GetAssignments(name)).Where(assignment => !IsInitialization(assignment))];

    private MethodBody? FindBody(ISymbol member)
    {
        if (member.DeclaringSyntaxReferences is not [var reference, ..])
        {
            return null;
        }

        // Projects can link the same file, so the assembly selects the compilation.
        var compilation = Compilations.FirstOrDefault(candidate =>
            candidate.AssemblyName == member.ContainingAssembly.Name && candidate.ContainsSyntaxTree(reference.SyntaxTree)
        );
        if (compilation is null)
        {
            return null;
        }

        var declaration = CodeAccessLog.ReadSyntax(reference, CancellationToken);
        if (FindBodySyntax(declaration, member) is not { } code)
        {
            var implementation = PartialMembers.FindImplementation(declaration, compilation, CancellationToken);
            return implementation is null ? null : FindBody(implementation);
        }

        return Cache
            .GetOrCreateValue(compilation)
            .Bodies.GetOrAdd(code, _ =>
                MethodBody.Create(code, SemanticModels.Get(compilation, code.SyntaxTree), CancellationToken)
            );
    }

    private sealed class CompilationBindingCache
    {
        public INamedTypeSymbol[]? DeclaredTypes { get; set; }

        public ConcurrentDictionary<string, INamedTypeSymbol?> Types { get; } = new(StringComparer.Ordinal);

        public ConcurrentDictionary<SyntaxNode, MethodBody?> Bodies { get; } = new();
    }
}
