using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>
/// Finds the value that a callback such as <c>Configure&lt;T&gt;(options => options.Url = …)</c> assigns to an option. The value
/// is known only if this is the only assignment in the compilation, is unconditional and configures the unnamed options. Results
/// are cached per compilation.
/// </summary>
internal sealed class OptionCallbacks
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<ISymbol, IOperation?> _valuesByProperty = new(CrossCompilationSymbolComparer.Instance!);

    private OptionCallbacks(FactContext context) => _context = context;

    public static OptionCallbacks Get(FactContext context) => context.GetOrCreate(c => new OptionCallbacks(c));

    /// <summary>
    /// Returns the value that a callback assigns, or null unless there is exactly one, unconditional assignment.
    /// </summary>
    public IOperation? GetConfiguredValue(IPropertySymbol property, CancellationToken cancellationToken)
    {
        if (
            property
                is not {
                    IsStatic: false,
                    IsIndexer: false,
                    SetMethod.DeclaredAccessibility: Accessibility.Public or Accessibility.Internal
                }
            || !property.Locations.Any(l => l.IsInSource)
        )
        {
            return null;
        }

        return _valuesByProperty.GetOrAdd(property.OriginalDefinition, _ =>
            FindConfiguredValue(property.OriginalDefinition, cancellationToken)
        );
    }

    private IOperation? FindConfiguredValue(IPropertySymbol property, CancellationToken cancellationToken)
    {
        var simpleAssignments = _context
            .Sources.AnalyzedCompilations.SelectMany(project =>
                FileWordFilter.FindFiles(project, property.Name, cancellationToken)
            )
            .SelectMany(tree =>
                CodeAccessLog.RunCandidateSearch(() => SyntaxNameIndex.Get(tree, cancellationToken).GetAssignments(property.Name))
            );
        if (!simpleAssignments.Any(MayBeInCallback))
        {
            return null;
        }

        ISimpleAssignmentOperation? onlyAssignment = null;
        var assignments = _context
            .Trees.SelectMany(tree => IdentifierSearch.FindIdentifiers(property.Name, tree, cancellationToken))
            .Select(GetAssignmentToName)
            .OfType<AssignmentExpressionSyntax>();
        foreach (var syntax in assignments)
        {
            if (
                _context.GetSemanticModel(syntax.SyntaxTree).GetOperation(syntax, cancellationToken)
                    is not IAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                || !CrossCompilationSymbolComparer.Instance.Equals(target.Property.OriginalDefinition, property)
            )
            {
                continue;
            }

            if (
                onlyAssignment is not null
                || assignment is not ISimpleAssignmentOperation simple
                || !IsAlwaysConfigured(simple, target)
            )
            {
                return null;
            }

            onlyAssignment = simple;
        }

        return onlyAssignment?.Value;
    }

    private static bool MayBeInCallback(AssignmentExpressionSyntax assignment) =>
        assignment
            .Ancestors()
            .OfType<InvocationExpressionSyntax>()
            .Any(call => SyntaxNameIndex.GetSimpleName(call) is "Configure" or "PostConfigure");

    /// <summary>Returns the assignment whose target is the name, or null.</summary>
    private static AssignmentExpressionSyntax? GetAssignmentToName(SimpleNameSyntax name)
    {
        ExpressionSyntax target = name.Parent is MemberAccessExpressionSyntax access && access.Name == name ? access : name;
        return target.Parent is AssignmentExpressionSyntax assignment && assignment.Left == target ? assignment : null;
    }

    /// <summary>
    /// Returns true if a callback that configures the unnamed options always sets the property on its parameter.
    /// </summary>
    private static bool IsAlwaysConfigured(ISimpleAssignmentOperation assignment, IPropertyReferenceOperation target)
    {
        if (
            target.Instance?.UnwrapConversions() is not IParameterReferenceOperation
            || UnconditionalCode.IsConditional(assignment)
            || DevelopmentOnlyCode.IsDevelopmentOnly(assignment)
        )
        {
            return false;
        }

        IOperation? ancestor = assignment;
        while (ancestor is not null and not IAnonymousFunctionOperation)
        {
            ancestor = ancestor.Parent;
        }

        return ancestor is IAnonymousFunctionOperation callback
            && callback.GetReceivingCall()
                is {
                    TargetMethod:
                    {
                        Name: "Configure" or "PostConfigure",
                        ContainingType: { Name: "OptionsServiceCollectionExtensions" or "OptionsBuilder" }
                    }
                } call
            && call.Arguments.All(a => a.Parameter?.Type.SpecialType != SpecialType.System_String);
    }
}
