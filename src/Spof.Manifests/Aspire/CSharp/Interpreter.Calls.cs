using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

internal sealed partial class Interpreter
{
    private const int StepsOfCall = 20;

    private readonly HashSet<SyntaxNode> _extending = [];

    /// <summary>Calls a value that is a function; of any other, the answer is unknown.</summary>
    public Value Call(Value function, params Value[] arguments) =>
        Dispatch(function, new(nameof(Action.Invoke), null, [.. arguments.Select(a => ((string?)null, a))]));

    /// <summary>Does something with a value, or with each of the objects that it may be.</summary>
    public Value OnEach(Value value, Func<Value, Value> step) =>
        value.Data is OneOf either
            ? evaluation.Nested(() =>
                Branches.Choose(either.Condition, () => OnEach(either.One, step), () => OnEach(either.Other, step))
            )
            : step(value);

    private static IReadOnlyList<ParameterSyntax> ParametersOf(SyntaxNode function) =>
        function is SimpleLambdaExpressionSyntax lambda
            ? [lambda.Parameter]
            : [.. function.ChildNodes().OfType<ParameterListSyntax>().SelectMany(list => list.Parameters)];

    private static SyntaxNode? BodyOf(SyntaxNode? function) =>
        function switch
        {
            CompilationUnitSyntax => function,
            AnonymousFunctionExpressionSyntax lambda => lambda.Body,
            PropertyDeclarationSyntax { AccessorList.Accessors: var accessors } => BodyOf(
                accessors.FirstOrDefault(a => a.IsKind(SyntaxKind.GetAccessorDeclaration))
            ),
            _ => function
                ?.ChildNodes()
                .Select(child => (SyntaxNode?)(child as BlockSyntax) ?? (child as ArrowExpressionClauseSyntax)?.Expression)
                .FirstOrDefault(body => body is not null),
        };

    private static bool IsList(ParameterSyntax parameter) => parameter.Modifiers.Any(SyntaxKind.ParamsKeyword);

    /// <summary>An <c>out</c> argument is an object that takes the value.</summary>
    private MethodCall CallOf(string name, SyntaxNode at, BaseArgumentListSyntax? arguments, Scope scope) =>
        new(
            name,
            ProgramSource.At(at),
            [
                .. (arguments?.Arguments ?? default).Select(argument =>
                    (
                        argument.NameColon?.Name.Identifier.ValueText,
                        argument.RefKindKeyword.Text is "out" or "ref"
                            ? new(
                                new Output(
                                    Evaluate(
                                        argument.Expression is DeclarationExpressionSyntax ? null : argument.Expression,
                                        scope
                                    ),
                                    value => Assign(argument.Expression, value, scope)
                                )
                            )
                            : Evaluate(argument.Expression, scope)
                    )
                ),
            ]
        )
        {
            TypeArguments =
            [
                .. ((at as GenericNameSyntax)?.TypeArgumentList.Arguments ?? default).Select(type =>
                    TypeOf(type, scope) with
                    {
                        Declared = TypeOf(ItemTypeOf(type) ?? type, scope).Declared,
                    }
                ),
            ],
        };

    private Value Invoke(InvocationExpressionSyntax written, Scope scope)
    {
        if (written is { Expression: IdentifierNameSyntax { Identifier.Text: "nameof" }, ArgumentList.Arguments: [var named] })
        {
            return ProgramSource.NameOf(named.Expression);
        }

        (Value Receiver, SimpleNameSyntax? Name) called = written.Expression switch
        {
            MemberAccessExpressionSyntax access => (Evaluate(access.Expression, scope), access.Name),
            MemberBindingExpressionSyntax binding => (Lookup(Tested, scope) ?? Value.Null, binding.Name),
            SimpleNameSyntax { Identifier.ValueText: var name } simple when scope.Holding(name) is null => (
                new(
                    scope.This?.Class?.Named(name).Any() == true
                        ? scope.This
                        : new StaticName("", TypesInSight(scope).FirstOrDefault(type => type.Named(name).Any()))
                ),
                simple
            ),
            var function => (Evaluate(function, scope), null),
        };
        return Dispatch(
            called.Receiver,
            CallOf(
                called.Name?.Identifier.ValueText ?? nameof(Action.Invoke),
                called.Name ?? written.Expression,
                written.ArgumentList,
                scope
            )
        );
    }

    private Value Dispatch(Value receiver, MethodCall call) => OnEach(receiver, one =>
        {
            evaluation.Budget.Spend(StepsOfCall);
            var type = (one.Data as StaticName)?.Declared ?? (one.Data as Instance)?.Class;
            if (
                type
                    ?.Named(call.Name)
                    .Where(m => m is MethodDeclarationSyntax && BodyOf(m) is not null && Accepts(m, call))
                    .MaxBy(m =>
                        ParametersOf(m)
                            .Zip(call.Values)
                            .Count(pair => ProgramSource.NameOf(pair.First.Type) == (pair.Second.Data as Instance)?.Type)
                    ) is
                { } method
            )
            {
                return Run(new(method, new(null) { This = one.Data as Instance, Owner = source.OwnerOf(method) }), call);
            }

            return one.Data switch
            {
                Function function => Run(function, call),
                StaticName name => library.InvokeStatic(name.Last, call)
                    ?? new BaseLibrary(this, library).InvokeStatic(name.Last, call),
                _ => Extended(one, call)
                    ?? (one.Data as Instance)?.Invoke(call)
                    ?? new BaseLibrary(this, library).Invoke(one, call),
            } ?? Miss(one, call);
        });

