using Microsoft.CodeAnalysis.Formatting;
using Microsoft.CodeAnalysis.Operations;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Writes the methods that replace the operations of a dictionary field with those of a distributed cache.</summary>
internal sealed class DistributedCacheRewriter
{
    private readonly string _fieldName;
    private readonly string _parameterName;
    private readonly string _keyType;
    private readonly string _valueType;
    private readonly string _cacheKeyExpression;
    private readonly string _getMethodName;
    private readonly string _tryGetMethodName;
    private readonly string _setMethodName;
    private readonly string _removeMethodName;
    private readonly bool _isNullableEnabled;
    private readonly HashSet<string> _usedMethodNames = [];

    /// <summary>Creates a rewriter for one dictionary field.</summary>
    /// <param name="field">The dictionary field. The cache field keeps its name, which is also part of each cache key.</param>
    /// <param name="model">The semantic model of the document.</param>
    /// <param name="position">A position in the class that declares the field.</param>
    public DistributedCacheRewriter(IFieldSymbol field, SemanticModel model, int position)
    {
        var arguments = ((INamedTypeSymbol)field.Type).TypeArguments;
        _fieldName = field.Name;
        _parameterName = CodeSnippets.FindUnusedName("distributedCache", model, position);
        _keyType = arguments[0].ToMinimalDisplayString(model, position);
        _valueType = arguments[1].ToMinimalDisplayString(model, position);
        _cacheKeyExpression = $"$\"{field.ContainingType.Name}:{field.Name.TrimStart('_')}:{{key}}\"";
        _isNullableEnabled = model.GetNullableContext(position).AnnotationsEnabled();

        var entry = (arguments[1].IsRecord ? arguments[1].Name : "") + "Entry";
        _getMethodName = CodeSnippets.FindUnusedName("Get" + entry, model, position);
        _tryGetMethodName = CodeSnippets.FindUnusedName("TryGet" + entry, model, position);
        _setMethodName = CodeSnippets.FindUnusedName("Set" + entry, model, position);
        _removeMethodName = CodeSnippets.FindUnusedName("Remove" + entry, model, position);
    }

    /// <summary>
    /// Returns the syntax of a use of the dictionary and its replacement. Returns null if a cache has no equivalent.
    /// </summary>
    public (SyntaxNode Use, Func<SyntaxNode, SyntaxNode> Rewrite)? Rewrite(IOperation? use)
    {
        if (
            use is IPropertyReferenceOperation
            {
                Parent: ISimpleAssignmentOperation { Parent: IExpressionStatementOperation } set
            }
        )
        {
            var isWrite = set.Target == use && use.Syntax is ElementAccessExpressionSyntax;
            return isWrite ? ReplaceWithCall(set, _setMethodName, GetKeyAndValue) : null;
        }

        if (use is not IInvocationOperation { Syntax: InvocationExpressionSyntax syntax } call)
        {
            return null;
        }

        var arguments = syntax.ArgumentList.Arguments;
        if (arguments.Any(argument => argument.NameColon is not null))
        {
            return null;
        }

        var isStatement = call.Parent is IExpressionStatementOperation;
        return (call.TargetMethod.Name, arguments.Count) switch
        {
            ("TryGetValue", 2) => ReplaceWithCall(call, _tryGetMethodName, GetArguments),
            ("GetValueOrDefault", 1) when call.Type!.IsReferenceType => ReplaceWithCall(call, _getMethodName, GetArguments),
            ("Remove", 1) when isStatement => ReplaceWithCall(call, _removeMethodName, GetArguments),
            ("Remove" or "TryRemove", 2) when isStatement && arguments[1].Expression.ToString() == "_" => ReplaceWithCall(
                call,
                _removeMethodName,
                node => GetArguments(node).Take(1)
            ),
            _ => null,
        };
    }

    /// <summary>Returns the declaration that replaces the dictionary.</summary>
    public MemberDeclarationSyntax CreateField() => CodeSnippets.ParseMember($"private readonly IDistributedCache {_fieldName};");

    /// <summary>Adds a constructor parameter for the cache, and the helper methods that <see cref="Rewrite"/> has used.</summary>
    public ClassDeclarationSyntax AddMembers(ClassDeclarationSyntax owner, SyntaxNode root)
    {
        var endOfLine = CodeSnippets.GetEndOfLine(root);
        var methods = GenerateUsedMethods().Select(lines => ParseMember(lines, endOfLine));
        return AddCacheInjection(owner, endOfLine).AddMembers([.. methods]);
    }

