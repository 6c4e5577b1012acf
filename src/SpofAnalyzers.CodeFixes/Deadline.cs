using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>A time limit that a caller sets. A failure that used to come at once can miss it when it is retried.</summary>
/// <param name="Operation">The code that sets the limit.</param>
/// <param name="Seconds">The limit, or null if it is not a constant.</param>
/// <param name="Abandons">True if the caller stops waiting, and false if it cancels a token.</param>
internal sealed record Deadline(IOperation Operation, double? Seconds, bool Abandons)
{
    private static readonly string[] Names =
    [
        nameof(CancellationTokenSource),
        "CancelAfter",
        "Wait",
        "WaitAsync",
        "WaitAll",
        "WaitAny",
        "WhenAny",
        "AddRequestTimeouts",
        "AddTimeout",
        "TimeoutAsync",
        "Pessimistic",
    ];

    /// <summary>Returns the deadlines in all projects of an application.</summary>
    public static IEnumerable<Deadline> FindAll(FactContext application, CancellationToken cancellationToken)
    {
        var all = Names
            .SelectMany(name => CallSearch.FindMentions(name, application, cancellationToken))
            .Select(name => name.FirstAncestorOrSelf<MemberDeclarationSyntax>())
            .SelectMany(member => member?.DescendantNodes() ?? [])
            .Where(node => node is InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax)
            .Distinct()
            .Select(node =>
                Read(SourceOperations.Get(application).GetOperation(node, cancellationToken), application, cancellationToken)
            )
            .OfType<Deadline>()
            .ToList();

        // Unless a timer cancels some token, a wait that has only a token ends with its request or its host.
        return all.Exists(limit => !limit.Abandons)
            ? all
            : all.Where(limit =>
                limit.Operation is not IInvocationOperation { Arguments: [{ Value.Type.Name: nameof(CancellationToken) }] }
            );
    }

    /// <summary>Returns a duration or a number of milliseconds in seconds; null if it is not a constant.</summary>
    public static double? ReadSeconds(IOperation value, FactContext application, CancellationToken cancellationToken)
    {
        var origin = value switch
        {
            IFieldReferenceOperation { Field: { IsReadOnly: true, IsStatic: true } field } => SourceOperations
                .Get(application)
                .GetInitializer(field, cancellationToken),
            ILocalReferenceOperation local => LocalWrites.GetSingleValue(local),
            _ => null,
        };
        origin = (origin ?? value).UnwrapConversions();
        if (origin is IObjectCreationOperation { Arguments: [var hours, var minutes, var seconds] })
        {
            return (hours.Value.GetConstantInt32() * 3600)
                + (minutes.Value.GetConstantInt32() * 60)
                + seconds.Value.GetConstantInt32();
        }

        return origin.GetConstantSeconds() ?? origin.GetConstantInt32() / 1000.0;
    }

    /// <summary>Returns true if code that runs under the deadline matches, and null if some of that code is unknown.</summary>
    public bool? Covers(Func<IOperation, bool> predicate, FixContext context)
    {
        var callees = Callees.Get(context.Application);
        var search = callees.Search(Abandons ? FindAwaitedCode() : FindLaterCode(), Callees.GetCalls, context.CancellationToken);
        var code = search.GetNodes().SelectMany(body => body.DescendantsAndSelf()).ToList();
        if (code.Exists(predicate.Invoke))
        {
            return true;
        }

        return search.IsCutShort || LeavesFunction() || code.OfType<IInvocationOperation>().Any(RunsUnknownCode) ? null : false;

        bool RunsUnknownCode(IInvocationOperation call) =>
            call.TargetMethod.MethodKind == MethodKind.DelegateInvoke
            || (
                call.TargetMethod is { IsAbstract: true, ContainingType: var type } method
                && method.ReturnType.Name is nameof(Task) or nameof(ValueTask)
                && !type.IsInNamespace("System")
                && !type.IsInNamespace("Microsoft")
                && callees.FindBody(method, context.CancellationToken) is null
            );
    }

