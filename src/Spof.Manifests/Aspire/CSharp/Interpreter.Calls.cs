using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire.CSharp;

internal sealed partial class Interpreter
{
    private const int StepsOfCall = 20;

    private readonly HashSet<SyntaxNode> _extending = [];

    /// <summary>Calls a function value. The result is unknown if the value is not a function.</summary>
    public Value Call(Value function, params Value[] arguments) =>
        Dispatch(function, new(nameof(Action.Invoke), null, [.. arguments.Select(a => ((string?)null, a))]));

    /// <summary>Applies a function to a value, or to each object that the value may be, and merges the results.</summary>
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

    /// <summary>Evaluates the arguments and type arguments of a call.</summary>
    private MethodCall CallOf(string name, SyntaxNode at, BaseArgumentListSyntax? arguments, Scope scope)
    {
        var evaluatedArguments = (arguments?.Arguments ?? default).Select(argument =>
            (argument.NameColon?.Name.Identifier.ValueText, EvaluateArgument(argument, scope))
        );
        var typeArguments = ((at as GenericNameSyntax)?.TypeArgumentList.Arguments ?? default).Select(type =>
            TypeOf(type, scope) with
            {
                Declared = TypeOf(ItemTypeOf(type) ?? type, scope).Declared,
            }
        );
        return new(name, ProgramSource.At(at), [.. evaluatedArguments]) { TypeArguments = [.. typeArguments] };
    }

    /// <summary>Evaluates an argument. An <c>out</c> or <c>ref</c> argument becomes an <see cref="Output"/>.</summary>
    private Value EvaluateArgument(ArgumentSyntax argument, Scope scope)
    {
        if (argument.RefKindKeyword.Text is not ("out" or "ref"))
        {
            return Evaluate(argument.Expression, scope);
        }

        var initialValue = Evaluate(argument.Expression is DeclarationExpressionSyntax ? null : argument.Expression, scope);
        return new(new Output(initialValue, value => Assign(argument.Expression, value, scope)));
    }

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
            if (FindBestOverload(type, call) is { } method)
            {
                return Run(new(method, new(null) { This = one.Data as Instance, Owner = source.OwnerOf(method) }), call);
            }

            var result = one.Data switch
            {
                Function function => Run(function, call),
                StaticName name => library.InvokeStatic(name.Last, call)
                    ?? new BaseLibrary(this, library).InvokeStatic(name.Last, call),
                _ => Extended(one, call)
                    ?? (one.Data as Instance)?.Invoke(call)
                    ?? new BaseLibrary(this, library).Invoke(one, call),
            };
            return result ?? Miss(one, call);
        });

    /// <summary>Returns the applicable method with the most exact parameter type matches, or null if there is none.</summary>
    private SyntaxNode? FindBestOverload(SourceType? type, MethodCall call) =>
        type
            ?.Named(call.Name)
            .Where(member => member is MethodDeclarationSyntax && BodyOf(member) is not null && Accepts(member, call))
            .MaxBy(method =>
                ParametersOf(method)
                    .Zip(call.Values)
                    .Count(pair => ProgramSource.NameOf(pair.First.Type) == (pair.Second.Data as Instance)?.Type)
            );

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

    /// <summary>
    /// Invokes a matching extension member declared in source, or returns null if there is none. A member that calls its own name
    /// is assumed to call another overload.
    /// </summary>
    private Value? Extended(Value receiver, MethodCall call)
    {
        foreach (var member in source.MembersOf(null, call.Name).Where(m => m is PropertyDeclarationSyntax == call.IsRead))
        {
            var receiverParameter = ProgramSource.ReceiverOf(member)!;
            var fullCall =
                member.Parent is ExtensionBlockDeclarationSyntax
                    ? call
                    : call with
                    {
                        Arguments = [(null, receiver), .. call.Arguments],
                    };
            if (Fits(receiver, receiverParameter.Type) && Accepts(member, fullCall) && _extending.Add(member))
            {
                var scope = new Scope(null)
                {
                    Owner = source.OwnerOf(member),
                    Members = { [receiverParameter.Identifier.ValueText] = receiver },
                };
                var result = Run(new(member, scope), fullCall);
                _extending.Remove(member);
                return result;
            }
        }

        return null;
    }

    private bool Accepts(SyntaxNode function, MethodCall call)
    {
        var parameters = ParametersOf(function);
        return (call.Arguments.Count <= parameters.Count || parameters.Any(IsList))
            && call.Arguments.All(a => a.Name is null || parameters.Any(p => p.Identifier.ValueText == a.Name))
            && parameters.Index().All(p => IsList(p.Item) || CanBindParameter(p.Item, p.Index));

        bool CanBindParameter(ParameterSyntax parameter, int index) =>
            call.Find(index, parameter.Identifier.ValueText) is { } argument
                ? Fits(argument, parameter.Type)
                : parameter.Default is not null;
    }

    /// <summary>Returns false only if the value certainly cannot have the specified type.</summary>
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

/// <summary>Represents an <c>out</c> or <c>ref</c> argument.</summary>
internal sealed record Output(Value Before, Action<Value> Write);