    private (SyntaxNode, Func<SyntaxNode, SyntaxNode>) ReplaceWithCall(
        IOperation use,
        string method,
        Func<SyntaxNode, IEnumerable<SyntaxNode>> getArguments
    )
    {
        _usedMethodNames.Add(method);
        return (use.Syntax, node => SyntaxFactory.ParseExpression($"{method}({string.Join(", ", getArguments(node))})"));
    }

    private static IEnumerable<SyntaxNode> GetArguments(SyntaxNode call) =>
        ((InvocationExpressionSyntax)call).ArgumentList.Arguments;

    private static IEnumerable<SyntaxNode> GetKeyAndValue(SyntaxNode node)
    {
        var assignment = (AssignmentExpressionSyntax)node;
        return [((ElementAccessExpressionSyntax)assignment.Left).ArgumentList.Arguments[0], assignment.Right];
    }

    private ClassDeclarationSyntax AddCacheInjection(ClassDeclarationSyntax owner, SyntaxTrivia endOfLine)
    {
        var parameter = SyntaxFactory.ParseParameterList($"(IDistributedCache {_parameterName})").Parameters[0];
        var field = owner
            .Members.OfType<FieldDeclarationSyntax>()
            .First(f => f.Declaration.Variables[0].Identifier.Text == _fieldName);
        if (owner.ParameterList is { } primary)
        {
            var initialized = CodeSnippets
                .ParseMember($"private readonly IDistributedCache {_fieldName} = {_parameterName};")
                .WithTriviaFrom(field);
            return owner.ReplaceNode(field, initialized).WithParameterList(AddParameter(primary, parameter));
        }

        var assignment = $"{_fieldName} = {_parameterName};";
        var constructor = owner
            .Members.OfType<ConstructorDeclarationSyntax>()
            .FirstOrDefault(c => !c.Modifiers.Any(SyntaxKind.StaticKeyword));
        if (constructor is null)
        {
            var lastField = owner.Members.Last(member => member is FieldDeclarationSyntax);
            return owner.InsertNodesAfter(
                lastField,
                [ParseMember([$"public {owner.Identifier.Text}({parameter})", "{", assignment, "}"], endOfLine)]
            );
        }

        var statements = constructor.Body!.Statements.Insert(
            0,
            CodeSnippets.ParseStatement(assignment).WithTrailingTrivia(endOfLine)
        );
        var parameters = AddParameter(constructor.ParameterList, parameter);
        var updatedConstructor = constructor.WithParameterList(parameters).WithBody(constructor.Body.WithStatements(statements));
        return owner.ReplaceNode(constructor, updatedConstructor);
    }

    private static ParameterListSyntax AddParameter(ParameterListSyntax list, ParameterSyntax parameter) =>
        list.AddParameters(parameter).WithAdditionalAnnotations(Formatter.Annotation);

    private static MemberDeclarationSyntax ParseMember(string[] lines, SyntaxTrivia endOfLine) =>
        CodeSnippets
            .ParseMember(string.Join(endOfLine.ToString(), lines))
            .WithLeadingTrivia(endOfLine)
            .WithTrailingTrivia(endOfLine);

    private IEnumerable<string[]> GenerateUsedMethods()
    {
        var (nullable, notNull) = _isNullableEnabled ? ("?", "!") : ("", "");
        var read = $"var json = {_fieldName}.GetString({_cacheKeyExpression});";
        var deserialize = $"JsonSerializer.Deserialize<{_valueType}>(json)";
        (string Name, string Header, string[] Body)[] methods =
        [
            (
                _getMethodName,
                $"{_valueType.TrimEnd('?')}{nullable} {_getMethodName}({_keyType} key)",
                [read, $"return json == null ? null : {deserialize};"]
            ),
            (
                _tryGetMethodName,
                $"bool {_tryGetMethodName}({_keyType} key, out {_valueType} value)",
                [read, $"value = json == null ? default{notNull} : {deserialize}{notNull};", "return json != null;"]
            ),
            (
                _setMethodName,
                $"void {_setMethodName}({_keyType} key, {_valueType} value)",
                [$"{_fieldName}.SetString({_cacheKeyExpression}, JsonSerializer.Serialize(value));"]
            ),
            (_removeMethodName, $"void {_removeMethodName}({_keyType} key)", [$"{_fieldName}.Remove({_cacheKeyExpression});"]),
        ];
        return methods
            .Where(method => _usedMethodNames.Contains(method.Name))
            .Select(string[] (method) => ["private " + method.Header, "{", .. method.Body, "}"]);
    }
}
