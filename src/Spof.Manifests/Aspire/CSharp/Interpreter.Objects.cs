using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Aspire.CSharp;

internal sealed partial class Interpreter
{
    private readonly Dictionary<SourceType, Instance> _statics = [];

    /// <summary>Returns the value of a field or property.</summary>
    public Value Member(Value target, string name) => OnEach(target, one => one.Data switch
            {
                StaticName { Declared: { } type } => OfType(type, StaticsOf(type), name)
                    ?? new(new StaticName(name, source.TypeNamed(name, type))),
                StaticName { Last: "string" or "String" } when name == nameof(string.Empty) => "",
                StaticName => new(new StaticName(name, source.TypeNamed(name, null))),
                Instance instance
                    when (instance.Invoke(new(name, null) { IsRead = true }) ?? OfType(instance.Class, instance, name))
                        is { } known => known,
                _ => Extended(one, new(name, null) { IsRead = true })
                    ?? new BaseLibrary(this, library).Invoke(one, new(name, null) { IsRead = true })
                    ?? (one.Data is Instance { Class: null } open ? new(open.Part(name)) : UnknownOf(one)),
            });

    /// <summary>
    /// Returns the declared type of a property, or the element type of a collection property. Returns null if that type is not
    /// declared in source.
    /// </summary>
    public SourceType? TypeOfProperty(SourceType? owner, string name)
    {
        var property = owner?.Named(name).FirstOrDefault() as PropertyDeclarationSyntax;
        var typeName = property?.Type.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().LastOrDefault();
        return typeName is null ? null : source.TypeNamed(typeName.Identifier.ValueText, owner);
    }

    /// <summary>
    /// Returns the target type of a <c>new()</c> or collection expression, if the surrounding code specifies it.
    /// </summary>
    private static TypeSyntax? TargetTypeOf(SyntaxNode? node) =>
        node?.Parent switch
        {
            VariableDeclarationSyntax variable => variable.Type,
            PropertyDeclarationSyntax property => property.Type,
            MethodDeclarationSyntax method => method.ReturnType,
            LocalFunctionStatementSyntax function => function.ReturnType,
            ObjectCreationExpressionSyntax creation => creation.Type,
            ArrayCreationExpressionSyntax creation => creation.Type,
            CollectionExpressionSyntax
            or InitializerExpressionSyntax when !node.Parent.IsKind(SyntaxKind.ComplexElementInitializerExpression) => ItemTypeOf(
                TargetTypeOf(node.Parent)
            ),
            null
            or ArgumentSyntax
            or AnonymousFunctionExpressionSyntax
            or BinaryExpressionSyntax
            or MemberAccessExpressionSyntax
            or ConditionalExpressionSyntax { Parent: ExpressionSyntax }
            or AssignmentExpressionSyntax { Left: not ImplicitElementAccessSyntax } => null,
            var around => TargetTypeOf(around),
        };

    private static TypeSyntax? ItemTypeOf(TypeSyntax? type) =>
        (type as ArrayTypeSyntax)?.ElementType ?? (type as GenericNameSyntax)?.TypeArgumentList.Arguments.LastOrDefault();

    private Instance StaticsOf(SourceType type) => _statics.GetOrAdd(type, _ => new());

    /// <summary>Returns the value of the variable or member with the specified name, or null if there is none.</summary>
    private Value? Lookup(string name, Scope scope) =>
        scope.Holding(name)?[name]
        ?? (scope.This is { } self ? OfType(self.Class, self, name) : null)
        ?? TypesInSight(scope).Select(type => OfType(type, StaticsOf(type), name)).FirstOrDefault(value => value is not null);

    private IEnumerable<SourceType> TypesInSight(Scope scope)
    {
        for (var type = scope.Owner; type is not null; type = type.Outer)
        {
            yield return type;
        }

        foreach (var type in source.Imported)
        {
            yield return type;
        }
    }

    /// <summary>Returns the value of a member declared in source, or null. Its initializer runs on the first read.</summary>
    private Value? OfType(SourceType? type, Instance holder, string name)
    {
        if (holder.Members.TryGetValue(name, out var kept) || type?.Named(name).FirstOrDefault() is not { } member)
        {
            return kept;
        }

        var scope = new Scope(null) { This = holder.Class is null ? null : holder, Owner = source.OwnerOf(member) };
        return member switch
        {
            MethodDeclarationSyntax => new(new Function(member, scope)),
            EnumMemberDeclarationSyntax => name,
            _ when BodyOf(member) is not null => Call(new(new Function(member, scope))),
            _ => holder.Members[name] = Evaluate(
                member.ChildNodes().OfType<EqualsValueClauseSyntax>().FirstOrDefault()?.Value,
                scope
            ),
        };
    }

