using SpofAnalyzers.Facts;

namespace SpofAnalyzers.Rules;

/// <summary>One rule of the catalogue. Instances hold no state; the analyzers and the tool share them.</summary>
internal abstract class CodeRule(DiagnosticDescriptor descriptor)
{
    public DiagnosticDescriptor Descriptor { get; } = descriptor;

    /// <summary>Simple names of assemblies that the rule is about: where the project references none of them it costs nothing. Empty: always.</summary>
    public virtual IReadOnlyList<string> Assemblies => [];

    /// <summary>True for a rule that is off by default, and that the tool reports all the same where several instances run.</summary>
    public virtual bool IsOnWithSeveralInstances => false;

    /// <summary>True when the project references an assembly that the rule is about; without one, nothing that it names can be bound.</summary>
    public bool IsReferenced(FactContext context) =>
        Assemblies.Count == 0 || Assemblies.Any(context.ReferencedAssemblies.Contains);

    /// <summary>False for projects that the rule says nothing about; by default it judges servers.</summary>
    public virtual bool AppliesTo(FactContext context) => context.Options.ApplicationKind == ApplicationKind.Server;

    /// <param name="id">Such as <c>SPOF2001</c>; its page is the help.</param>
    /// <param name="severity">For the usual case; a finding may be weaker or stronger.</param>
    /// <param name="title">What is wrong, without the place.</param>
    /// <param name="message">A format with sentences for the problem, the consequence and the action; see <see cref="MessageText"/>.</param>
    /// <param name="description">Why it matters, in one sentence.</param>
    /// <param name="isEnabledByDefault">False for what a team switches on.</param>
    protected static DiagnosticDescriptor Describe(
        string id,
        DiagnosticSeverity severity,
        string title,
        string message,
        string description,
        bool isEnabledByDefault = true
    ) => new(id, title, message, "Reliability", severity, isEnabledByDefault, description, PublicAddress.OfRule(id));

    /// <param name="at">The place to squiggle.</param>
    /// <param name="fix">What to do, in one or two sentences.</param>
    /// <param name="arguments">Arguments of the message.</param>
    protected RuleFinding Finding(Location at, string fix, params string[] arguments) =>
        new(
            Descriptor,
            fix,
            Descriptor.DefaultSeverity,
            at,
            ImmutableArray<Location>.Empty,
            arguments.ToImmutableArray(),
            ImmutableDictionary<string, string?>.Empty
        );
}

/// <summary>A rule that one call, creation or assignment shows, alone or with what it leads to.</summary>
internal abstract class OperationRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>Names of the methods whose calls are judged.</summary>
    public virtual IReadOnlyList<string> Calls => [];

    /// <summary>Simple names of the types whose creations are judged.</summary>
    public virtual IReadOnlyList<string> Creations => [];

    /// <summary>Names of the properties and fields whose assignments are judged, those in object initializers too.</summary>
    public virtual IReadOnlyList<string> Assignments => [];

    /// <summary>Returns the names that library models add to <see cref="Calls"/>.</summary>
    public virtual IEnumerable<string> GetModeledCalls(LibraryModels models) => [];

    /// <summary>Returns the names that library models add to <see cref="Creations"/>.</summary>
    public virtual IEnumerable<string> GetModeledCreations(LibraryModels models) => [];

    /// <summary>Returns the names that library models add to <see cref="Assignments"/>.</summary>
    public virtual IEnumerable<string> GetModeledAssignments(LibraryModels models) => [];

    /// <summary>
    /// False where the syntax alone shows that the rule is not about a node with one of its names. Asked before anything is bound; for rules
    /// whose names are common words.
    /// </summary>
    public virtual bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) => true;

    /// <summary>What the rule says about an operation with one of its names; null when it is not about this one.</summary>
    public abstract RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken);
}

/// <summary>A rule that the declaration of a class shows.</summary>
internal abstract class TypeRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>Simple names of the base classes and interfaces whose direct or indirect heirs are judged.</summary>
    public abstract IReadOnlyList<string> Bases { get; }

    public abstract RuleFinding? JudgeType(INamedTypeSymbol type, FactContext context, CancellationToken cancellationToken);
}

/// <summary>A rule about the values of one configuration file.</summary>
internal abstract class SettingsRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <param name="path">The file, as <see cref="ConfigurationValue.Path"/> gives it.</param>
    /// <param name="context">The compilation; its configuration holds the values of all files.</param>
    public abstract IEnumerable<RuleFinding> JudgeSettings(string path, FactContext context);
}

/// <summary>A rule about facts that the tool reads of a whole compilation anyway. While the code is typed, each is judged where it shows.</summary>
internal abstract class FactRule(DiagnosticDescriptor descriptor) : CodeRule(descriptor)
{
    /// <summary>Findings in the order of their facts.</summary>
    public abstract IEnumerable<RuleFinding> JudgeFacts(CompilationFacts facts, FactContext context);

    /// <summary>Findings about the facts that a call, a creation or an assignment shows.</summary>
    public virtual IEnumerable<RuleFinding> JudgeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => [];

    /// <summary>Findings about the facts that a type shows.</summary>
    public virtual IEnumerable<RuleFinding> JudgeType(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) => [];
}
