namespace SpofAnalyzers.State;

/// <summary>A field or auto-property that may hold state.</summary>
/// <param name="Symbol">The field, or the property if the field is a backing field.</param>
/// <param name="Type">The member's type, with the type arguments of the containing type substituted.</param>
/// <param name="Container">The kind of container, or null for a static scalar.</param>
internal sealed record StateMember(ISymbol Symbol, ITypeSymbol Type, StateContainer? Container);

/// <summary>Finds members that may hold state, first by syntax to avoid needless binding, and then by symbol.</summary>
internal static class StateMemberFinder
{
    /// <summary>
    /// Returns the type declarations that declare a container or a mutable static member whose type is not a built-in type.
    /// Inspects only member declarations, not statements.
    /// </summary>
    public static IEnumerable<TypeDeclarationSyntax> FindCandidateTypeDeclarations(SyntaxNode root)
    {
        var aliases = FindContainerAliases(root);
        var declarations = root.DescendantNodes(n =>
            n is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax
        );
        foreach (var type in declarations.OfType<TypeDeclarationSyntax>())
        {
            foreach (var member in type.Members)
            {
                var memberType = member switch
                {
                    FieldDeclarationSyntax field when !field.Modifiers.Any(SyntaxKind.ConstKeyword) => field.Declaration.Type,
                    PropertyDeclarationSyntax { ExpressionBody: null } property => property.Type,
                    _ => null,
                };
                if (
                    memberType is not null
                    && (IsContainer(memberType, aliases) || IsMutableStaticOfNamedType(member, memberType))
                )
                {
                    yield return type;
                    break;
                }
            }
        }
    }

    /// <summary>
    /// Returns the static members that may hold state, and also the instance members if the type is a singleton.
    /// </summary>
    /// <param name="type">The type definition.</param>
    /// <param name="singletons">The constructed forms of the type that are singletons. Empty if it is not a singleton.</param>
    /// <param name="domainTypes">Distinguishes domain types from other types.</param>
    public static IEnumerable<StateMember> GetCandidateMembers(
        INamedTypeSymbol type,
        IReadOnlyList<INamedTypeSymbol> singletons,
        DomainTypeClassifier domainTypes
    )
    {
        foreach (var member in type.GetMembers())
        {
            if (
                member is not IFieldSymbol { IsConst: false, AssociatedSymbol: null or IPropertySymbol } field
                || IsThreadStatic(field)
            )
            {
                continue;
            }

            var symbol = field.AssociatedSymbol ?? field;
            if (!field.IsStatic)
            {
                foreach (var singletonType in singletons)
                {
                    var constructedFieldType = singletonType.GetMembers(field.Name).OfType<IFieldSymbol>().FirstOrDefault()?.Type
                        ?? field.Type;
                    if (StateContainer.FromType(constructedFieldType) is { } container)
                    {
                        yield return new StateMember(symbol, constructedFieldType, container);
                    }
                }
            }
            else if (StateContainer.FromType(field.Type) is { } container)
            {
                yield return new StateMember(symbol, field.Type, container);
            }
            else if (
                IsMutableStaticField(field)
                && domainTypes.FindDomainType(DomainTypeClassifier.UnwrapNullable(field.Type)) is not null
            )
            {
                yield return new StateMember(symbol, field.Type, Container: null);
            }
        }
    }

    /// <summary>Returns the instance members that are containers, or whose type is a type parameter that could be one.</summary>
    public static IEnumerable<ISymbol> GetInstanceContainerMembers(INamedTypeSymbol type) =>
        type.GetMembers()
            .OfType<IFieldSymbol>()
            .Where(f => !f.IsStatic && (f.Type.TypeKind == TypeKind.TypeParameter || StateContainer.FromType(f.Type) is not null))
            .Select(f => f.AssociatedSymbol ?? f);

    /// <summary>Returns true if the type has a container or a mutable static field. Does not use a semantic model.</summary>
    public static bool CanHoldState(INamedTypeSymbol type)
    {
        foreach (var member in type.GetMembers())
        {
            if (
                member is IFieldSymbol { IsConst: false } field
                && (StateContainer.FromType(field.Type) is not null || IsMutableStaticField(field))
            )
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsMutableStaticField(IFieldSymbol field) =>
        field is { IsStatic: true, IsReadOnly: false, Type: INamedTypeSymbol { SpecialType: SpecialType.None } type }
        && type.TypeKind is TypeKind.Class or TypeKind.Struct;

    private static bool IsThreadStatic(IFieldSymbol field) =>
        field.IsStatic && field.GetAttributes().Any(a => a.AttributeClass?.Name == "ThreadStaticAttribute");

    private static bool IsMutableStaticOfNamedType(MemberDeclarationSyntax member, TypeSyntax type)
    {
        if (!member.Modifiers.Any(SyntaxKind.StaticKeyword) || member.Modifiers.Any(SyntaxKind.ReadOnlyKeyword))
        {
            return false;
        }

        var isWritable = member is FieldDeclarationSyntax || HasSetAccessor(member);
        return isWritable && StripNullable(type) is IdentifierNameSyntax or QualifiedNameSyntax or GenericNameSyntax;
    }

    private static bool HasSetAccessor(MemberDeclarationSyntax member) =>
        member is PropertyDeclarationSyntax { AccessorList: { } accessors }
        && accessors.Accessors.Any(a => a.IsKind(SyntaxKind.SetAccessorDeclaration));

    private static bool IsContainer(TypeSyntax type, HashSet<string>? aliases) =>
        StripNullable(type) switch
        {
            ArrayTypeSyntax { ElementType: not PredefinedTypeSyntax } => true,
            GenericNameSyntax generic => StateContainer.IsKnownCollectionName(generic.Identifier.ValueText),
            QualifiedNameSyntax { Right: GenericNameSyntax generic } => StateContainer.IsKnownCollectionName(
                generic.Identifier.ValueText
            ),
            AliasQualifiedNameSyntax { Name: GenericNameSyntax generic } => StateContainer.IsKnownCollectionName(
                generic.Identifier.ValueText
            ),
            IdentifierNameSyntax name => aliases?.Contains(name.Identifier.ValueText) ?? false,
            _ => false,
        };

    private static HashSet<string>? FindContainerAliases(SyntaxNode root)
    {
        HashSet<string>? aliases = null;
        if (root is CompilationUnitSyntax unit)
        {
            foreach (var directive in unit.Usings)
            {
                if (directive is { Alias: { } alias, NamespaceOrType: { } target } && IsContainer(target, null))
                {
                    (aliases ??= new(StringComparer.Ordinal)).Add(alias.Name.Identifier.ValueText);
                }
            }
        }

        return aliases;
    }

    private static TypeSyntax StripNullable(TypeSyntax type) => type is NullableTypeSyntax nullable ? nullable.ElementType : type;
}
