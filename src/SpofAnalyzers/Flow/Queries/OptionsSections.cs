using System.Collections.Concurrent;

namespace SpofAnalyzers.Flow;

/// <summary>
/// Finds the configuration section that an options class is bound to. Calls of <c>Configure&lt;T&gt;</c>, <c>Bind</c>,
/// <c>BindConfiguration</c> and <c>Get&lt;T&gt;</c> are searched in this compilation and then in the other known projects. If
/// there is none, a constant of the class such as <c>SectionName</c> is used. The index is built once per compilation.
/// </summary>
internal sealed class OptionsSections
{
    private static readonly string[] SectionConstants =
    [
        "SectionName",
        "Section",
        "ConfigurationSection",
        "ConfigSection",
        "ConfigurationSectionName",
        "ConfigSectionName",
        "SectionKey",
        "ConfigurationKey",
        "ConfigKey",
        "Position",
        "SectionPath",
    ];

    private static readonly string[] BindingMethods = ["Configure", "Bind", "BindConfiguration", "Get"];

    private readonly FactContext _context;
    private readonly Dictionary<ITypeSymbol, (string? Section, Location Location)> _sections = new(SymbolsAcross.Comparer!);
    private readonly ConcurrentDictionary<ITypeSymbol, (string? Section, Location Location)?> _elsewhere = new(
        SymbolsAcross.Comparer!
    );

    private OptionsSections(FactContext context, CancellationToken cancellationToken)
    {
        _context = context;
        var binders = new HashSet<string>(StringComparer.Ordinal);
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            foreach (var call in BindingCalls(tree, cancellationToken))
            {
                if (Bound(call, cancellationToken) is var (type, section))
                {
                    _sections[type] = With(section, call, Own(type));
                }
                else if (IsNamedLikeItsType(call))
                {
                    binders.Add(
                        ((MethodDeclarationSyntax)call.Ancestors().First(a => a is MethodDeclarationSyntax)).Identifier.ValueText
                    );
                }
            }
        }

