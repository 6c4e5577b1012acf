using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Aspire.CSharp;

internal sealed partial class CSharpInterpreter
{
    private readonly Dictionary<InterpretedType, InterpretedObject> _staticMembersByType = [];

    /// <summary>Returns the value of a field or property.</summary>
    public Value GetMember(Value target, string name) => MapAlternatives(target, alternative => alternative.Data switch
            {
                StaticSymbolName { DeclaredType: { } type } => GetDeclaredMember(type, GetStaticMembers(type), name)
                    ?? new(new StaticSymbolName(name, source.FindType(name, type))),
                StaticSymbolName { SimpleName: "string" or "String" } when name == nameof(string.Empty) => "",
                StaticSymbolName => new(new StaticSymbolName(name, source.FindType(name, null))),
                InterpretedObject instance when FindInstanceMember(instance, name) is { } member => member,
                _ => GetExtensionOrLibraryMember(alternative, name),
            });

    private Value? FindInstanceMember(InterpretedObject instance, string name) =>
        instance.Invoke(new(name, null) { IsPropertyRead = true }) ?? GetDeclaredMember(instance.DeclaredType, instance, name);

    private Value GetExtensionOrLibraryMember(Value target, string name)
    {
        var member = InvokeExtensionMember(target, new(name, null) { IsPropertyRead = true })
            ?? new BaseClassLibraryEmulator(this, library).Invoke(target, new(name, null) { IsPropertyRead = true });
        if (member is not null)
        {
            return member;
        }

        // The members of a library type are not declared in source, so each one is created when it is first read.
        return target.Data is InterpretedObject { DeclaredType: null } libraryObject
            ? new(libraryObject.GetOrCreateMemberObject(name))
            : CreateUnknownFrom(target);
    }

    /// <summary>
    /// Returns the declared type of a property, or the element type of a collection property. Returns null if that type is not
    /// declared in source.
    /// </summary>
    public InterpretedType? GetPropertyType(InterpretedType? owner, string name)
    {
        var property = owner?.GetMembersByName(name).FirstOrDefault() as PropertyDeclarationSyntax;
        var typeName = property?.Type.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().LastOrDefault();
        return typeName is null ? null : source.FindType(typeName.Identifier.ValueText, owner);
    }

    /// <summary>
    /// Returns the target type of a <c>new()</c> or collection expression, if the surrounding code specifies it.
    /// </summary>
    private static TypeSyntax? GetTargetType(SyntaxNode? node) =>
        node?.Parent switch
        {
            VariableDeclarationSyntax variable => variable.Type,
            PropertyDeclarationSyntax property => property.Type,
            MethodDeclarationSyntax method => method.ReturnType,
            LocalFunctionStatementSyntax function => function.ReturnType,
            ObjectCreationExpressionSyntax creation => creation.Type,
            ArrayCreationExpressionSyntax creation => creation.Type,
            CollectionExpressionSyntax
            or InitializerExpressionSyntax when !node.Parent.IsKind(SyntaxKind.ComplexElementInitializerExpression) =>
                GetElementType(GetTargetType(node.Parent)),
            null
            or ArgumentSyntax
            or AnonymousFunctionExpressionSyntax
            or BinaryExpressionSyntax
            or MemberAccessExpressionSyntax
            or ConditionalExpressionSyntax { Parent: ExpressionSyntax }
            or AssignmentExpressionSyntax { Left: not ImplicitElementAccessSyntax } => null,
            var parent => GetTargetType(parent),
        };

    private static TypeSyntax? GetElementType(TypeSyntax? type) =>
        (type as ArrayTypeSyntax)?.ElementType ?? (type as GenericNameSyntax)?.TypeArgumentList.Arguments.LastOrDefault();

    private InterpretedObject GetStaticMembers(InterpretedType type) => _staticMembersByType.GetOrAdd(type, _ => new());

    /// <summary>Returns the value of the variable or member with the specified name, or null if there is none.</summary>
    private Value? LookupName(string name, InterpreterScope scope) =>
        scope.FindDeclaringScope(name)?[name]
        ?? (scope.This is { } self ? GetDeclaredMember(self.DeclaredType, self, name) : null)
        ?? GetTypesInScope(scope)
            .Select(type => GetDeclaredMember(type, GetStaticMembers(type), name))
            .FirstOrDefault(value => value is not null);

    private IEnumerable<InterpretedType> GetTypesInScope(InterpreterScope scope)
    {
        for (var type = scope.ContainingType; type is not null; type = type.ContainingType)
        {
            yield return type;
        }

        foreach (var type in source.StaticallyImportedTypes)
        {
            yield return type;
        }
    }

