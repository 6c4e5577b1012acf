namespace SpofAnalyzers.Entries;

/// <summary>Where a call goes.</summary>
/// <param name="Bodies">Our own code that it runs.</param>
/// <param name="IsOpen">True when it runs one of them, and nothing tells which.</param>
/// <param name="Receiver">The class of the object or the type that it is made on; null where it is not known.</param>
internal sealed record CallTarget(CalledBody[] Bodies, bool IsOpen, CodeType? Receiver);

/// <summary>Our own code that a call runs.</summary>
/// <param name="Body">The code.</param>
/// <param name="When">The setting that chooses it among others; null where none does.</param>
internal sealed record CalledBody(Frame Body, SettingChoice? When = null);

/// <summary>Finds where calls go: methods of the class that the container gives out, overrides, extension methods, local functions.</summary>
internal sealed class CallTargets(ProgramCode code)
{
    private static readonly CallTarget Nowhere = new([], false, null);

    public KnownInFrames<CallTarget> Known { get; } = new();

    public CallTarget Find(InvocationExpressionSyntax call, Frame frame)
    {
        var known = Known.In(frame);
        if (!known.TryGetValue(call, out var found))
        {
            known[call] = Nowhere;
            known[call] = found = Search(call, frame);
        }

        return found;
    }

    private CallTarget Search(InvocationExpressionSyntax call, Frame frame)
    {
        switch (call.Expression)
        {
            case SimpleNameSyntax name:
                return code.Locals.Find(name.Identifier.ValueText, name) switch
                {
                    LocalFunctionStatementSyntax function => new(Body(frame.Inner(function)), false, null),
                    null when (frame.This ?? frame.Owner) is { } self => OnSelf(self, call, frame),
                    null => Imported(call, frame) ?? Nowhere,
                    _ => new([], false, code.Expressions.TypeOf(name, frame)),
                };
            case MemberAccessExpressionSyntax { Expression: BaseExpressionSyntax }
                when frame is { This: { } self, Owner: { } owner }:
                return new(Body(code.Methods.On(owner, call, frame, isBase: true)?.On(self)), false, self);
            case MemberAccessExpressionSyntax { Expression: var target }:
                return code.Expressions.Named(target, frame) is { } type
                    ? new(Body(code.Methods.On(type, call, frame)?.On(null)), false, type)
                    : OnObject(code.Expressions.TypeOf(target, frame), call, frame);
            case MemberBindingExpressionSyntax binding:
                return OnObject(code.Expressions.ReceiverOf(binding, frame), call, frame);
            default:
                return new([], false, code.Expressions.TypeOf(call.Expression, frame));
        }
    }

    /// <summary>A method of the object itself, else of a type around the code.</summary>
    private CallTarget OnSelf(CodeType self, InvocationExpressionSyntax call, Frame frame)
    {
        if (code.Methods.On(self, call, frame) is { } own)
        {
            return new(Body(own), false, self);
        }

        foreach (var part in call.Ancestors().OfType<TypeDeclarationSyntax>().Skip(1))
        {
            if (
                code.Declared.DeclaredBy(part) is { } around
                && code.Methods.On(code.Types.Open(around), call, frame) is { } outer
            )
            {
                return new(Body(outer), false, self);
            }
        }

        // A delegate that the class keeps, or a method of a library's base class.
        return Imported(call, frame) ?? new([], false, code.Expressions.TypeOf(call.Expression, frame) ?? self);
    }

    private CallTarget? Imported(InvocationExpressionSyntax call, Frame frame)
    {
        foreach (var type in code.Types.ImportedBy(call.SyntaxTree))
        {
            if (code.Methods.On(type, call, frame) is { } method)
            {
                return new(Body(method.On(null)), false, type);
            }
        }

        return null;
    }

    private CallTarget OnObject(CodeType? receiver, InvocationExpressionSyntax call, Frame frame)
    {
        if (receiver is null)
        {
            return new(Body(code.Methods.Extension(null, call, frame)), false, null);
        }

        if (receiver.IsConcrete)
        {
            if (code.Methods.On(receiver, call, frame) is { } own)
            {
                return new(Body(own), false, receiver);
            }
        }
        else if (receiver.Declared is not null)
        {
            // What the container gives out stands for an interface.
            var provided = code.Services.Provide(receiver, frame.Owner);
            var bodies = BodiesOf(provided, call, frame);
            if (bodies.Length == 0 && code.Methods.On(receiver, call, frame) is { } inherited)
            {
                bodies = [new CalledBody(inherited)];
            }

            if (bodies.Length > 0)
            {
                return new(bodies, provided.IsOpen && bodies.Length > 1, receiver);
            }

            receiver = provided.All.Select(p => p.Type).FirstOrDefault(t => t?.Client is not null) ?? receiver;
        }

        return new(
            receiver.Client is null || receiver.Declared is null ? Body(code.Methods.Extension(receiver, call, frame)) : [],
            false,
            receiver
        );
    }

    private CalledBody[] BodiesOf(ProvidedSet provided, InvocationExpressionSyntax call, Frame frame)
    {
        var bodies = new List<CalledBody>(1);
        foreach (var one in provided.All)
        {
            if (one.Type is { } type && code.Methods.On(type, call, frame) is { } body)
            {
                bodies.Add(new(body, one.When));
            }
        }

        return [.. bodies.Count > 1 ? bodies.Distinct() : bodies];
    }

    private static CalledBody[] Body(Frame? frame) => frame is null ? [] : [new(frame)];
}
