using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The <c>ILogger</c> that a new handler uses.</summary>
/// <param name="Expression">The code that reads it.</param>
/// <param name="Changes">The changes that inject it and import its methods.</param>
internal sealed record LoggerSource(string Expression, IReadOnlyList<SourceChange> Changes)
{
    public const string MissingReason = "No 'ILogger' is in scope. Inject one, and run the fix again.";

    /// <summary>Why it is unsafe to inject the logger, in sentences; null if it is safe or already there.</summary>
    public string? UnsafeReason { get; init; }

    /// <summary>Returns a logger that is in scope, or one for the primary constructor of a hosted service; null if there is none.</summary>
    public static LoggerSource? Find(SyntaxNode node, FixContext context)
    {
        var model = context.GetModel(node);
        List<SourceChange> imports = [.. TextEdits.Import(node, model.Compilation, "Microsoft.Extensions.Logging")];
        if (ConfigurationAccessGenerator.FindVariable(node, model, IsLogger) is { } variable)
        {
            return new(variable, imports);
        }

        if (ConfigurationAccessGenerator.FindVariable(node, model, type => type?.Name == "WebApplication") is { } application)
        {
            return new($"{application}.Logger", imports);
        }

        if (
            node.FirstAncestorOrSelf<ClassDeclarationSyntax>() is not { TypeParameterList: null } declaration
            || model.GetDeclaredSymbol(declaration, context.CancellationToken) is not { IsAbstract: false } service
            || !CodePhase.IsHostedService(service)
            || declaration.Members.OfType<ConstructorDeclarationSyntax>().Any()
            || context.FindMention(service.Name) is null
        )
        {
            return null;
        }

        var name = context.FindUnusedName("logger", node);
        var parameter = $"ILogger<{service.Name}> {name}";
        var injection = declaration.ParameterList switch
        {
            null => TextEdits.Insert(node.SyntaxTree, declaration.Identifier.Span.End, $"({parameter})"),
            { Parameters: [.., var last] } => TextEdits.Append(last, $", {parameter}"),
            var empty => TextEdits.Replace(empty, $"({parameter})"),
        };
        var isCreatedByHand = CallSearch
            .FindMentions(service.Name, context.Application, context.CancellationToken)
            .Any(mention => mention.Parent is not (TypeArgumentListSyntax or MemberAccessExpressionSyntax));
        return new(name, [injection, .. imports])
        {
            UnsafeReason =
                isCreatedByHand || service.DeclaredAccessibility == Accessibility.Public
                    ? $"Code that creates '{service.Name}', such as a test, must pass the new logger."
                    : null,
        };
    }

    /// <summary>Returns a handler that logs any exception.</summary>
    /// <param name="node">The code that it protects.</param>
    /// <param name="token">The token whose cancellation it lets pass; null if there is none.</param>
    /// <param name="context">The fix.</param>
    public CatchText CreateHandler(SyntaxNode node, string? token, FixContext context)
    {
        var name = context.FindUnusedName("ex", node);
        var filter = token is null ? "" : $" when (!{token}.IsCancellationRequested)";
        var work = node.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText ?? "Background work";
        return new(
            $"catch ({context.FormatType("System.Exception", node)} {name}){filter}",
            [$"{Expression}.LogError({name}, \"{work} failed\");"]
        );
    }

    private static bool IsLogger(ITypeSymbol? type) => type?.Name == "ILogger" && type.IsInNamespace("Microsoft");
}
