namespace SpofAnalyzers.Entries;

/// <summary>Code of ours that is called by somebody who was handed it: methods as arguments, handlers of events, and functions that a field or variable keeps.</summary>
internal sealed class HandedFunctions(ProgramCode code)
{
    private readonly EntryWork _work = new(code);
    private readonly Dictionary<(SyntaxTree File, CodeType? Owner, string Name), Work> _stored = [];

    /// <summary>True for a call of a library whose functions run later, if at all. A result that is mapped takes nothing but its function.</summary>
    public static bool AreKeptBy(InvocationExpressionSyntax call) =>
        TreeNames.NameOf(call) is { } name
        && PassingCalls.KeepsFunctions(name)
        && !(name is "Map" or "MapAsync" && call.ArgumentList.Arguments.Count == 1);

    /// <summary>A method that is handed to a call or a constructor runs with it, unless that only keeps it.</summary>
    public Link[] OfMethodGroup(ArgumentSyntax handed, Frame frame) =>
        _work.MethodNamed(handed.Expression, frame) is { } method
        && handed.Parent!.Parent switch
        {
            InvocationExpressionSyntax call => TreeNames.NameOf(call) != "nameof" && !AreKeptBy(call),
            BaseObjectCreationExpressionSyntax creation => TreeNames.TypeOf(creation) is not { } type
                || TreeNames.NameOf(type) != "Lazy",
            _ => false,
        }
            ? [new(new Work(method), null, Need.Hard, null, handed)]
            : [];

    /// <summary>What a worker subscribes is its work. Others may be done before the event is raised.</summary>
    public Link[] OfEventHandler(AssignmentExpressionSyntax subscription, Frame frame) =>
        (
            subscription.Right is AnonymousFunctionExpressionSyntax
                ? frame.Inner(subscription.Right)
                : _work.MethodNamed(subscription.Right, frame)
        )
            is not { } handler
            ? []
        : FailureHandlers.IsWorker(frame, code) ? [new(new Work(handler), null, Need.Hard, null, subscription)]
        : [new(new Work(handler), null, Need.Unknown, "it runs only when an event is raised", subscription)];

    /// <summary>For the call of a delegate: the functions that its file puts into that field or variable, or into the collection that it is taken from.</summary>
    public Link[] OfStored(InvocationExpressionSyntax call, Frame frame)
    {
        var start =
            call.Expression is MemberBindingExpressionSyntax
                ? call.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()!
                : call.Expression;
        if (
            start.GetFirstToken().Parent is not IdentifierNameSyntax { Identifier.ValueText: var name } kept
            || code.Locals.Find(name, kept) is ParameterSyntax
        )
        {
            return [];
        }

        var owner = code.Locals.Find(name, kept) is null ? frame.Owner : null;
        return
        [
            new(
                _stored.GetOrAdd((call.SyntaxTree, owner, name), StoredIn),
                null,
                Need.Unknown,
                "the target of the delegate could not be determined",
                call
            ),
        ];
    }

    private Work StoredIn((SyntaxTree File, CodeType? Owner, string Name) place) =>
        new(Body: null)
        {
            Steps =
            [
                .. from written in (
                    place.Owner is null ? [] : code.Hierarchy.Members(place.Owner, place.Name).Select(m => (SyntaxNode)m.Member)
                ).Concat(TreeNames.NamesInFile(place.File, code.CancellationToken).Assignments(place.Name))
                where written is not MethodDeclarationSyntax
                from function in written
                    .DescendantNodes(n => n is not AnonymousFunctionExpressionSyntax)
                    .OfType<AnonymousFunctionExpressionSyntax>()
                select new Link(new Work(_work.FrameOf(function).Inner(function)), null, Need.Hard, null, function),
            ],
        };
}