        AddNamedLikeTheirTypes(binders, cancellationToken);
    }

    /// <summary>
    /// Returns true for a call such as <c>AddOptions&lt;T&gt;().BindConfiguration(typeof(T).Name)</c> in a method that is generic in
    /// <c>T</c>. Each type argument of that method is bound to the section of the same name.
    /// </summary>
    private static bool IsNamedLikeItsType(InvocationExpressionSyntax call) =>
        call.ArgumentList.Arguments is [{ Expression: var section }, ..]
        && section
            .DescendantNodesAndSelf()
            .OfType<MemberAccessExpressionSyntax>()
            .Any(m =>
                m
                    is {
                        Name.Identifier.ValueText: "Name",
                        Expression: TypeOfExpressionSyntax { Type: IdentifierNameSyntax { Identifier.ValueText: var type } }
                    }
                && call.Ancestors().OfType<MethodDeclarationSyntax>().FirstOrDefault()?.TypeParameterList?.Parameters
                    is [{ Identifier.ValueText: var own }]
                && own == type
            );

    private void AddNamedLikeTheirTypes(HashSet<string> binders, CancellationToken cancellationToken)
    {
        foreach (
            var call in _context.Compilation.SyntaxTrees.SelectMany(t =>
                binders.SelectMany(TreeNames.NamesInFile(t, cancellationToken).Calls)
            )
        )
        {
            if (
                call.DescendantNodes().OfType<TypeArgumentListSyntax>().FirstOrDefault()?.Arguments is [var written]
                && _context.Model(call.SyntaxTree).GetTypeInfo(written, cancellationToken).Type
                    is INamedTypeSymbol { SpecialType: SpecialType.None } type
                && Own(type) is null
            )
            {
                _sections[type] = (type.Name, call.GetLocation());
            }
        }
    }

    public static OptionsSections SectionsInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new OptionsSections(c, cancellationToken));

    /// <summary>Returns the section of an options class, or null if the class is bound to no section or to several.</summary>
    public (string Section, Location Location)? SectionOfOptions(ITypeSymbol type, CancellationToken cancellationToken)
    {
        if ((Own(type) ?? Elsewhere(type, cancellationToken)) is { } found)
        {
            return found.Section is null ? null : (found.Section, found.Location);
        }

        foreach (var name in SectionConstants)
        {
            foreach (var member in type.GetMembers(name))
            {
                if (member is IFieldSymbol { HasConstantValue: true, ConstantValue: string { Length: > 0 } section })
                {
                    return (section, member.Locations.FirstOrDefault() ?? Location.None);
                }
            }
        }

        return null;
    }

    /// <summary>Returns the options class that a call such as <c>Configure&lt;T&gt;(section)</c> binds, or null.</summary>
    public static ITypeSymbol? BoundType(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        return method.Name switch
        {
            "Configure" or "Get" when method.TypeArguments is [var type] => type,
            "Bind" or "BindConfiguration" when method.TypeArguments is [var type] => type,
            "Bind" when IsBinder(method) && call.Arguments.Length >= 2 => call.Arguments[call.Arguments.Length - 1]
                .Value.Unwrapped()
                .Type,
            _ => null,
        };
    }

    private static bool MayBind(InvocationExpressionSyntax call, string name)
    {
        var isGeneric =
            call.Expression
            is MemberAccessExpressionSyntax { Name: GenericNameSyntax }
                or MemberBindingExpressionSyntax { Name: GenericNameSyntax };
        return name switch
        {
            "Configure" => isGeneric && call.ArgumentList.Arguments.Count is 1 or 2 or 3,
            "Get" => isGeneric && call.ArgumentList.Arguments.Count <= 1,
            _ => true,
        };
    }

    private (string? Section, Location Location)? Own(ITypeSymbol type) =>
        _sections.TryGetValue(type, out var found) ? found : null;

    private (string? Section, Location Location)? Elsewhere(ITypeSymbol type, CancellationToken cancellationToken) =>
        _elsewhere.GetOrAdd(type, _ => FindElsewhere(type, cancellationToken));

    /// <summary>Searches other projects for binding calls that mention the class by name.</summary>
    private (string? Section, Location Location)? FindElsewhere(ITypeSymbol type, CancellationToken cancellationToken)
    {
        (string? Section, Location Location)? found = null;
        foreach (var compilation in _context.Sources.ThatMayName(type).Where(c => c != _context.Compilation))
        {
            foreach (
                var tree in compilation.SyntaxTrees.Where(t =>
                    TreeSummary.SummaryOfFile(t, cancellationToken).MayMention(type.Name)
                )
            )
            {
                foreach (var call in BindingCalls(tree, cancellationToken).Where(c => Writes(c, type.Name)))
                {
                    if (Bound(call, cancellationToken) is var (bound, section) && SymbolsAcross.Comparer.Equals(bound, type))
                    {
                        found = With(section, call, found);
                    }
                }
            }
        }

        return found;
    }

    private static bool Writes(InvocationExpressionSyntax call, string name) =>
        call.DescendantNodes().OfType<IdentifierNameSyntax>().Any(n => n.Identifier.ValueText == name);

    private static IEnumerable<InvocationExpressionSyntax> BindingCalls(SyntaxTree tree, CancellationToken cancellationToken) =>
        BindingMethods.SelectMany(name =>
            TreeNames.NamesInFile(tree, cancellationToken).Calls(name).Where(call => MayBind(call, name))
        );

    /// <summary>Returns the options class and the section that a call binds, or null if either is unknown.</summary>
    private (ITypeSymbol Type, string Section)? Bound(InvocationExpressionSyntax syntax, CancellationToken cancellationToken)
    {
        if (
            _context.Model(syntax.SyntaxTree).GetOperation(syntax, cancellationToken) is not IInvocationOperation call
            || !IsBinder(call.TargetMethod)
            || BoundType(call) is not { TypeKind: TypeKind.Class or TypeKind.Struct, SpecialType: SpecialType.None } type
        )
        {
            return null;
        }

        var section =
            call.TargetMethod.Name == "BindConfiguration"
                ? TextArgument(call, _context, cancellationToken)
                : SectionArgument(call, _context, cancellationToken);
        return section is null ? null : (type, section);
    }

    /// <summary>Combines a binding with an earlier one. The section is null if the two conflict.</summary>
    private static (string? Section, Location Location) With(
        string section,
        SyntaxNode call,
        (string? Section, Location Location)? known
    ) =>
        known is { } other && !string.Equals(other.Section, section, StringComparison.OrdinalIgnoreCase)
            ? (null, call.GetLocation())
            : (section, known?.Location ?? call.GetLocation());

    private static bool IsBinder(IMethodSymbol method) =>
        method.ContainingType?.Name
            is "OptionsConfigurationServiceCollectionExtensions"
                or "OptionsBuilderConfigurationExtensions"
                or "ConfigurationBinder";

    private static string? TextArgument(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.Arguments.Select(a => a.Value).FirstOrDefault(v => v.Type?.SpecialType == SpecialType.System_String) is { } text
            ? ValueFlow.GetText(text, context, cancellationToken)
            : null;

    private static string? SectionArgument(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var walk = new AddressWalk(context, cancellationToken);
        foreach (var argument in call.Arguments)
        {
            var value = argument.Value.Unwrapped();
            if (ConfigurationReads.IsConfiguration(value.Type) && walk.Section(value) is { } section)
            {
                // config.Bind("S", target) names the section itself.
                var name =
                    call.TargetMethod.Name == "Bind"
                    && IsBinderClass(call)
                    && call.Arguments.FirstOrDefault(a => a.Parameter?.Name == "key") is { } key
                        ? walk.FullText(key.Value)
                        : null;
                return ConfigurationReads.Join(section, name);
            }
        }

        return null;
    }

    private static bool IsBinderClass(IInvocationOperation call) =>
        call.TargetMethod.ContainingType?.Name == "ConfigurationBinder";
}
