namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds an <c>IConfiguration</c> that is in scope, and generates expressions that read from it.</summary>
internal static class ConfigurationAccessGenerator
{
    /// <summary>
    /// Returns an <c>IConfiguration</c> expression, such as <c>configuration</c> or <c>builder.Configuration</c>. Returns null if
    /// none is in scope or the context requires a constant.
    /// </summary>
    public static string? FindConfigurationExpression(SyntaxNode node, SemanticModel model)
    {
        if (!CanReadVariables(node))
        {
            return null;
        }

        string? builderConfiguration = null;
        foreach (var symbol in ListVariables(node, model))
        {
            var type = GetVariableType(symbol);
            if (
                IsConfiguration(type)
                && HasStringIndexer(symbol.Name, node, model)
                && RootConfigurationDetector.IsLikelyRootConfiguration(symbol, model.Compilation)
            )
            {
                return symbol.Name;
            }

            if (
                builderConfiguration is null
                && HasConfigurationProperty(type)
                && HasStringIndexer(symbol.Name + ".Configuration", node, model)
            )
            {
                builderConfiguration = symbol.Name + ".Configuration";
            }
        }

        return builderConfiguration;
    }

    /// <summary>Returns the nearest variable in scope whose type matches, or null.</summary>
    public static string? FindVariable(SyntaxNode node, SemanticModel model, Func<ITypeSymbol?, bool> hasType) =>
        ListVariables(node, model).FirstOrDefault(symbol => hasType(GetVariableType(symbol)))?.Name;

    private static IEnumerable<ISymbol> ListVariables(SyntaxNode node, SemanticModel model)
    {
        var member = GetEnclosingMember(model.GetEnclosingSymbol(node.SpanStart));
        var staticFunction = node.Ancestors().FirstOrDefault(IsStaticFunction);
        return model
            .LookupSymbols(node.SpanStart)
            .Where(s => IsReadableAt(s, node) && IsUsableFromMember(s, member))
            .Where(s => staticFunction is null || IsDeclaredIn(s, staticFunction))
            .OrderBy(GetScopeDistance)
            .ThenBy(s => s.Name, StringComparer.Ordinal);
    }

    private static bool IsStaticFunction(SyntaxNode node) =>
        node switch
        {
            AnonymousFunctionExpressionSyntax lambda => lambda.Modifiers.Any(SyntaxKind.StaticKeyword),
            LocalFunctionStatementSyntax local => local.Modifiers.Any(SyntaxKind.StaticKeyword),
            _ => false,
        };

    private static bool IsDeclaredIn(ISymbol symbol, SyntaxNode function) =>
        symbol.Locations.Any(place => place.SourceTree == function.SyntaxTree && function.Span.Contains(place.SourceSpan));

    private static bool HasConfigurationProperty(ITypeSymbol? type) =>
        type?.Name
            is "WebApplicationBuilder"
                or "HostApplicationBuilder"
                or "IHostApplicationBuilder"
                or "WebApplication"
                or "HostBuilderContext"
                or "WebHostBuilderContext";

    /// <summary>Returns code that reads a connection string, or null if no configuration is in scope at the node.</summary>
    public static string? FormatConnectionStringRead(string name, SyntaxNode node, SemanticModel model)
    {
        if (FindConfigurationExpression(node, model) is not { } configuration)
        {
            return null;
        }

        var read = configuration + ".GetConnectionString(" + SymbolDisplay.FormatLiteral(name, quote: true) + ")";
        var binding = model.GetSpeculativeSymbolInfo(
            node.SpanStart,
            SyntaxFactory.ParseExpression(read),
            SpeculativeBindingOption.BindAsExpression
        );
        return binding.Symbol is null ? FormatIndexerAccess(configuration, "ConnectionStrings:" + name) : read;
    }

    private static string FormatIndexerAccess(string configuration, string key) =>
        configuration + "[" + SymbolDisplay.FormatLiteral(key, quote: true) + "]";

