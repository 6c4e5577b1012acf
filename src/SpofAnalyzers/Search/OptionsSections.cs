using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>
/// Finds the configuration section that an options class is bound to. Calls of <c>Configure&lt;T&gt;</c>, <c>Bind</c>,
/// <c>BindConfiguration</c> and <c>Get&lt;T&gt;</c> are searched in this compilation and then in the other known projects. If
/// there is none, a constant of the class such as <c>SectionName</c> is used. An instance serves the classes of one name.
/// </summary>
internal sealed class OptionsSections
{
    private static readonly string[] SectionConstantNames =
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

    private static readonly string[] BindingMethodNames = ["Configure", "Bind", "BindConfiguration", "Get"];

    private static readonly string[] SectionMethodNames = ["GetSection", "GetRequiredSection"];

    private readonly FactContext _context;
    private readonly string _typeName;
    private readonly Dictionary<ITypeSymbol, (string? Section, Location Location)> _sections = new(
        CrossCompilationSymbolComparer.Instance!
    );
    private readonly ConcurrentDictionary<ITypeSymbol, (string? Section, Location Location)?> _sectionsInOtherProjects = new(
        CrossCompilationSymbolComparer.Instance!
    );
    private bool? _hasAlias;

    private OptionsSections(string typeName, FactContext context, CancellationToken cancellationToken)
    {
        _context = context;
        _typeName = typeName;
        var genericBinderNames = new HashSet<string>(StringComparer.Ordinal);
        foreach (var tree in FindFiles(BindingMethodNames, cancellationToken))
        {
            foreach (var call in FindCandidateBindingCalls(tree, cancellationToken))
            {
                if (MayBindThisType(call, cancellationToken) && ReadBinding(call, cancellationToken) is var (type, section))
                {
                    _sections[type] = MergeBinding(section, call, GetSectionInThisProject(type));
                }
                else if (UsesTypeNameAsSection(call))
                {
                    var binderMethod = call.Ancestors().OfType<MethodDeclarationSyntax>().First();
                    genericBinderNames.Add(binderMethod.Identifier.ValueText);
                }
            }
        }

        AddSectionsNamedAfterTypes(genericBinderNames, cancellationToken);
        AddSectionsPassedToHelpers(cancellationToken);
    }

