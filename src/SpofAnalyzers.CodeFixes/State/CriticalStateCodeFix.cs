using Microsoft.CodeAnalysis.Editing;
using Microsoft.CodeAnalysis.FindSymbols;
using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF4001 by moving a private dictionary to the project's <c>IDistributedCache</c>. The fix is offered only if
/// no caller reads and then writes, each use accesses one key, the values are immutable, and only dependency injection creates the class.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(CriticalStateCodeFix))]
public sealed class CriticalStateCodeFix() : SpofCodeFix(RuleIds.CriticalState)
{
    private const string Title = "Store the entries in IDistributedCache";
    private const string CacheNamespace = "Microsoft.Extensions.Caching.Distributed";

    private static readonly string[] RequiredTypes = [CacheNamespace + ".IDistributedCache", "System.Text.Json.JsonSerializer"];

    private protected override async ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context) =>
        [await CreateEditAsync(context).ConfigureAwait(false)];

    private static async Task<CodeEdit?> CreateEditAsync(FixContext context)
    {
        var (root, model) = (context.Root, context.Model);
        var cancellationToken = context.CancellationToken;
        if (context.GetProperty("hasSharedCache") != "true")
        {
            return null;
        }

        if (
            context.Node is not VariableDeclaratorSyntax { Parent.Parent: FieldDeclarationSyntax declaration } variable
            || declaration is not { Declaration.Variables.Count: 1, Parent: ClassDeclarationSyntax owner }
        )
        {
            return null;
        }

        if (model.GetDeclaredSymbol(variable, cancellationToken) is not IFieldSymbol field)
        {
            return null;
        }

        // The host can have a shared cache whose interface this library does not reference.
        if (Array.Exists(RequiredTypes, name => model.Compilation.GetTypeByMetadataName(name) is null))
        {
            return null;
        }

        if (!IsPlainDictionary(field, variable, model, cancellationToken))
        {
            return null;
        }

        if (!await CanInjectAsync(field.ContainingType, owner, context).ConfigureAwait(false))
        {
            return null;
        }

        var valueType = ((INamedTypeSymbol)field.Type).TypeArguments[1];
        var solution = context.Document.Project.Solution;
        if (!await JsonRoundTripChecker.CanCopyAsync(valueType, solution, cancellationToken).ConfigureAwait(false))
        {
            return null;
        }

        var rewriter = new DistributedCacheRewriter(field, model, declaration.SpanStart);
        var identifiers = owner.DescendantNodes().OfType<IdentifierNameSyntax>();
        var fieldReferences = identifiers.Where(name =>
            SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(name, cancellationToken).Symbol, field)
        );
        var uses = fieldReferences.Select(name => GetConsumingOperation(name, model, cancellationToken)).ToList();
        var replacements = uses.ConvertAll(rewriter.Rewrite);
        if (replacements.Contains(null) || !EntryAccessChecker.AreIndependent(uses!, context))
        {
            return null;
        }

        var editor = new SyntaxEditor(root, solution.Services);
        var innermostFirst = replacements.Select(r => r!.Value).OrderBy(r => r.Use.Span.Length);
        foreach (var (use, rewrite) in innermostFirst)
        {
            editor.ReplaceNode(use, (current, _) => rewrite(current).WithTriviaFrom(current));
        }

        editor.ReplaceNode(declaration, rewriter.CreateField().WithTriviaFrom(declaration));
        editor.ReplaceNode(owner, (current, _) => rewriter.AddMembers((ClassDeclarationSyntax)current, root));
        var changed = UsingDirectiveEditor.AddUsingIfMissing(
            editor.GetChangedRoot(),
            model,
            owner.SpanStart,
            CacheNamespace,
            "IDistributedCache"
        );
        changed = UsingDirectiveEditor.AddUsingIfMissing(changed, model, owner.SpanStart, "System.Text.Json", "JsonSerializer");
        return new(Title, [await TextEdits.ReplaceRootAsync(context, changed).ConfigureAwait(false)])
        {
            UnsafeReason = "Each access then requires the cache server, which must persist the entries and never evict them.",
        };
    }

    /// <summary>
    /// Returns true for a private dictionary that starts empty, has no comparer, and has string, integer or GUID keys.
    /// </summary>
    private static bool IsPlainDictionary(
        IFieldSymbol field,
        VariableDeclaratorSyntax variable,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        if (field is not { IsStatic: false, DeclaredAccessibility: Accessibility.Private })
        {
            return false;
        }

        if (
            field.Type is not INamedTypeSymbol { TypeArguments: [var key, _], DeclaringSyntaxReferences.IsEmpty: true } type
            || type.Name is not ("Dictionary" or "ConcurrentDictionary")
        )
        {
            return false;
        }

        if (variable.Initializer is not { Value: var value })
        {
            return false;
        }

        var isEmpty =
            value.ToString() == "[]"
            || model.GetOperation(value, cancellationToken) is IObjectCreationOperation { Arguments: [], Initializer: null };
        var hasSupportedKeyType =
            key.SpecialType is SpecialType.System_String or SpecialType.System_Int32 or SpecialType.System_Int64
            || key.ToDisplayString() == "System.Guid";
        return isEmpty && hasSupportedKeyType;
    }

    /// <summary>Returns true if the class can get a constructor parameter without a change to other code.</summary>
    private static async Task<bool> CanInjectAsync(INamedTypeSymbol type, ClassDeclarationSyntax owner, FixContext context)
    {
        if (type is not { InstanceConstructors: [var constructor], DeclaringSyntaxReferences.Length: 1, IsGenericType: false })
        {
            return false;
        }

        var solution = context.Document.Project.Solution;
        var uses = await SymbolFinder.FindReferencesAsync(constructor, solution, context.CancellationToken).ConfigureAwait(false);
        var derived = await SymbolFinder
            .FindDerivedClassesAsync(type, solution, cancellationToken: context.CancellationToken)
            .ConfigureAwait(false);
        var isConstructedDirectly = uses.Any(use => use.Definition is IMethodSymbol && use.Locations.Any());
        if (isConstructedDirectly || derived.Any())
        {
            return false;
        }

        if (constructor.Parameters.Any(parameter => parameter.IsOptional || parameter.IsParams))
        {
            return false;
        }

        return owner.Members.OfType<ConstructorDeclarationSyntax>().All(declared => declared.Body is not null);
    }

    private static IOperation? GetConsumingOperation(
        IdentifierNameSyntax name,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var reference = name.Parent is MemberAccessExpressionSyntax access && access.Name == name ? access : (SyntaxNode)name;
        var use = model.GetOperation(reference, cancellationToken)?.Parent;
        while (use is IConversionOperation { IsImplicit: true } or IArgumentOperation { IsImplicit: true })
        {
            use = use.Parent;
        }

        return use;
    }
}
