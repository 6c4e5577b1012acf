using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Determines whether the analyzed host uses a class of a library, which may also have classes for other hosts.</summary>
internal static class LibraryUsage
{
    private static readonly ConditionalWeakTable<PortableExecutableReference, HashSet<string>> ReferencesByAssembly = new();

    /// <summary>
    /// Returns true if the code may be set up by a host that is not analyzed: the library is analyzed alone, or the analyzed host
    /// does not use the class.
    /// </summary>
    public static bool IsHostUnknown(Location location, FactContext context, CancellationToken cancellationToken) =>
        context.Options.IsServerLibrary || IsUnusedByHost(location, context, cancellationToken);

    /// <summary>Returns true for code in a library class that neither the host's code nor a framework can reach.</summary>
    public static bool IsUnusedByHost(Location location, FactContext context, CancellationToken cancellationToken)
    {
        if (location.SourceTree is not { } tree || !context.Sources.IsAnalyzed(tree))
        {
            return false;
        }

        var pending = new Queue<SyntaxNode>([tree.GetRoot(cancellationToken).FindNode(location.SourceSpan)]);
        var searchedNames = new HashSet<string>(StringComparer.Ordinal);
        while (pending.Count > 0)
        {
            var node = pending.Dequeue();
            if (context.Compilation.ContainsSyntaxTree(node.SyntaxTree))
            {
                return false;
            }

            if (
                node.AncestorsAndSelf().OfType<TypeDeclarationSyntax>().LastOrDefault() is not { } declaration
                || context.GetSemanticModel(node.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken) is not { } type
                || IsDiscoverable(type)
                || IsFoundByConvention(type, context)
                || HasCallersWithoutSource(type.ContainingAssembly.Name, context.Compilation)
            )
            {
                return false;
            }

            var mentions =
                from name in GetNamesThatReach(type, declaration).Where(searchedNames.Add)
                from file in CallSearch.FindAnalyzedFiles(name, context, cancellationToken)
                from mention in IdentifierSearch.FindCandidates(name, file, cancellationToken)
                select mention;
            mentions.ToList().ForEach(pending.Enqueue);
        }

        return true;
    }

    /// <summary>Returns true if a compiled reference of the host, such as a project without the analyzers, uses a library.</summary>
    public static bool HasCallersWithoutSource(string library, Compilation host) =>
        host
            .ExternalReferences.OfType<PortableExecutableReference>()
            .Any(assembly => ReferencesByAssembly.GetValue(assembly, ReadReferences).Contains(library));

    /// <summary>Returns true if an assembly scan may find the type by an attribute, or by a base type from a package.</summary>
    public static bool IsDiscoverable(INamedTypeSymbol type) =>
        !type.GetAttributes().IsEmpty
        || GetSupertypes(type).Any(supertype => supertype.DeclaringSyntaxReferences.IsEmpty)
        || type.GetTypeMembers().Any(IsDiscoverable);

    /// <summary>Returns true if a framework may find a class by its name or by the attributes of its members.</summary>
    public static bool IsFoundByConvention(INamedTypeSymbol type, FactContext context)
    {
        var handlerSuffixes =
            from library in context.Options.Models.Libraries
            where library.ConventionBus?.HandlerMethods.Intersect(type.MemberNames).Any() == true
            from suffix in library.ConventionBus!.HandlerSuffixes
            select suffix;
        return handlerSuffixes.Append("Controller").Any(suffix => type.Name.EndsWith(suffix, StringComparison.Ordinal))
            || type.GetMembers().Any(member => !member.GetAttributes().IsEmpty);
    }

    /// <summary>Reads metadata instead of symbols, for which the compiler would resolve the references of all projects.</summary>
    private static HashSet<string> ReadReferences(PortableExecutableReference assembly)
    {
        try
        {
            var reader = (assembly.GetMetadata() as AssemblyMetadata)?.GetModules()[0].GetMetadataReader();
            return reader is null
                ? []
                : [.. reader.AssemblyReferences.Select(handle => reader.GetString(reader.GetAssemblyReference(handle).Name))];
        }
        catch (Exception exception) when (exception is BadImageFormatException or IOException)
        {
            return [];
        }
    }

    private static IEnumerable<string> GetNamesThatReach(INamedTypeSymbol type, TypeDeclarationSyntax declaration)
    {
        var extensionMethods = declaration
            .DescendantNodes(node => node is TypeDeclarationSyntax)
            .OfType<MethodDeclarationSyntax>()
            .Where(method => type.IsStatic && !method.Modifiers.Any(SyntaxKind.PrivateKeyword));
        return GetSupertypes(type)
            .Prepend(type)
            .Select(t => t.Name)
            .Concat(extensionMethods.Select(m => m.Identifier.ValueText))
            .Where(name => name.Length > 0);
    }

    /// <summary>Returns the base classes and interfaces, except those of .NET and of hosted services, which nothing scans for.</summary>
    public static IEnumerable<INamedTypeSymbol> GetSupertypes(INamedTypeSymbol type)
    {
        List<INamedTypeSymbol> supertypes = [.. type.AllInterfaces];
        for (var baseType = type.BaseType; baseType is not null; baseType = baseType.BaseType)
        {
            supertypes.Add(baseType);
        }

        return supertypes.Where(t =>
            t.ContainingNamespace?.ToDisplayString() is not ("System" or "Microsoft.Extensions.Hosting")
        );
    }
}