    /// <summary>Adds the bindings of calls such as <c>services.AddSettings&lt;T&gt;(configuration.GetSection("Mail"))</c>.</summary>
    private void AddSectionsPassedToHelpers(CancellationToken cancellationToken)
    {
        var boundDirectly = new HashSet<ITypeSymbol>(_sections.Keys, _sections.Comparer);
        var sections = FindFiles(SectionMethodNames, cancellationToken)
            .SelectMany(tree => SectionMethodNames.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls));
        foreach (var section in sections)
        {
            if (
                section.Parent?.Parent is not ArgumentListSyntax { Arguments.Count: 1, Parent: InvocationExpressionSyntax call }
                || call.Expression
                    is not MemberAccessExpressionSyntax { Name: GenericNameSyntax { TypeArgumentList.Arguments: [var argument] } }
                || !MayBindThisType(call, cancellationToken)
            )
            {
                continue;
            }

            var model = _context.GetSemanticModel(call.SyntaxTree);
            if (
                model.GetTypeInfo(argument, cancellationToken).Type is INamedTypeSymbol { TypeKind: TypeKind.Class } type
                && !boundDirectly.Contains(type)
                && model.GetOperation(section, cancellationToken) is { } value
                && new AddressTracer(_context, cancellationToken).ResolveSection(value) is { } name
            )
            {
                _sections[type] = MergeBinding(name, call, GetSectionInThisProject(type));
            }
        }
    }

    /// <summary>
    /// Returns true for a call such as <c>AddOptions&lt;T&gt;().BindConfiguration(typeof(T).Name)</c> in a method that is generic
    /// in <c>T</c>. Each type argument of that method is bound to the section of the same name.
    /// </summary>
    private static bool UsesTypeNameAsSection(InvocationExpressionSyntax call)
    {
        if (call.ArgumentList.Arguments is not [{ Expression: var section }, ..])
        {
            return false;
        }

        return section.DescendantNodesAndSelf().OfType<MemberAccessExpressionSyntax>().Any(ReadsTypeParameterName);

        bool ReadsTypeParameterName(MemberAccessExpressionSyntax access)
        {
            if (
                access.Name.Identifier.ValueText != "Name"
                || access.Expression is not TypeOfExpressionSyntax { Type: IdentifierNameSyntax type }
            )
            {
                return false;
            }

            var method = call.Ancestors().OfType<MethodDeclarationSyntax>().FirstOrDefault();
            return method?.TypeParameterList?.Parameters is [var parameter]
                && parameter.Identifier.ValueText == type.Identifier.ValueText;
        }
    }

    private void AddSectionsNamedAfterTypes(HashSet<string> genericBinderNames, CancellationToken cancellationToken)
    {
        var binderCalls = FindFiles(genericBinderNames, cancellationToken)
            .SelectMany(tree => genericBinderNames.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls));
        foreach (var call in binderCalls)
        {
            if (
                call.DescendantNodes().OfType<TypeArgumentListSyntax>().FirstOrDefault()?.Arguments is [var typeArgument]
                && _context.GetSemanticModel(call.SyntaxTree).GetTypeInfo(typeArgument, cancellationToken).Type
                    is INamedTypeSymbol { SpecialType: SpecialType.None } type
                && GetSectionInThisProject(type) is null
            )
            {
                _sections[type] = (type.Name, call.GetLocation());
            }
        }
    }

    private IEnumerable<SyntaxTree> FindFiles(IEnumerable<string> words, CancellationToken cancellationToken) =>
        from project in _context.Sources.AnalyzedCompilations
        let files = words.SelectMany(word => FileWordFilter.FindFiles(project, word, cancellationToken))
        from file in project.SyntaxTrees.Intersect(files)
        select file;

    /// <summary>Returns false if a call names another type, as <c>Configure&lt;Other&gt;</c> does. It binds no method.</summary>
    private bool MayBindThisType(InvocationExpressionSyntax call, CancellationToken cancellationToken) =>
        FindOptionsTypeSyntax(call) is not { } type
        || SyntaxNameIndex.GetSimpleName(type) == _typeName
        || (_hasAlias ??= CallSearch.FindMentions(_typeName, _context, cancellationToken).Any(IsInUsingDirective));

    private static TypeSyntax? FindOptionsTypeSyntax(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax { Name: GenericNameSyntax { TypeArgumentList.Arguments: [var type] } } => type,
            MemberAccessExpressionSyntax { Expression: InvocationExpressionSyntax builder }
                when SyntaxNameIndex.GetSimpleName(builder) is ConfigurationApi.AddOptions or "AddOptionsWithValidateOnStart" =>
                FindOptionsTypeSyntax(builder),
            MemberAccessExpressionSyntax { Expression: InvocationExpressionSyntax section }
                when SectionMethodNames.Contains(SyntaxNameIndex.GetSimpleName(section)) => FindTypeOfBoundLocal(call),
            _ => null,
        };

    /// <summary>Returns <c>T</c> for <c>Bind(options)</c> in a block that declares <c>var options = new T()</c>.</summary>
    private static TypeSyntax? FindTypeOfBoundLocal(InvocationExpressionSyntax call)
    {
        if (
            call
            is not { Parent.Parent: BlockSyntax block, ArgumentList.Arguments: [{ Expression: IdentifierNameSyntax target }] }
        )
        {
            return null;
        }

        var local = block
            .Statements.OfType<LocalDeclarationStatementSyntax>()
            .Where(statement => statement.Declaration.Type.IsVar)
            .SelectMany(statement => statement.Declaration.Variables)
            .FirstOrDefault(variable => variable.Identifier.ValueText == target.Identifier.ValueText);
        return (local?.Initializer?.Value as ObjectCreationExpressionSyntax)?.Type;
    }

    private static bool IsInUsingDirective(SyntaxNode name) => name.FirstAncestorOrSelf<UsingDirectiveSyntax>() is not null;

    /// <summary>Returns the section of an options class, or null if the class is bound to no section or to several.</summary>
    public static (string Section, Location Location)? Find(
        ITypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) => context.GetOrCreate(root => new Cache(root)).Get(type.Name, cancellationToken).FindSection(type, cancellationToken);

    private (string Section, Location Location)? FindSection(ITypeSymbol type, CancellationToken cancellationToken)
    {
        if ((GetSectionInThisProject(type) ?? GetSectionInOtherProjects(type, cancellationToken)) is { } found)
        {
            return found.Section is null ? null : (found.Section, found.Location);
        }

        foreach (var name in SectionConstantNames)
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
    public static ITypeSymbol? GetBoundOptionsType(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        return method.Name switch
        {
            "Configure" or "Get" when method.TypeArguments is [var type] => type,
            "Bind" or "BindConfiguration" when method.TypeArguments is [var type] => type,
            "Bind" when IsConfigurationBindingMethod(method) && call.Arguments.Length >= 2 => call
                .Arguments.Last()
                .Value.UnwrapConversions()
                .Type,
            _ => null,
        };
    }

    private static bool MayBindOptions(InvocationExpressionSyntax call, string name)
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

    private (string? Section, Location Location)? GetSectionInThisProject(ITypeSymbol type) =>
        _sections.TryGetValue(type, out var found) ? found : null;

    private (string? Section, Location Location)? GetSectionInOtherProjects(
        ITypeSymbol type,
        CancellationToken cancellationToken
    ) => _sectionsInOtherProjects.GetOrAdd(type, _ => FindSectionInOtherProjects(type, cancellationToken));

    /// <summary>Searches other projects for binding calls that mention the class by name.</summary>
    private (string? Section, Location Location)? FindSectionInOtherProjects(
        ITypeSymbol type,
        CancellationToken cancellationToken
    )
    {
        (string? Section, Location Location)? found = null;
        var candidateCalls = _context
            .Sources.GetCompilationsThatCanReference(type)
            .Except(_context.Sources.AnalyzedCompilations)
            .SelectMany(compilation => FileWordFilter.FindFiles(compilation, type.Name, cancellationToken))
            .SelectMany(tree => FindCandidateBindingCalls(tree, cancellationToken))
            .Where(call => MentionsIdentifier(call, type.Name));
        foreach (var call in candidateCalls)
        {
            if (
                ReadBinding(call, cancellationToken) is var (boundType, section)
                && CrossCompilationSymbolComparer.Instance.Equals(boundType, type)
            )
            {
                found = MergeBinding(section, call, found);
            }
        }

        return found;
    }

    private static bool MentionsIdentifier(InvocationExpressionSyntax call, string name) =>
        call.DescendantNodes().OfType<IdentifierNameSyntax>().Any(n => n.Identifier.ValueText == name);

    private static IEnumerable<InvocationExpressionSyntax> FindCandidateBindingCalls(
        SyntaxTree tree,
        CancellationToken cancellationToken
    ) =>
        BindingMethodNames.SelectMany(name =>
            SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(name).Where(call => MayBindOptions(call, name))
        );

    /// <summary>Returns the options class and the section that a call binds, or null if either is unknown.</summary>
    private (ITypeSymbol Type, string Section)? ReadBinding(
        InvocationExpressionSyntax syntax,
        CancellationToken cancellationToken
    )
    {
        if (
            _context.GetSemanticModel(syntax.SyntaxTree).GetOperation(syntax, cancellationToken) is not IInvocationOperation call
            || !IsConfigurationBindingMethod(call.TargetMethod)
            || GetBoundOptionsType(call)
                is not { TypeKind: TypeKind.Class or TypeKind.Struct, SpecialType: SpecialType.None } type
            || type.Name != _typeName
        )
        {
            return null;
        }

        var section =
            call.TargetMethod.Name == "BindConfiguration"
                ? GetFirstStringArgument(call, _context, cancellationToken)
                : GetSectionArgument(call, _context, cancellationToken);
        return section is null ? null : (type, section);
    }

    /// <summary>Combines a binding with an earlier one. The section is null if the two conflict.</summary>
    private static (string? Section, Location Location) MergeBinding(
        string section,
        SyntaxNode call,
        (string? Section, Location Location)? earlierBinding
    )
    {
        if (earlierBinding is not { } earlier)
        {
            return (section, call.GetLocation());
        }

        var isSameSection = string.Equals(earlier.Section, section, StringComparison.OrdinalIgnoreCase);
        if (!isSameSection)
        {
            return (Section: null, call.GetLocation());
        }

        return (section, earlier.Location);
    }

    private static bool IsConfigurationBindingMethod(IMethodSymbol method) =>
        method.ContainingType?.Name
            is "OptionsConfigurationServiceCollectionExtensions"
                or "OptionsBuilderConfigurationExtensions"
                or "ConfigurationBinder";

    private static string? GetFirstStringArgument(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        call.Arguments.Select(a => a.Value).FirstOrDefault(v => v.Type?.SpecialType == SpecialType.System_String) is { } text
            ? ValueFlow.GetConstantText(text, context, cancellationToken)
            : null;

    private static string? GetSectionArgument(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var tracer = new AddressTracer(context, cancellationToken);
        foreach (var argument in call.Arguments)
        {
            var value = argument.Value.UnwrapConversions();
            if (ConfigurationApi.IsConfiguration(value.Type) && tracer.ResolveSection(value) is { } section)
            {
                // config.Bind("S", target) names the section itself.
                var isBindCall = call.TargetMethod.Name == "Bind" && IsConfigurationBinderCall(call);
                var key = isBindCall ? call.Arguments.FirstOrDefault(a => a.Parameter?.Name == "key") : null;
                var name = key is null ? null : tracer.ResolveConstantString(key.Value);
                return ConfigurationApi.CombineKeys(section, name);
            }
        }

        return null;
    }

    private static bool IsConfigurationBinderCall(IInvocationOperation call) =>
        call.TargetMethod.ContainingType?.Name == "ConfigurationBinder";

    private sealed class Cache(FactContext context)
    {
        private readonly ConcurrentDictionary<string, OptionsSections> _sectionsByTypeName = new(StringComparer.Ordinal);

        public OptionsSections Get(string typeName, CancellationToken cancellationToken) =>
            _sectionsByTypeName.GetOrAdd(typeName, _ => new(typeName, context, cancellationToken));
    }
}