    private Value Miss(Value receiver, MethodCall call)
    {
        library.Miss(receiver, call);
        var unknown = Unknown(receiver.Unknown?.Reason ?? $"the result of '{call.Name}' is unknown");
        call.Values.Select(value => value.Data).OfType<Output>().ToList().ForEach(output => output.Write(unknown));
        if (
            receiver.Data is List<Value> changed
            && call.Name is "Sort" or "Reverse" or "Insert" or "InsertRange" or "RemoveAt" or "RemoveRange"
        )
        {
            Collections.Replace(changed, [.. changed.Select(item => item.DependingOn(unknown.Unknown))]);
        }

        return unknown;
    }

    /// <summary>By an extension member of the source. One that calls its own name means another overload.</summary>
    private Value? Extended(Value receiver, MethodCall call)
    {
        foreach (var member in source.MembersOf(null, call.Name).Where(m => m is PropertyDeclarationSyntax == call.IsRead))
        {
            var self = ProgramSource.ReceiverOf(member)!;
            var whole =
                member.Parent is ExtensionBlockDeclarationSyntax
                    ? call
                    : call with
                    {
                        Arguments = [(null, receiver), .. call.Arguments],
                    };
            if (Fits(receiver, self.Type) && Accepts(member, whole) && _extending.Add(member))
            {
                var answer = Run(
                    new(
                        member,
                        new(null) { Owner = source.OwnerOf(member), Members = { [self.Identifier.ValueText] = receiver } }
                    ),
                    whole
                );
                _extending.Remove(member);
                return answer;
            }
        }

        return null;
    }

    private bool Accepts(SyntaxNode function, MethodCall call) =>
        ParametersOf(function) is var parameters
        && (call.Arguments.Count <= parameters.Count || parameters.Any(IsList))
        && call.Arguments.All(a => a.Name is null || parameters.Any(p => p.Identifier.ValueText == a.Name))
        && parameters
            .Index()
            .All(p =>
                IsList(p.Item)
                || (
                    call.Find(p.Index, p.Item.Identifier.ValueText) is { } given
                        ? Fits(given, p.Item.Type)
                        : p.Item.Default is not null
                )
            );

    /// <summary>False only where a value cannot be of a type as it is written.</summary>
    private bool Fits(Value value, TypeSyntax? type) =>
        (value.Data, ProgramSource.NameOf(type)) switch
        {
            (null or StaticName or OneOf or Output or Instance { IsBlank: true }, _) or (_, "object") => true,
            (Instance instance, "IResourceBuilder") => instance.IsA("IResource") == true
                && ProgramSource.NameOf(ItemTypeOf(type)) is var of
                && (instance.IsA(of) ?? source.TypeNamed(of, null) is null),
            (Instance instance, "IDistributedApplicationBuilder" and var name) => instance.IsA(name) == true,
            (_, "IResourceBuilder" or "IDistributedApplicationBuilder") => false,
            (string, _) when value.Unknown is not null => true,
            (var data, "string") => data is string or long or bool,
            (var data, "int" or "long") => data is long,
            (var data, "bool") => data is bool,
            (var data, "Action" or "Func") => data is Function,
            _ => true,
        };

    private Scope Bind(Function function, MethodCall call)
    {
        var scope = new Scope(function.Around);
        scope.Fill(
            function
                .Syntax.ChildNodes()
                .OfType<TypeParameterListSyntax>()
                .SelectMany(list => list.Parameters)
                .Zip(call.TypeArguments, (p, type) => (p.Identifier.ValueText, new Value(type)))
        );
        foreach (var (index, parameter) in ParametersOf(function.Syntax).Index())
        {
            var given = call.Find(index, parameter.Identifier.ValueText);
            scope.Members[parameter.Identifier.ValueText] =
                IsList(parameter) && given?.Data is not List<Value>
                    ? ListOf(call.Values.Skip(index))
                    : given ?? Evaluate(parameter.Default?.Value, scope);
        }

        return scope;
    }

    private Value Run(Function function, MethodCall call)
    {
        var scope = Bind(function, call);
        var outputs = scope.Members.Where(m => m.Value.Data is Output).ToList();
        scope.Fill(outputs.Select(output => (output.Key, ((Output)output.Value.Data!).Before)));
        var answer = RunBody(function.Syntax, scope);
        outputs.ForEach(output => ((Output)output.Value.Data!).Write(scope[output.Key]));
        return answer;
    }

    private Value RunBody(SyntaxNode function, Scope scope)
    {
        var (body, depth) = (BodyOf(function), Branches.Depth);
        if (body is null or ExpressionSyntax)
        {
            return Evaluate(body as ExpressionSyntax, scope);
        }

        scope.Members[Result] = ListOf([]);
        Execute(
            body.ChildNodes().Select(child => (child as GlobalStatementSyntax)?.Statement ?? child).OfType<StatementSyntax>(),
            scope
        );
        Branches.CloseTo(depth);
        return scope[Yielded].Or(scope[Result].Items.LastOrDefault(Value.Null));
    }
}

/// <summary>An <c>out</c> or <c>ref</c> argument.</summary>
internal sealed record Output(Value Before, Action<Value> Write);
