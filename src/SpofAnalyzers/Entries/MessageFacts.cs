namespace SpofAnalyzers.Entries;

/// <summary>A place where a program sends messages through a broker, or takes them from one.</summary>
/// <param name="IsSent">True where it sends them.</param>
/// <param name="Names">The queue, topic or type of message, and the exchanges that the queue is bound to; empty where the code does not show it.</param>
/// <param name="At">Where it stands.</param>
internal sealed record MessageFact(bool IsSent, IReadOnlyList<string> Names, SyntaxNode At)
{
    /// <summary>The setting that holds the name; null where there is none.</summary>
    public string? Key { get; init; }
}

/// <summary>Finds the queues, topics and types of messages that a program names.</summary>
internal sealed class MessageFacts(ProgramCode code)
{
    private readonly string[] _quorumWords = [.. code.Models.Libraries.SelectMany(l => l.QuorumWords)];

    private readonly EntryWork _work = new(code);
    private readonly SettingPaths _settings = new(code);

    public IEnumerable<MessageFact> Find() => code.Clients.Brokers.Count == 0 ? [] : OfCalls().Concat(OfConsumers());

    /// <summary>True where a name or a text of the program speaks of quorum queues.</summary>
    public bool AsksForQuorumQueues() =>
        code.Clients.Brokers.Count > 0
        && code.Declared.Trees.Where(tree => _quorumWords.Any(TreeSummary.SummaryOfFile(tree, code.CancellationToken).MayMention))
            .Any(tree =>
                tree.GetRoot(code.CancellationToken).DescendantTokens().Any(token => _quorumWords.Contains(token.ValueText))
            );

    /// <summary>True where the program declares a queue of RabbitMQ without saying that it outlasts its consumer; by default it does not.</summary>
    public bool DeclaresTemporaryQueue() =>
        CallsOf("QueueDeclare").Any(call => !IsFalse(call, "exclusive", 2) || !IsFalse(call, "autoDelete", 3));

    private static bool IsFalse(InvocationExpressionSyntax call, string parameter, int position) =>
        ArgumentOf(call, parameter, position) is LiteralExpressionSyntax { Token.Value: false, Parent: ArgumentSyntax argument }
        && (argument.NameColon?.Name.Identifier.ValueText ?? parameter) == parameter;

    private IEnumerable<MessageFact> OfCalls() =>
        from known in code.Models.Libraries.SelectMany(l => l.Messages)
        from call in CallsOf(known.Method)
        where
            code.Calls.Find(call, _work.FrameOf(call)).Receiver is not { } receiver
            || !PassingCalls.Mediators.Contains(receiver.Name)
        let name = known.Parameters.Select((p, i) => TextOf(call, p, i)).FirstOrDefault(text => text != "") ?? MessageTypeOf(call)
        select new MessageFact(
            known.IsSent,
            name is null ? []
                : known.IsSent ? [name]
                : [name, .. ExchangesOf(name)],
            call
        )
        {
            Key = name is not null
                ? null
                : known
                    .Parameters.Select((p, i) => TextOf(call, p, i) == "" ? null : ArgumentOf(call, p, i))
                    .OfType<ExpressionSyntax>()
                    .Select(given => _settings.PathOf(given, _work.FrameOf(call)))
                    .FirstOrDefault(),
        };

    private IEnumerable<MessageFact> OfConsumers() =>
        from contract in PassingCalls.Consumers
        from written in code.Declared.Extending(contract).SelectMany(type => type.Bases)
        where
            written.Type is GenericNameSyntax { TypeArgumentList.Arguments.Count: 1 } generic
            && generic.Identifier.ValueText == contract
        select new MessageFact(
            IsSent: false,
            TreeNames.NameOf(((GenericNameSyntax)written.Type).TypeArgumentList.Arguments[0]) is { } name ? [name] : [],
            written
        );

    private IEnumerable<string> ExchangesOf(string queue) =>
        CallsOf("QueueBind")
            .Where(call => TextOf(call, "queue", 0) == queue)
            .Select(call => TextOf(call, "exchange", 1))
            .OfType<string>();

    private string? MessageTypeOf(InvocationExpressionSyntax call) =>
        RegistrationReader.TypeArgumentsOf(call) is { Arguments: [var written, ..] } ? TreeNames.NameOf(written)
        : call.ArgumentList.Arguments is [var first, ..]
        && code.Expressions.TypeOf(first.Expression, _work.FrameOf(call)) is { IsConcrete: true } message
            ? message.Name
        : null;

    private IEnumerable<InvocationExpressionSyntax> CallsOf(string method) =>
        code.Declared.CallsNamed(method).Concat(code.Declared.CallsNamed(method + "Async"));

    private static ExpressionSyntax? ArgumentOf(InvocationExpressionSyntax call, string parameter, int position) =>
        (
            call.ArgumentList.Arguments.FirstOrDefault(a => a.NameColon?.Name.Identifier.ValueText == parameter)
            ?? call.ArgumentList.Arguments.ElementAtOrDefault(position)
        )?.Expression;

    private string? TextOf(InvocationExpressionSyntax call, string parameter, int position)
    {
        var given = ArgumentOf(call, parameter, position);
        return given is null ? null
            : given is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Empty" } ? ""
            : RouteText.TextOf(given, _work.FrameOf(call), code) is { } text && !text.Contains('{') ? text
            : null;
    }
}
