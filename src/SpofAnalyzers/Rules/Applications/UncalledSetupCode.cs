using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Removes the setup code of referenced projects that a host never runs, such as an <c>AddServiceDefaults</c> that only another
/// host calls. For this host, that code neither causes nor prevents a finding.
/// </summary>
internal sealed class UncalledSetupCode
{
    private static readonly LastValueCache<SyntaxTree, SyntaxTree> ReducedTrees = new();
    private static readonly ConditionalWeakTable<SyntaxTree, MemberDeclarationSyntax[]> SetupMembers = new();

    private readonly IReadOnlyList<LoadedProject> _projects;
    private readonly CancellationToken _cancellationToken;
    private readonly HashSet<MemberDeclarationSyntax> _uncalled;
    private readonly ILookup<string, MethodDeclarationSyntax> _methodsByName;

    private UncalledSetupCode(IReadOnlyList<LoadedProject> projects, CancellationToken cancellationToken)
    {
        _projects = projects;
        _cancellationToken = cancellationToken;
        var host = projects[projects.Count - 1].Compilation;
        var libraries = projects
            .Select(project => project.Compilation)
            .Where(library => library != host && !LibraryUsage.HasCallersWithoutSource(library.AssemblyName!, host));
        _uncalled = [.. libraries.SelectMany(FindSetupCode)];
        _methodsByName = _uncalled.OfType<MethodDeclarationSyntax>().ToLookup(GetActivatingName);
    }

    /// <summary>Replaces the uncalled code with spaces, so that all other code keeps its position.</summary>
    /// <param name="projects">The linked projects. The last one is the host.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    /// <returns>The projects, which must be linked again; or null if all setup code is called.</returns>
    public static List<LoadedProject>? Remove(IReadOnlyList<LoadedProject> projects, CancellationToken cancellationToken)
    {
        var search = new UncalledSetupCode(projects, cancellationToken);
        search.KeepCalledMethods();
        return search._uncalled.Count == 0 ? null : [.. projects.Select(search.RemoveFromProject)];
    }

    private IEnumerable<MemberDeclarationSyntax> FindSetupCode(Compilation compilation) =>
        CodePhase
            .SetupTypeNames.Append("Services")
            .SelectMany(name => FileWordFilter.FindFiles(compilation, name, _cancellationToken))
            .Distinct()
            .SelectMany(tree => SetupMembers.GetValue(tree, FindSetupMembers))
            .Where(member => member is not MethodDeclarationSyntax method || !IsDiscoverable(method, compilation));

    private MemberDeclarationSyntax[] FindSetupMembers(SyntaxTree tree) =>
        [
            .. tree.GetRoot(_cancellationToken)
                .DescendantNodes(CanDeclareMembers)
                .OfType<MemberDeclarationSyntax>()
                .Where(member =>
                    member is GlobalStatementSyntax || (member is MethodDeclarationSyntax method && IsSetupMethod(method))
                ),
        ];

    private static bool CanDeclareMembers(SyntaxNode node) =>
        node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax;

    /// <summary>Returns the name that code must mention to run a method. For an instance method, it is that of the class.</summary>
    private static string GetActivatingName(MethodDeclarationSyntax method) =>
        method.Parent is ClassDeclarationSyntax type && !method.Modifiers.Any(SyntaxKind.StaticKeyword)
            ? type.Identifier.ValueText
            : method.Identifier.ValueText;

    /// <summary>Returns true if a framework or an assembly scan may run a method that no code mentions.</summary>
    private bool IsDiscoverable(MethodDeclarationSyntax method, Compilation compilation)
    {
        if (
            method.GetExtensionBlockParameters() is not null
            || method.ParameterList.Parameters.Any(p => p.Modifiers.Any(SyntaxKind.ThisKeyword))
        )
        {
            return false;
        }

        if (
            method is not { AttributeLists: [], Parent: ClassDeclarationSyntax declaration }
            || SemanticModels.Get(compilation, method.SyntaxTree).GetDeclaredSymbol(declaration, _cancellationToken)
                is not { } type
            || LibraryUsage.IsDiscoverable(type)
        )
        {
            return true;
        }

        var mentions = LibraryUsage.GetSupertypes(type).SelectMany(supertype => FindMentions(supertype.Name));
        return mentions.Any(mention => IsPassedAsType(mention.Node))
            || (
                !method.Modifiers.Any(SyntaxKind.StaticKeyword)
                && FindMentions(method.Identifier.ValueText).Any(mention => mention.Node is LiteralExpressionSyntax)
            );
    }