    /// <summary>Returns the value of a member declared in source, or null. Its initializer runs on the first read.</summary>
    private Value? GetDeclaredMember(InterpretedType? type, InterpretedObject holder, string name)
    {
        if (
            holder.Members.TryGetValue(name, out var storedValue)
            || type?.GetMembersByName(name).FirstOrDefault() is not { } member
        )
        {
            return storedValue;
        }

        var scope = new InterpreterScope(null)
        {
            This = holder.DeclaredType is null ? null : holder,
            ContainingType = source.GetContainingType(member),
        };
        return member switch
        {
            MethodDeclarationSyntax => new(new InterpretedFunction(member, scope)),
            EnumMemberDeclarationSyntax => name,
            _ when GetBody(member) is not null => CallFunction(new(new InterpretedFunction(member, scope))),
            _ => holder.Members[name] = Evaluate(
                member.ChildNodes().OfType<EqualsValueClauseSyntax>().FirstOrDefault()?.Value,
                scope
            ),
        };
    }

    private Value EvaluateCreationExpression(ExpressionSyntax expression, InterpreterScope scope) =>
        expression switch
        {
            BaseObjectCreationExpressionSyntax creation => ApplyInitializer(
                CreateObject(
                    ResolveType((creation as ObjectCreationExpressionSyntax)?.Type ?? GetTargetType(creation), scope),
                    CreateCall("new", creation, creation.ArgumentList, scope)
                ),
                creation.Initializer,
                scope
            ),
            CollectionExpressionSyntax when HasDictionaryTargetType(expression) => new(
                new InterpretedObject(CollectionEmulator.DictionaryTypeName)
            ),
            CollectionExpressionSyntax list => CreateList(
                list.Elements.Where(element => element is not WithElementSyntax)
                    .SelectMany(element => EvaluateCollectionElement(element, scope))
            ),
            ArrayCreationExpressionSyntax { Initializer: not null } or ImplicitArrayCreationExpressionSyntax => Evaluate(
                expression.ChildNodes().OfType<InitializerExpressionSyntax>().First(),
                scope
            ),
            InitializerExpressionSyntax list => CreateList(list.Expressions.Select(item => Evaluate(item, scope))),
            TupleExpressionSyntax tuple => InterpretedObject.FromMembers([
                .. tuple.Arguments.Select((part, index) => (GetTupleElementName(tuple, index), Evaluate(part.Expression, scope))),
            ]),
            AnonymousObjectCreationExpressionSyntax shape => InterpretedObject.FromMembers([
                .. shape.Initializers.Select(part =>
                    (ProgramSyntaxIndex.GetSimpleName(part.NameEquals?.Name ?? part.Expression), Evaluate(part.Expression, scope))
                ),
            ]),
            WithExpressionSyntax copy when Evaluate(copy.Expression, scope).Data is InterpretedObject old => ApplyInitializer(
                new InterpretedObject(old.Type) { DeclaredType = old.DeclaredType }.InitializeMembers(
                    old.Members.Select(m => (m.Key, m.Value))
                ),
                copy.Initializer,
                scope
            ),
            _ => HandleUnresolvedCall(
                Value.Null,
                new(
                    $"{expression.Kind()}",
                    ProgramSyntaxIndex.GetPosition(expression),
                    (null, new(new InterpretedFunction(expression, scope)))
                )
            ),
        };

    private static bool HasDictionaryTargetType(ExpressionSyntax expression) =>
        ProgramSyntaxIndex
            .GetSimpleName(GetTargetType(expression))
            .EndsWith(CollectionEmulator.DictionaryTypeName, StringComparison.Ordinal);

    private List<Value> EvaluateCollectionElement(CollectionElementSyntax element, InterpreterScope scope)
    {
        if (element is not SpreadElementSyntax spread)
        {
            return [Evaluate((element as ExpressionElementSyntax)?.Expression, scope)];
        }

        var collection = Evaluate(spread.Expression, scope);
        return CollectionEmulator.GetItems(collection) ?? [CreateUnknownFrom(collection)];
    }

