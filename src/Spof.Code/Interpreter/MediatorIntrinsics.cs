using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>Models libraries that select source classes by the type of a value: mediators and FluentValidation.</summary>
internal sealed class MediatorIntrinsics : IIntrinsic
{
    private const string UnknownMessageReason = "the message type is known only at run time";
    private const string ValidatorBaseTypeName = "AbstractValidator";

    private readonly Dictionary<string, bool> _isReferencedByBehaviorName = new(StringComparer.Ordinal);
    private CallNode? _allRequestHandlersNode;

    /// <summary>
    /// If a value that is added to a collection is a mediator notification, runs its handlers. Such a value is a domain event,
    /// which is assumed to be published when its entity is saved, unless the program never publishes through a mediator.
    /// </summary>
    public static void RaiseDomainEvent(EvaluatedArgument argument, CallScope scope)
    {
        if (argument.Value is Instance { Type.IsSource: true, IsExact: true } message)
        {
            foreach (var mediator in scope.Graph.Dependencies.Models.Mediators)
            {
                var handlers = FindHandlers(mediator.NotificationHandlers, message.Type, scope.Types).ToList();
                if (handlers.Count == 0 || !scope.Graph.Program.MayCallOn(mediator.Dispatchers, "Publish", "PublishAsync"))
                {
                    continue;
                }

                handlers.ForEach(handler =>
                    RunHandler(handler, mediator, message, scope with { Point = null, Mode = CallMode.Callback })
                );
            }
        }
    }

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call is not { Kind: CallKind.Method, ReceiverType: { } receiver, Arguments: [var first, ..] })
        {
            return null;
        }

        if (
            call.Name.StartsWith("Validate", StringComparison.Ordinal)
            && (receiver.FindLibraryType("IValidator") ?? receiver.FindLibraryType(ValidatorBaseTypeName)) is { } validator
        )
        {
            return EvaluateValidation(validator, call, scope);
        }

        var mediator = scope.Graph.Dependencies.Models.Mediators.FirstOrDefault(model => model.Dispatchers.Any(receiver.HasName));
        return mediator is null
            ? null
            : scope.EvaluateForEachAlternative(first.Value, (message, inner) =>
                DispatchMessage(message, first.Type, call, mediator, inner)
            );
    }

    private static IEnumerable<ClosedType> FindHandlers(string[] interfaceNames, ClosedType message, TypeTable types)
    {
        var handlers =
            from contract in interfaceNames
            from supertype in message.Supertypes
            from handler in types.GetHandlers(MemberGroup.RemoveQualifier(contract), supertype)
            select handler;
        return handlers.GroupBy(handler => handler.Definition).Select(sameDefinition => sameDefinition.First());
    }

    private static Value RunHandler(ClosedType handler, MediatorModel mediator, Value message, CallScope scope)
    {
        var instance = scope.Graph.Services.Activate(handler, scope.WithCallbackMode());
        var messageType = (message as Instance)?.Type;
        var results = new List<GuardedValue>();
        foreach (var method in mediator.HandlerMethods.SelectMany(name => MemberLookup.FindByName(handler, name)))
        {
            if (method.Method.Parameters is not [var first, ..])
            {
                continue;
            }

            var parameterType = scope.Types.Close(first.Type, method.Owner.Bindings);
            if (CanAcceptMessage(parameterType, messageType))
            {
                var result = scope.CallMethod(instance, method, (parameter, _) =>
                    parameter.Ordinal == 0 ? message : Value.NextStep
                );
                results.Add(new GuardedValue(result, Condition.True));
            }
        }

        return Union.Create([.. results]);
    }

    private static bool CanAcceptMessage(ClosedType? parameter, ClosedType? message) =>
        parameter is null || message is null || message.IsSubtypeOf(parameter) || !parameter.IsSource;

    /// <summary>Evaluates a validation by constructing the validator, whose rules are lambdas in its constructor.</summary>
    private static Value EvaluateValidation(ClosedType validator, EvaluatedCall call, CallScope scope)
    {
        var validatorClasses = call.Receiver is Instance { Type: { IsSource: true, IsConcrete: true } receiverType }
            ? [receiverType]
            : Enumerable.Empty<ClosedType>();
        if (!validatorClasses.Any() && validator.Arguments is [{ IsSource: true } validated])
        {
            validatorClasses = scope.Types.GetHandlers(ValidatorBaseTypeName, validated);
        }

        foreach (var type in validatorClasses.ToList())
        {
            scope.Graph.Services.Activate(type, scope.WithCallbackMode());
        }

        return Value.Unknown;
    }

    private Value DispatchMessage(
        Value message,
        ClosedType? staticType,
        EvaluatedCall call,
        MediatorModel mediator,
        CallScope scope
    )
    {
        var type = (message as Instance)?.Type ?? staticType;
        if (type is not { IsSource: true })
        {
            var isNotification = call.Name.StartsWith("Publish", StringComparison.Ordinal);
            if (type is { IsMissing: true } && (message is Instance { IsExact: true } || !isNotification))
            {
                scope.AddPackageCall(
                    CallReason.InMissingPackage($"the handler of '{type.Name}' may be in a package that was not found")
                );
            }
            else if (type is null && !isNotification)
            {
                scope.AddPackageCall("the handler of an unknown request may be in a package", UnresolvedTarget.PackageHelper);
            }

            if (!isNotification)
            {
                scope
                    .WithMaxStrength(CallDependencyStrength.Unknown, UnknownMessageReason)
                    .WithCallbackMode()
                    .AddEdge(_allRequestHandlersNode ??= CreateAllRequestHandlersNode(mediator, call, scope.Graph));
            }

            return Value.Unknown;
        }

        if (type.IsConcrete)
        {
            var exactMessage = message is Instance { IsExact: true } ? message : type.GetPlaceholder(isExact: true);
            return DispatchMessageOfExactType(exactMessage, mediator, scope);
        }

        foreach (var subclass in scope.Types.GetImplementations(type))
        {
            DispatchMessageOfExactType(
                subclass.GetPlaceholder(isExact: true),
                mediator,
                scope.WithMaxStrength(CallDependencyStrength.Unknown, UnknownMessageReason)
            );
        }

        return Value.Unknown;
    }

    private Value DispatchMessageOfExactType(Value message, MediatorModel mediator, CallScope scope)
    {
        var type = ((Instance)message).Type!;
        foreach (var handler in FindHandlers(mediator.NotificationHandlers, type, scope.Types).ToList())
        {
            RunHandler(handler, mediator, message, scope.WithCallbackMode());
        }

        if (FindHandlers(mediator.Handlers, type, scope.Types).FirstOrDefault() is not { } requestHandler)
        {
            return Value.Unknown;
        }

        var behaviors = mediator.Behaviors.SelectMany(contract =>
            scope.Types.GetHandlers(MemberGroup.RemoveQualifier(contract), type)
        );
        var registeredBehaviors = behaviors.Where(behavior => IsBehaviorRegistered(behavior, scope.Graph.Program)).ToList();
        foreach (var behavior in registeredBehaviors)
        {
            RunHandler(behavior, mediator, message, scope.WithCallbackMode() with { IsFilter = true });
        }

        return RunHandler(requestHandler, mediator, message, scope);
    }

    /// <summary>Returns true if code outside the pipeline behavior references it, which is required to register it.</summary>
    private bool IsBehaviorRegistered(ClosedType behavior, SourceProgram program) =>
        _isReferencedByBehaviorName.GetOrAdd(behavior.Name, name =>
            program
                .Trees.SelectMany(tree => IdentifierSearch.FindIdentifiers(name, tree, program.CancellationToken))
                .Any(mention => mention.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText != name)
        );

    private static CallNode CreateAllRequestHandlersNode(MediatorModel mediator, EvaluatedCall call, CallGraph graph)
    {
        var scope = graph.CreateScope(call.Syntax);
        var handlers = mediator
            .Handlers.SelectMany(contract => graph.Types.GetSubclasses(MemberGroup.RemoveQualifier(contract)))
            .ToList();
        graph.Defer(() => handlers.ForEach(handler => RunHandler(handler, mediator, Value.Unknown, scope)));
        return scope.Node;
    }
}
