namespace SpofAnalyzers.Entries;

/// <summary>All source that runs in one program, and what can be asked about it without binding anything. For one thread.</summary>
internal sealed class ProgramCode
{
    public ProgramCode(
        IReadOnlyList<SyntaxTree> trees,
        IReadOnlyList<CalledDependency> dependencies,
        CancellationToken cancellationToken
    )
    {
        CancellationToken = cancellationToken;
        Passed = [.. dependencies.SelectMany(d => d.Passes).Select(t => (t.Tree, t.Start))];
        Locals = new Declarations(cancellationToken);
        Declared = new ProgramTypes(trees, cancellationToken);
        Clients = new DependencyClients(
            ConnectionClients.WithIdentities(
                ConnectionClients.WithCaches(GenericSetup.Close(dependencies, trees, cancellationToken), Declared),
                Declared
            )
        );
        Types = new TypeReader(Declared, Clients);
        Hierarchy = new TypeHierarchy(Declared, Types);
        Methods = new MethodSearch(this);
        Expressions = new ExpressionTypes(this);
        Calls = new CallTargets(this);
        Services = new ServiceContainer(this);
        Choices = new SettingChoices(this);
    }

    public CancellationToken CancellationToken { get; }

    public LibraryModels Models { get; init; } = LibraryModels.BuiltIn;

    public ProgramTypes Declared { get; }

    public Declarations Locals { get; }

    public DependencyClients Clients { get; }

    public TypeReader Types { get; }

    public TypeHierarchy Hierarchy { get; }

    public MethodSearch Methods { get; }

    public ExpressionTypes Expressions { get; }

    public CallTargets Calls { get; }

    public ServiceContainer Services { get; }

    public SettingChoices Choices { get; }

    /// <summary>Try statements that are known to catch something else than what a dependency throws.</summary>
    public HashSet<(SyntaxTree Tree, int Start)> Passed { get; }
}