    private static Deadline? Read(IOperation? operation, FactContext application, CancellationToken cancellationToken)
    {
        if (
            operation?.GetEnclosingSymbol()?.ContainingType is not { } owner
            || HelperWriter.IsHelper(owner)
            || Callees.GetTargets(operation).FirstOrDefault() is not { } method
        )
        {
            return null;
        }

        var arguments = operation.ChildOperations.OfType<IArgumentOperation>().ToList();
        var duration = arguments.Find(argument => argument.Parameter?.Type.Name is nameof(TimeSpan) or nameof(Int32));
        var seconds = duration is null ? null : ReadSeconds(duration.Value, application, cancellationToken);
        return (method.ContainingType.Name, method.Name) switch
        {
            (nameof(CancellationTokenSource), _) when duration is not null => new(operation, seconds, Abandons: false),
            (nameof(Task), "WhenAny" or "WaitAny") => new(operation, seconds, Abandons: true),
            (nameof(Task), "Wait" or "WaitAsync") when arguments.Count > 0 => new(operation, seconds, Abandons: true),
            (nameof(Task), "WaitAll") when arguments.Count > 1 => new(operation, seconds, Abandons: true),
            (_, "AddRequestTimeouts") => new(operation, null, Abandons: false),
            (_, "AddTimeout" or "Timeout" or "TimeoutAsync")
                when method.ContainingType.IsInNamespace("Polly") && !IsHttpHandler(operation) => new(
                operation,
                null,
                operation.Descendants().Any(value => value is IFieldReferenceOperation { Field.Name: "Pessimistic" })
            ),
            _ => null,
        };
    }

    /// <summary>The policy of an HTTP client is one of its facts, and applies to no other code.</summary>
    private static bool IsHttpHandler(IOperation policy) =>
        policy.Type is INamedTypeSymbol { TypeArguments: [{ Name: "HttpResponseMessage" }] };

    private static bool HoldsTasks(ITypeSymbol? type) =>
        type
            is { Name: nameof(Task) }
                or IArrayTypeSymbol { ElementType.Name: nameof(Task) }
                or INamedTypeSymbol { TypeArguments: [{ Name: nameof(Task) }] };

    /// <summary>Returns the wait, and the code that starts its tasks.</summary>
    private IEnumerable<IOperation> FindAwaitedCode() =>
        new FlowSearch<IOperation>([Operation], code =>
            code.DescendantsAndSelf()
                .OfType<ILocalReferenceOperation>()
                .Where(local => HoldsTasks(local.Type))
                .SelectMany(local =>
                    local.Type!.Name == nameof(Task)
                        ? LocalWrites.GetAllValues(local).AsEnumerable()
                        : [local.GetEnclosingFunction()]
                )
        ).GetNodes();

    private IEnumerable<IOperation> FindLaterCode() =>
        Callees.GetCalls(Operation.GetEnclosingFunction()).Where(call => call.Syntax.Span.End > Operation.Syntax.Span.End);

    /// <summary>Returns true if other code starts the task, or can get the token.</summary>
    private bool LeavesFunction()
    {
        var source = (Operation as IInvocationOperation)?.Instance;
        return Callees.GetTargets(Operation).First().ContainingType.Name switch
        {
            nameof(Task) => Operation.Descendants().Any(value => value is IParameterReferenceOperation && HoldsTasks(value.Type)),
            nameof(CancellationTokenSource) when source is ILocalReferenceOperation local => ValueFlow
                .FindReads(local.Local, local)
                .Any(IsStored),
            nameof(CancellationTokenSource) when source is null => IsStored(Operation),
            _ => true,
        };

        static bool IsStored(IOperation source) =>
            new FlowSearch<IOperation>([source], value =>
                value.Parent is IPropertyReferenceOperation { Property.Name: "Token" } token
                    ? [token]
                    : ForwardFlow.GetLocalCopies(value)
            )
                .GetLeaves()
                .Any(use =>
                    use.GetParentSkippingConversions()
                        is IReturnOperation
                            or IAssignmentOperation
                            or IFieldInitializerOperation
                            or IPropertyInitializerOperation
                );
    }
}
