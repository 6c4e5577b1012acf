using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>Represents one rule of the catalog. Instances are stateless, and the analyzers and the tool share them.</summary>
internal abstract class CodeRule(DiagnosticDescriptor descriptor)
{
    public DiagnosticDescriptor Descriptor { get; } = descriptor;

    /// <summary>How a scan treats its findings. Of several classes with one rule ID, the first in the catalog declares them.</summary>
    public virtual RuleTraits Traits => RuleTraits.Default;

    /// <summary>
    /// The simple names of assemblies. The rule runs only in a project that references one of them. If the list is empty, it
    /// always runs.
    /// </summary>
    public virtual IReadOnlyList<string> TriggerAssemblies => [];

    /// <summary>True for a rule that is disabled by default, but that the tool still reports if several replicas run.</summary>
    public virtual bool IsEnabledForMultipleReplicas => false;

    /// <summary>Returns true if <see cref="TriggerAssemblies"/> is empty, or if the project references one of them.</summary>
    public bool HasTriggerAssembly(FactContext context) =>
        TriggerAssemblies.Count == 0 || TriggerAssemblies.Any(context.ReferencedAssemblies.Contains);

    /// <summary>Returns true if the rule applies to the project. By default, it applies only to server applications.</summary>
    public virtual bool AppliesTo(FactContext context) => context.Options.ApplicationKind == ApplicationKind.Server;

    /// <summary>Creates the descriptor of a rule in the Reliability category.</summary>
    /// <param name="id">The rule ID, such as <c>SPOF2001</c>. It also determines the help link.</param>
    /// <param name="severity">The default severity. An individual finding can override it.</param>
    /// <param name="title">A short statement of the problem.</param>
    /// <param name="message">
    /// The message format, which states the problem, consequence and action. See <see cref="RuleMessage"/>.
    /// </param>
    /// <param name="description">One sentence that explains why the problem matters.</param>
    /// <param name="isEnabledByDefault">False for an opt-in rule.</param>
    protected static DiagnosticDescriptor CreateDescriptor(
        string id,
        DiagnosticSeverity severity,
        string title,
        string message,
        string description,
        bool isEnabledByDefault = true
    ) => new(id, title, message, "Reliability", severity, isEnabledByDefault, description, ProjectUrls.GetRuleHelpUrl(id));

    /// <summary>Creates a finding of this rule with its default severity.</summary>
    /// <param name="location">The location to report.</param>
    /// <param name="fix">The recommended fix, in one or two sentences.</param>
    /// <param name="arguments">The arguments of the message format.</param>
    protected RuleFinding CreateFinding(Location location, string fix, params string[] arguments) =>
        new(
            Descriptor,
            fix,
            location,
            ImmutableArray<Location>.Empty,
            arguments.ToImmutableArray(),
            ImmutableDictionary<string, string?>.Empty
        );
}

/// <summary>Represents a rule that is triggered by an invocation, an object creation or an assignment.</summary>
internal abstract class OperationRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>The names of the methods whose calls are analyzed.</summary>
    public virtual IReadOnlyList<string> CalledMethodNames => [];

    /// <summary>The simple names of the types whose creations are analyzed.</summary>
    public virtual IReadOnlyList<string> CreatedTypeNames => [];

    /// <summary>
    /// The names of the properties and fields whose assignments are analyzed, including those in object initializers.
    /// </summary>
    public virtual IReadOnlyList<string> AssignedMemberNames => [];

    /// <summary>Returns the names that library models add to <see cref="CalledMethodNames"/>.</summary>
    public virtual IEnumerable<string> GetModeledCalls(LibraryModels models) => [];

    /// <summary>Returns the names that library models add to <see cref="CreatedTypeNames"/>.</summary>
    public virtual IEnumerable<string> GetModeledCreations(LibraryModels models) => [];

    /// <summary>Returns the names that library models add to <see cref="AssignedMemberNames"/>.</summary>
    public virtual IEnumerable<string> GetModeledAssignments(LibraryModels models) => [];

    /// <summary>
    /// Returns false if syntax alone shows that the rule does not apply to a node with a matching name. It is called before
    /// binding, so that rules with common names stay cheap. It must not examine the statements beside the node.
    /// </summary>
    public virtual bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) => true;

    /// <summary>Analyzes an operation whose name matches. Returns null if there is nothing to report.</summary>
    public abstract RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken);
}

/// <summary>Represents a rule that is triggered by a class declaration.</summary>
internal abstract class TypeRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>The simple names of the base classes and interfaces whose direct and indirect subclasses are analyzed.</summary>
    public abstract IReadOnlyList<string> BaseTypeNames { get; }

    public abstract RuleFinding? AnalyzeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken);
}

/// <summary>Represents a rule that finds its own starting points in the syntax of a file.</summary>
internal abstract class FileRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>Returns the findings that are located in a file. A null item stands for no finding.</summary>
    public abstract IEnumerable<RuleFinding?> AnalyzeFile(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    );
}

/// <summary>Represents a rule that analyzes the values of one configuration file.</summary>
internal abstract class SettingsRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>Returns the findings for one configuration file.</summary>
    /// <param name="path">The path of the file, as in <see cref="ConfigurationValue.Path"/>.</param>
    /// <param name="context">The compilation. Its configuration contains the values of all files.</param>
    public abstract IEnumerable<RuleFinding> AnalyzeSettings(string path, FactContext context);
}

/// <summary>
/// Represents a rule that analyzes facts: the clients, connections and state that were extracted from the code. The <c>spof</c>
/// tool passes the facts of a whole compilation. The compiler and the IDE pass each file, operation or type instead.
/// </summary>
internal abstract class FactRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>Returns the findings for a whole compilation, in the order of the facts.</summary>
    public abstract IEnumerable<RuleFinding> AnalyzeFacts(
        CompilationFacts facts,
        FactContext context,
        CancellationToken cancellationToken
    );

    /// <summary>Returns the findings for the facts of one file of an application.</summary>
    public abstract IEnumerable<RuleFinding> AnalyzeFile(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    );

    /// <summary>Returns false if <see cref="AnalyzeOperation"/> need not be called. It must not read other code.</summary>
    /// <remarks>The default is false, so a rule that overrides <see cref="AnalyzeOperation"/> must override this too.</remarks>
    public virtual bool MayApplyToOperation(IOperation operation, FactContext context) => false;

    /// <summary>Returns the findings for the facts of one invocation, object creation or assignment.</summary>
    public virtual IEnumerable<RuleFinding> AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => [];

    /// <summary>Returns the findings for the facts of one type.</summary>
    public virtual IEnumerable<RuleFinding> AnalyzeType(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) => [];
}