    /// <summary>
    /// Returns false if C# requires a constant at the node, or instance members are unavailable there.
    /// </summary>
    private static bool CanReadVariables(SyntaxNode node)
    {
        foreach (var ancestor in node.AncestorsAndSelf())
        {
            switch (ancestor)
            {
                case AttributeSyntax
                or ParameterSyntax
                or FieldDeclarationSyntax
                or ConstructorInitializerSyntax
                or PrimaryConstructorBaseTypeSyntax
                or CaseSwitchLabelSyntax
                or PatternSyntax:
                case EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax }:
                case LocalDeclarationStatementSyntax { IsConst: true }:
                    return false;
                case MemberDeclarationSyntax:
                    return true;
            }
        }

        return true;
    }

    /// <summary>
    /// Returns true if the symbol is a variable that can be read at the node. A local must be declared before it and never
    /// disposed, and a constructor may not have set a field yet.
    /// </summary>
    private static bool IsReadableAt(ISymbol symbol, SyntaxNode node) =>
        symbol switch
        {
            ILocalSymbol local => !local.IsUsing && local.DeclaringSyntaxReferences.All(r => r.Span.End <= node.SpanStart),
            IFieldSymbol or IPropertySymbol when node.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is not null => false,
            IParameterSymbol or IFieldSymbol or IPropertySymbol { IsIndexer: false } => !symbol.IsImplicitlyDeclared
                && symbol.CanBeReferencedByName,
            _ => false,
        };

    /// <summary>Returns false for an instance member that is used from a static member or from a nested type.</summary>
    private static bool IsUsableFromMember(ISymbol symbol, ISymbol? member)
    {
        if (symbol.IsStatic || symbol is ILocalSymbol or IParameterSymbol)
        {
            // The variables of top-level statements are in scope everywhere in their file, but only those statements can use them.
            return symbol.ContainingSymbol.Name != WellKnownMemberNames.TopLevelStatementsEntryPointMethodName
                || SymbolEqualityComparer.Default.Equals(symbol.ContainingSymbol, member);
        }

        for (var type = member is { IsStatic: false } ? member.ContainingType : null; type is not null; type = type.BaseType)
        {
            if (SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, symbol.ContainingType.OriginalDefinition))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the type member that contains the symbol. For a lambda or local function, that is the enclosing member.
    /// </summary>
    private static ISymbol? GetEnclosingMember(ISymbol? symbol)
    {
        while (symbol is { ContainingSymbol: not INamedTypeSymbol })
        {
            symbol = symbol.ContainingSymbol;
        }

        return symbol;
    }

    private static int GetScopeDistance(ISymbol symbol) =>
        symbol switch
        {
            ILocalSymbol => 0,
            IParameterSymbol => 1,
            _ => 2,
        };

    private static bool HasStringIndexer(string expression, SyntaxNode node, SemanticModel model)
    {
        var indexerAccess = SyntaxFactory.ParseExpression(expression + "[\"\"]");
        var binding = model.GetSpeculativeSymbolInfo(node.SpanStart, indexerAccess, SpeculativeBindingOption.BindAsExpression);
        return binding.Symbol is IPropertySymbol { IsIndexer: true, Type.SpecialType: SpecialType.System_String };
    }

    private static ITypeSymbol? GetVariableType(ISymbol symbol) =>
        symbol switch
        {
            ILocalSymbol local => local.Type,
            IParameterSymbol parameter => parameter.Type,
            IFieldSymbol field => field.Type,
            IPropertySymbol property => property.Type,
            _ => null,
        };

    private static bool IsConfiguration(ITypeSymbol? type) =>
        type
            is {
                Name: "IConfiguration" or "IConfigurationRoot" or "IConfigurationManager" or "ConfigurationManager",
                ContainingNamespace.Name: "Configuration"
            }
        && type.ContainingNamespace.ContainingNamespace?.Name == "Extensions";
}
