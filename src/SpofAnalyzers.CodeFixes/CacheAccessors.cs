using Microsoft.CodeAnalysis.Formatting;
using Microsoft.CodeAnalysis.Operations;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Writes the methods that replace the operations of a dictionary field with those of a distributed cache.</summary>
internal sealed class CacheAccessors
{
    private readonly string _field;
    private readonly string _parameter;
    private readonly string _keyType;
    private readonly string _valueType;
    private readonly string _cacheKey;
    private readonly string _get;
    private readonly string _tryGet;
    private readonly string _set;
    private readonly string _remove;
    private readonly bool _isNullable;
    private readonly HashSet<string> _used = [];

    /// <summary>Creates a rewriter for one dictionary field.</summary>
    /// <param name="field">The dictionary field. The cache field keeps its name, which is also part of each cache key.</param>
    /// <param name="model">The semantic model of the document.</param>
    /// <param name="position">A position in the class that declares the field.</param>
    public CacheAccessors(IFieldSymbol field, SemanticModel model, int position)
    {
        var arguments = ((INamedTypeSymbol)field.Type).TypeArguments;
        _field = field.Name;
        _parameter = Code.FindFreeName("distributedCache", model, position);
        _keyType = arguments[0].ToMinimalDisplayString(model, position);
        _valueType = arguments[1].ToMinimalDisplayString(model, position);
        _cacheKey = $"$\"{field.ContainingType.Name}:{field.Name.TrimStart('_')}:{{key}}\"";
        _isNullable = model.GetNullableContext(position).AnnotationsEnabled();

        var entry = (arguments[1].IsRecord ? arguments[1].Name : "") + "Entry";
        _get = Code.FindFreeName("Get" + entry, model, position);
        _tryGet = Code.FindFreeName("TryGet" + entry, model, position);
        _set = Code.FindFreeName("Set" + entry, model, position);
        _remove = Code.FindFreeName("Remove" + entry, model, position);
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
            return isWrite ? ReplaceWithCall(set, _set, GetKeyAndValue) : null;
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
            ("TryGetValue", 2) => ReplaceWithCall(call, _tryGet, GetArguments),
            ("GetValueOrDefault", 1) when call.Type!.IsReferenceType => ReplaceWithCall(call, _get, GetArguments),
            ("Remove", 1) when isStatement => ReplaceWithCall(call, _remove, GetArguments),
            ("Remove" or "TryRemove", 2) when isStatement && arguments[1].Expression.ToString() == "_" => ReplaceWithCall(
                call,
                _remove,
                node => GetArguments(node).Take(1)
            ),
            _ => null,
        };
    }

    /// <summary>Returns the declaration that replaces the dictionary.</summary>
    public MemberDeclarationSyntax CreateField() => Code.Member($"private readonly IDistributedCache {_field};");

    /// <summary>Adds a constructor parameter for the cache, and the helper methods that <see cref="Rewrite"/> has used.</summary>
    public ClassDeclarationSyntax AddMembers(ClassDeclarationSyntax owner, SyntaxNode root)
    {
        var line = StatementSplit.LineEnd(root);
        var methods = WriteMethods().Select(lines => ParseMember(lines, line));
        return Inject(owner, line).AddMembers([.. methods]);
    }

    private (SyntaxNode, Func<SyntaxNode, SyntaxNode>) ReplaceWithCall(
        IOperation use,
        string method,
        Func<SyntaxNode, IEnumerable<SyntaxNode>> getArguments
    )
    {
        _used.Add(method);
        return (use.Syntax, node => SyntaxFactory.ParseExpression($"{method}({string.Join(", ", getArguments(node))})"));
    }

    private static IEnumerable<SyntaxNode> GetArguments(SyntaxNode call) =>
        ((InvocationExpressionSyntax)call).ArgumentList.Arguments;

    private static IEnumerable<SyntaxNode> GetKeyAndValue(SyntaxNode node)
    {
        var assignment = (AssignmentExpressionSyntax)node;
        return [((ElementAccessExpressionSyntax)assignment.Left).ArgumentList.Arguments[0], assignment.Right];
    }

    private ClassDeclarationSyntax Inject(ClassDeclarationSyntax owner, SyntaxTrivia line)
    {
        var parameter = SyntaxFactory.ParseParameterList($"(IDistributedCache {_parameter})").Parameters[0];
        var field = owner
            .Members.OfType<FieldDeclarationSyntax>()
            .First(f => f.Declaration.Variables[0].Identifier.Text == _field);
        if (owner.ParameterList is { } primary)
        {
            var initialized = Code.Member($"private readonly IDistributedCache {_field} = {_parameter};").WithTriviaFrom(field);
            return owner.ReplaceNode(field, initialized).WithParameterList(AddParameter(primary, parameter));
        }

        var assignment = $"{_field} = {_parameter};";
        var constructor = owner
            .Members.OfType<ConstructorDeclarationSyntax>()
            .FirstOrDefault(c => !c.Modifiers.Any(SyntaxKind.StaticKeyword));
        if (constructor is null)
        {
            var lastField = owner.Members.Last(member => member is FieldDeclarationSyntax);
            return owner.InsertNodesAfter(
                lastField,
                [ParseMember([$"public {owner.Identifier.Text}({parameter})", "{", assignment, "}"], line)]
            );
        }

        var statements = constructor.Body!.Statements.Insert(0, Code.Statement(assignment).WithTrailingTrivia(line));
        return owner.ReplaceNode(
            constructor,
            constructor
                .WithParameterList(AddParameter(constructor.ParameterList, parameter))
                .WithBody(constructor.Body.WithStatements(statements))
        );
    }

    private static ParameterListSyntax AddParameter(ParameterListSyntax list, ParameterSyntax parameter) =>
        list.AddParameters(parameter).WithAdditionalAnnotations(Formatter.Annotation);

    private static MemberDeclarationSyntax ParseMember(string[] lines, SyntaxTrivia line) =>
        Code.Member(string.Join(line.ToString(), lines)).WithLeadingTrivia(line).WithTrailingTrivia(line);

    private IEnumerable<string[]> WriteMethods()
    {
        var (nullable, notNull) = _isNullable ? ("?", "!") : ("", "");
        var read = $"var json = {_field}.GetString({_cacheKey});";
        var deserialize = $"JsonSerializer.Deserialize<{_valueType}>(json)";
        (string Name, string Header, string[] Body)[] methods =
        [
            (
                _get,
                $"{_valueType.TrimEnd('?')}{nullable} {_get}({_keyType} key)",
                [read, $"return json == null ? null : {deserialize};"]
            ),
            (
                _tryGet,
                $"bool {_tryGet}({_keyType} key, out {_valueType} value)",
                [read, $"value = json == null ? default{notNull} : {deserialize}{notNull};", "return json != null;"]
            ),
            (
                _set,
                $"void {_set}({_keyType} key, {_valueType} value)",
                [$"{_field}.SetString({_cacheKey}, JsonSerializer.Serialize(value));"]
            ),
            (_remove, $"void {_remove}({_keyType} key)", [$"{_field}.Remove({_cacheKey});"]),
        ];
        return methods
            .Where(method => _used.Contains(method.Name))
            .Select(string[] (method) => ["private " + method.Header, "{", .. method.Body, "}"]);
    }
}