    /// <summary>
    /// Returns the name of a tuple element from the target type, else from the first tuple in the same list, else from the
    /// element's expression.
    /// </summary>
    private static string GetTupleElementName(TupleExpressionSyntax tuple, int index)
    {
        var targetType = GetTargetType(tuple)?.DescendantNodesAndSelf().OfType<TupleTypeSyntax>().FirstOrDefault();
        var name = targetType?.Elements.ElementAtOrDefault(index)?.Identifier.ValueText;
        if (name is null)
        {
            var firstTuple = tuple.Parent!.ChildNodes().OfType<TupleExpressionSyntax>().First();
            var explicitName = firstTuple.Arguments.ElementAtOrDefault(index)?.NameColon?.Name;
            name = ProgramSyntaxIndex.GetSimpleName(explicitName ?? tuple.Arguments[index].Expression);
        }

        return name is { Length: > 0 } ? name : $"Item{index + 1}";
    }

    private Value CreateList(IEnumerable<Value> items) => new CollectionEmulator(this).CreateList(items);

    private Value CreateObject(StaticSymbolName type, InterpretedCall call)
    {
        if (
            type.DeclaredType is null
            && new BaseClassLibraryEmulator(this, library).CreateObject(type.SimpleName, call) is { } emulatedObject
        )
        {
            return emulatedObject;
        }

        var instance = new InterpretedObject(type.SimpleName)
        {
            DeclaredType = type.DeclaredType,
            ConstructorArguments = [.. call.ArgumentValues],
        };
        RunConstructor(instance, type.DeclaredType, call);
        return new(instance, call.At);
    }

    /// <summary>Runs the matching constructor and its base constructors. Primary constructor parameters become members.</summary>
    private void RunConstructor(InterpretedObject instance, InterpretedType? type, InterpretedCall call) =>
        evaluation.EvaluateWithDepthLimit(() =>
        {
            var typeScope = new InterpreterScope(null) { This = instance, ContainingType = type };
            var constructors = type?.Members.OfType<ConstructorDeclarationSyntax>().Concat<SyntaxNode>(type.Declarations);
            if (constructors?.FirstOrDefault(c => AcceptsArguments(c, call)) is not { } constructor)
            {
                return Value.Null;
            }

            var scope = BindArguments(new(constructor, typeScope), call);
            var initializer = (constructor as ConstructorDeclarationSyntax)?.Initializer;
            var baseType = (constructor as TypeDeclarationSyntax)?.BaseList?.Types.FirstOrDefault();
            var chainedArguments = initializer?.ArgumentList ?? (baseType as PrimaryConstructorBaseTypeSyntax)?.ArgumentList;
            var chainedType = initializer.IsKind(SyntaxKind.ThisConstructorInitializer)
                ? type
                : type!.SelfAndBaseTypes.ElementAtOrDefault(1);
            RunConstructor(instance, chainedType, CreateCall("new", constructor, chainedArguments, scope));
            return constructor is ConstructorDeclarationSyntax
                ? RunBody(constructor, scope)
                : instance.InitializeMembers(scope.Members.Select(m => (m.Key, m.Value)));
        });

    private Value ApplyInitializer(Value target, InitializerExpressionSyntax? initializer, InterpreterScope scope)
    {
        foreach (var step in initializer?.Expressions ?? default)
        {
            _ = step switch
            {
                AssignmentExpressionSyntax { Left: ImplicitElementAccessSyntax { ArgumentList.Arguments: [var key] } } entry =>
                    AssignMember(
                        target,
                        ConvertToText(Evaluate(key.Expression, scope)).AsString,
                        Evaluate(entry.Right, scope),
                        step
                    ),
                AssignmentExpressionSyntax { Right: InitializerExpressionSyntax inner } member => ApplyInitializer(
                    GetMember(target, ProgramSyntaxIndex.GetSimpleName(member.Left)),
                    inner,
                    scope
                ),
                AssignmentExpressionSyntax member => AssignMember(
                    target,
                    ProgramSyntaxIndex.GetSimpleName(member.Left),
                    Evaluate(member.Right, scope),
                    step
                ),
                _ => AddInitializerElement(target, step, scope),
            };
        }

        return target;
    }

    /// <summary>Calls <c>Add</c> for one element of a collection initializer, such as <c>x</c> or <c>{ key, value }</c>.</summary>
    private Value AddInitializerElement(Value collection, ExpressionSyntax element, InterpreterScope scope)
    {
        var expressions = (element as InitializerExpressionSyntax)?.Expressions.ToArray() ?? [element];
        var unnamedArguments = expressions.Select(expression => ((string?)null, Evaluate(expression, scope)));
        return Dispatch(collection, new("Add", ProgramSyntaxIndex.GetPosition(element), [.. unnamedArguments]));
    }
}