    private Value Create(ExpressionSyntax expression, Scope scope) =>
        expression switch
        {
            BaseObjectCreationExpressionSyntax creation => Initialize(
                New(
                    TypeOf((creation as ObjectCreationExpressionSyntax)?.Type ?? TargetTypeOf(creation), scope),
                    CallOf("new", creation, creation.ArgumentList, scope)
                ),
                creation.Initializer,
                scope
            ),
            CollectionExpressionSyntax
                when ProgramSource.NameOf(TargetTypeOf(expression)).EndsWith(Collections.Dictionary, StringComparison.Ordinal) =>
                new(new Instance(Collections.Dictionary)),
            CollectionExpressionSyntax list => ListOf(
                list.Elements.Where(element => element is not WithElementSyntax)
                    .SelectMany(element =>
                        element is SpreadElementSyntax spread && Evaluate(spread.Expression, scope) is var all
                            ? Collections.ItemsOf(all) ?? [UnknownOf(all)]
                            : [Evaluate((element as ExpressionElementSyntax)?.Expression, scope)]
                    )
            ),
            ArrayCreationExpressionSyntax { Initializer: not null } or ImplicitArrayCreationExpressionSyntax => Evaluate(
                expression.ChildNodes().OfType<InitializerExpressionSyntax>().First(),
                scope
            ),
            InitializerExpressionSyntax list => ListOf(list.Expressions.Select(item => Evaluate(item, scope))),
            TupleExpressionSyntax tuple => Instance.With([
                .. tuple.Arguments.Select((part, index) => (NameInTuple(tuple, index), Evaluate(part.Expression, scope))),
            ]),
            AnonymousObjectCreationExpressionSyntax shape => Instance.With([
                .. shape.Initializers.Select(part =>
                    (ProgramSource.NameOf(part.NameEquals?.Name ?? part.Expression), Evaluate(part.Expression, scope))
                ),
            ]),
            WithExpressionSyntax copy when Evaluate(copy.Expression, scope).Data is Instance old => Initialize(
                new Instance(old.Type) { Class = old.Class }.Fill(old.Members.Select(m => (m.Key, m.Value))),
                copy.Initializer,
                scope
            ),
            _ => Miss(
                Value.Null,
                new($"{expression.Kind()}", ProgramSource.At(expression), (null, new(new Function(expression, scope))))
            ),
        };

    /// <summary>
    /// Returns the name of a tuple element from the target type, else from the first tuple in the same list, else from the
    /// element's expression.
    /// </summary>
    private static string NameInTuple(TupleExpressionSyntax tuple, int index)
    {
        var targetType = TargetTypeOf(tuple)?.DescendantNodesAndSelf().OfType<TupleTypeSyntax>().FirstOrDefault();
        var name = targetType?.Elements.ElementAtOrDefault(index)?.Identifier.ValueText;
        if (name is null)
        {
            var firstTuple = tuple.Parent!.ChildNodes().OfType<TupleExpressionSyntax>().First();
            var explicitName = firstTuple.Arguments.ElementAtOrDefault(index)?.NameColon?.Name;
            name = ProgramSource.NameOf(explicitName ?? tuple.Arguments[index].Expression);
        }

        return name is { Length: > 0 } ? name : $"Item{index + 1}";
    }

    private Value ListOf(IEnumerable<Value> items) => new Collections(this).ListOf(items);

    private Value New(StaticName type, MethodCall call)
    {
        if (type.Declared is null && new BaseLibrary(this, library).Create(type.Last, call) is { } known)
        {
            return known;
        }

        var made = new Instance(type.Last) { Class = type.Declared, Arguments = [.. call.Values] };
        Construct(made, type.Declared, call);
        return new(made, call.At);
    }

    /// <summary>Runs the matching constructor and its base constructors. Primary constructor parameters become members.</summary>
    private void Construct(Instance made, SourceType? type, MethodCall call) =>
        evaluation.Nested(() =>
        {
            var typeScope = new Scope(null) { This = made, Owner = type };
            var constructors = type?.Members.OfType<ConstructorDeclarationSyntax>().Concat<SyntaxNode>(type.Parts);
            if (constructors?.FirstOrDefault(c => Accepts(c, call)) is not { } constructor)
            {
                return Value.Null;
            }

            var scope = Bind(new(constructor, typeScope), call);
            var initializer = (constructor as ConstructorDeclarationSyntax)?.Initializer;
            var baseType = (constructor as TypeDeclarationSyntax)?.BaseList?.Types.FirstOrDefault();
            var chainedArguments = initializer?.ArgumentList ?? (baseType as PrimaryConstructorBaseTypeSyntax)?.ArgumentList;
            var chainedType = initializer.IsKind(SyntaxKind.ThisConstructorInitializer)
                ? type
                : type!.Lineage.ElementAtOrDefault(1);
            Construct(made, chainedType, CallOf("new", constructor, chainedArguments, scope));
            return constructor is ConstructorDeclarationSyntax
                ? RunBody(constructor, scope)
                : made.Fill(scope.Members.Select(m => (m.Key, m.Value)));
        });

    private Value Initialize(Value made, InitializerExpressionSyntax? initializer, Scope scope)
    {
        foreach (var step in initializer?.Expressions ?? default)
        {
            _ = step switch
            {
                AssignmentExpressionSyntax { Left: ImplicitElementAccessSyntax { ArgumentList.Arguments: [var key] } } entry =>
                    Store(made, TextOf(Evaluate(key.Expression, scope)).String, Evaluate(entry.Right, scope), step),
                AssignmentExpressionSyntax { Right: InitializerExpressionSyntax inner } member => Initialize(
                    Member(made, ProgramSource.NameOf(member.Left)),
                    inner,
                    scope
                ),
                AssignmentExpressionSyntax member => Store(
                    made,
                    ProgramSource.NameOf(member.Left),
                    Evaluate(member.Right, scope),
                    step
                ),
                _ => Dispatch(
                    made,
                    new(
                        "Add",
                        ProgramSource.At(step),
                        [
                            .. ((step as InitializerExpressionSyntax)?.Expressions.ToArray() ?? [step]).Select(part =>
                                ((string?)null, Evaluate(part, scope))
                            ),
                        ]
                    )
                ),
            };
        }

        return made;
    }
}