    private static bool IsPassedAsType(SyntaxNode name) =>
        name.Parent switch
        {
            QualifiedNameSyntax qualified => IsPassedAsType(qualified),
            TypeArgumentListSyntax { Parent: GenericNameSyntax generic } => SyntaxNameIndex.GetInvocation(generic) is not null,
            var parent => parent is TypeOfExpressionSyntax or ArgumentSyntax or TypeConstraintSyntax,
        };

    private static bool IsSetupMethod(MethodDeclarationSyntax method)
    {
        var blockParameters = method.GetExtensionBlockParameters();
        var parameterTypes = method.ParameterList.Parameters.Concat(blockParameters?.Parameters ?? default).Select(p => p.Type);
        var constraintTypes = method
            .ConstraintClauses.Concat((method.Parent as TypeDeclarationSyntax)?.ConstraintClauses ?? default)
            .SelectMany(clause => clause.Constraints.OfType<TypeConstraintSyntax>())
            .Select(constraint => constraint.Type);
        return method.Identifier.ValueText == "Main"
            || parameterTypes
                .Concat(constraintTypes)
                .OfType<TypeSyntax>()
                .Any(type => CodePhase.IsSetupType(SyntaxNameIndex.GetSimpleName(type) ?? ""));
    }

    private void KeepCalledMethods()
    {
        var pending = _methodsByName.SelectMany(methods => FindMentions(methods.Key)).ToList();
        while (pending.FindAll(mention => !IsInUncalledCode(mention.Node)) is { Count: > 0 } reached)
        {
            pending = [.. pending.Except(reached)];
            foreach (var mention in reached.Where(mention => _methodsByName[mention.Name].Any(_uncalled.Contains)))
            {
                _uncalled.ExceptWith(FindTargets(mention));
            }
        }
    }

    private bool IsInUncalledCode(SyntaxNode node) => node.Ancestors().OfType<MemberDeclarationSyntax>().Any(_uncalled.Contains);

    private IEnumerable<Mention> FindMentions(string name)
    {
        foreach (var compilation in _projects.Select(project => project.Compilation))
        {
            foreach (var tree in FileWordFilter.FindFiles(compilation, name, _cancellationToken))
            {
                foreach (var identifier in IdentifierSearch.FindIdentifiers(name, tree, _cancellationToken))
                {
                    yield return new(name, identifier, compilation);
                }

                // Reflection can call a method whose name is a string.
                var strings = TextSearch.FindTokens($"\"{name}\"", tree, _cancellationToken);
                if (strings.FirstOrDefault(token => token.ValueText == name).Parent is LiteralExpressionSyntax literal)
                {
                    yield return new(name, literal, compilation);
                }
            }
        }
    }

    /// <summary>Returns the setup methods that a mention may refer to. It is bound only if several have its name.</summary>
    private IEnumerable<MethodDeclarationSyntax> FindTargets(Mention mention)
    {
        var candidates = _methodsByName[mention.Name];
        if (candidates.Count() == 1)
        {
            return candidates;
        }

        var model = SemanticModels.Get(mention.Compilation, mention.Node.SyntaxTree);
        return
            model.GetSymbolInfo(mention.Node, _cancellationToken).Symbol
                is IMethodSymbol { IsPartialDefinition: false, MethodKind: not MethodKind.Constructor } target
            ? candidates.Where(method => target.GetDefinition().Locations.Contains(method.Identifier.GetLocation()))
            : candidates;
    }

    private LoadedProject RemoveFromProject(LoadedProject project)
    {
        var compilation = project.Compilation;
        foreach (var members in _uncalled.GroupBy(member => member.SyntaxTree))
        {
            var tree = members.Key;
            if (compilation.ContainsSyntaxTree(tree))
            {
                // Searches see other words in the reduced file, so any edit of it counts.
                CodeAccessLog.MarkAsRead(tree.GetRoot(_cancellationToken));
                var reduced = ReducedTrees.Get(tree, [.. members], () =>
                    tree.WithChangedText(BlankOut(tree.GetText(_cancellationToken), members))
                );
                compilation = compilation.ReplaceSyntaxTree(tree, reduced);
            }
        }

        return project with
        {
            Compilation = compilation,
        };
    }

    /// <summary>Replaces only tokens, because a directive such as <c>#pragma</c> also affects the code that follows.</summary>
    private static SourceText BlankOut(SourceText text, IEnumerable<SyntaxNode> nodes)
    {
        var characters = text.ToString().ToCharArray();
        foreach (var token in nodes.SelectMany(node => node.DescendantTokens()))
        {
            for (var i = token.Span.Start; i < token.Span.End; i++)
            {
                characters[i] = SyntaxFacts.IsNewLine(characters[i]) ? characters[i] : ' ';
            }
        }

        return SourceText.From(new string(characters));
    }

    private sealed record Mention(string Name, SyntaxNode Node, Compilation Compilation);
}
