namespace SpofAnalyzers.CodeFixes;

/// <summary>Writes the execution strategy that retries a connection to a PostgreSQL host list.</summary>
internal static class NpgsqlExecutionStrategyGenerator
{
    public const string ClassName = "FailoverExecutionStrategy";

    /// <summary>
    /// Replaces an <c>EnableRetryOnFailure</c> call. Returns null if it has arguments, which the user must migrate.
    /// </summary>
    public static InvocationExpressionSyntax? ReplaceRetryCall(
        InvocationExpressionSyntax providerCall,
        Location retryCallLocation,
        string strategyCallText
    )
    {
        if (
            providerCall.FindNode(retryCallLocation.SourceSpan, getInnermostNodeForTie: true)
            is not InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax access,
                ArgumentList.Arguments.Count: 0
            } retryCall
        )
        {
            return null;
        }

        var call = (InvocationExpressionSyntax)SyntaxFactory.ParseExpression(strategyCallText);
        var replacement = call.WithExpression(access.WithName((SimpleNameSyntax)call.Expression));
        return providerCall.ReplaceNode(retryCall, replacement.WithTrailingTrivia(retryCall.GetTrailingTrivia()));
    }

    /// <summary>
    /// Appends the strategy class to a file, unless a type of that name is already visible at <paramref name="position"/> in the
    /// original file.
    /// </summary>
    public static SyntaxNode AddClassDeclaration(SyntaxNode root, SemanticModel model, int position)
    {
        if (!model.LookupNamespacesAndTypes(position, name: ClassName).IsEmpty)
        {
            return root;
        }

        // A file-local class lets Fix All declare it in several files.
        var accessModifier =
            ((CSharpParseOptions)model.SyntaxTree.Options).LanguageVersion >= LanguageVersion.CSharp11 ? "file" : "internal";
        var exceptionType = model.GetNullableContext(position).AnnotationsEnabled()
            ? "global::System.Exception?"
            : "global::System.Exception";
        var text = $$"""


            /// <summary>Also retries while no host is the primary, which Npgsql does not treat as a transient error.</summary>
            {{accessModifier}} sealed class {{ClassName}} : global::Npgsql.EntityFrameworkCore.PostgreSQL.NpgsqlRetryingExecutionStrategy
            {
                public {{ClassName}}(global::Microsoft.EntityFrameworkCore.Storage.ExecutionStrategyDependencies dependencies)
                    : base(dependencies) { }

                protected override bool ShouldRetryOn({{exceptionType}} exception) =>
                    base.ShouldRetryOn(exception) || (exception is global::Npgsql.NpgsqlException && !(exception is global::Npgsql.PostgresException));
            }

            """;
        var lines = text.Replace("\r\n", "\n").Substring(1).Replace("\n", StatementExpander.GetEndOfLine(root).ToString());
        var declaration = CodeSnippets.ParseMember(lines);
        var unit = (CompilationUnitSyntax)root;
        return unit.Members.OfType<FileScopedNamespaceDeclarationSyntax>().FirstOrDefault() is { } fileScopedNamespace
            ? unit.ReplaceNode(fileScopedNamespace, fileScopedNamespace.AddMembers(declaration))
            : unit.AddMembers(declaration);
    }
}
