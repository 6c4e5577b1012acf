namespace SpofAnalyzers.Entries;

/// <summary>Code of ours that is called by somebody who was handed it: methods as arguments, handlers of events, and functions that a field or variable keeps.</summary>
internal sealed class HandedFunctions(ProgramCode code)
{
    private readonly EntryWork _work = new(code);

    /// <summary>True for a call of a library whose functions run later, if at all. A result that is mapped takes nothing but its function.</summary>
    public static bool AreKeptBy(InvocationExpressionSyntax call) =>
        TreeNames.NameOf(call) is { } name && PassingCalls.KeepsFunctions(name) && !(name is "Map" or "MapAsync" && call.ArgumentList.Arguments.Count == 1);

    /// <summary>A method that is handed to a call or a constructor runs with it, unless that only keeps it.</summary>
    public Link[] OfMethodGroup(ArgumentSyntax handed, Frame frame) => _work.MethodNamed(handed.Expression, frame) is { } method && handed.Parent!.Parent switch
    {
        InvocationExpressionSyntax call => TreeNames.NameOf(call) != "nameof" && !AreKeptBy(call),
        BaseObjectCreationExpressionSyntax creation => TreeNames.TypeOf(creation) is not { } type || TreeNames.NameOf(type) != "Lazy",
        _ => false,
    } ? [new(new Work(method), null, Need.Hard, null, handed)] : [];

    /// <summary>What a worker subscribes is its work. Others may be done before the event is raised.</summary>
    public Link[] OfEventHandler(AssignmentExpressionSyntax subscription, Frame frame) =>
        (subscription.Right is AnonymousFunctionExpressionSyntax ? frame.Inner(subscription.Right) : _work.MethodNamed(subscription.Right, frame)) is not { } handler ? []
        : FailureHandlers.IsWorker(frame, code) ? [new(new Work(handler), null, Need.Hard, null, subscription)]
        : [new(new Work(handler), null, Need.Unknown, "it runs when an event is raised", subscription)];

    /// <summary>For the call of a delegate: the functions that its file puts into that field or variable, or into the collection that it is taken from.</summary>
    public IEnumerable<Link> OfStored(InvocationExpressionSyntax call, Frame frame)
    {
        var start = call.Expression is MemberBindingExpressionSyntax ? call.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()! : call.Expression;
        if (start.GetFirstToken().Parent is not IdentifierNameSyntax { Identifier.ValueText: var name } kept || code.Locals.Find(name, kept) is ParameterSyntax)
        {
            return [];
        }

        var declared = frame.Owner is { } owner && code.Locals.Find(name, kept) is null ? code.Hierarchy.Members(owner, name).Select(m => (SyntaxNode)m.Member) : [];
        return from written in declared.Concat(TreeNames.NamesInFile(call.SyntaxTree, code.CancellationToken).Assignments(name)).Where(n => n is not MethodDeclarationSyntax)
               from function in written.DescendantNodes(n => n is not AnonymousFunctionExpressionSyntax).OfType<AnonymousFunctionExpressionSyntax>()
               select new Link(new Work(frame.Inner(function)), null, Need.Unknown, "nothing that was read tells which function is kept there", call);
    }
}
