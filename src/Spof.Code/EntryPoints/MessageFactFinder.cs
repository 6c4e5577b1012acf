using Microsoft.CodeAnalysis.CSharp.Syntax;
using Spof.Libraries;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using EntryPointKind = Spof.Libraries.EntryPointKind;
using Setting = SpofAnalyzers.Interpreter.Setting;

namespace Spof.Code.EntryPoints;

/// <summary>Represents code that sends or receives messages through a broker.</summary>
/// <param name="IsSent">True if the code sends messages; false if it receives them.</param>
/// <param name="Names">The queue, topic or message type, and any exchanges bound to the queue. Empty if unknown.</param>
/// <param name="Location">The call, or the base type of a consumer.</param>
internal sealed record MessageFact(bool IsSent, IReadOnlyList<string> Names, SyntaxNode Location)
{
    /// <summary>The configuration key that holds the queue or topic name, or null.</summary>
    public string? NameSettingKey { get; init; }
}

/// <summary>Finds the queues, topics and message types that a program uses, from the calls in its call graph.</summary>
internal static class MessageFactFinder
{
    private const string QueueDeclareMethodName = "QueueDeclare";
    private const string QueueBindMethodName = "QueueBind";

    /// <summary>Returns the names of the messaging methods that the <see cref="CallLog"/> must record.</summary>
    public static IEnumerable<string> GetMethodNames(LibraryModels models) =>
        models
            .Libraries.SelectMany(library => library.Messages, (_, call) => call.Method)
            .Concat([QueueDeclareMethodName, QueueBindMethodName])
            .SelectMany(GetSyncAndAsyncNames)
            .Concat(models.Libraries.SelectMany(library => library.QueueDeclaringMethods));

    public static IEnumerable<MessageFact> Find(CallGraph graph) =>
        HasBroker(graph) ? FindCalls(graph).Concat(FindConsumers(graph)) : [];

    /// <summary>Returns true if a name or a string in the program requests replicated queues.</summary>
    public static bool HasQuorumQueueRequest(CallGraph graph)
    {
        var cancellationToken = graph.Program.CancellationToken;
        string[] words = [.. graph.Dependencies.Models.Libraries.SelectMany(library => library.ReplicationNames)];
        return HasBroker(graph)
            && graph
                .Program.Trees.Where(tree => words.Any(FileWordFilter.Get(tree, cancellationToken).MayMention))
                .Any(tree => tree.GetRoot(cancellationToken).DescendantTokens().Any(token => words.Contains(token.ValueText)));
    }

    /// <summary>Returns true if the program declares an exclusive or auto-delete RabbitMQ queue, which is the default.</summary>
    public static bool HasTemporaryQueue(CallGraph graph) =>
        graph
            .Log.Find(GetSyncAndAsyncNames(QueueDeclareMethodName))
            .Any(call => call.FindArgument("exclusive", 2) != Value.False || call.FindArgument("autoDelete", 3) != Value.False);

    /// <summary>Returns true if a library of the program declares its queues automatically.</summary>
    public static bool DeclaresQueuesByLibrary(CallGraph graph) =>
        graph.Dependencies.ExtractedDependencies.Any(dependency =>
            graph.Log.Find(dependency.Library?.QueueDeclaringMethods ?? []).Count > 0
        );

    private static bool HasBroker(CallGraph graph) =>
        graph.Dependencies.ExtractedDependencies.Any(dependency => dependency.IsBroker);

    private static string[] GetSyncAndAsyncNames(string method) => [method, method + "Async"];

    private static IEnumerable<MessageFact> FindCalls(CallGraph graph)
    {
        var models = graph.Dependencies.Models;
        var facts =
            from model in models.Libraries.SelectMany(library => library.Messages)
            from call in graph.Log.Find(GetSyncAndAsyncNames(model.Method))
            where !models.Mediators.Any(mediator => call.ReceiverType is { } type && mediator.Dispatchers.Any(type.HasName))
            select CreateFact(call, model, graph);
        return facts
            .GroupBy(fact => (fact.Location, fact.NameSettingKey, string.Join("\n", fact.Names)))
            .Select(group => group.First());
    }

    private static MessageFact CreateFact(EvaluatedCall call, MessageCall model, CallGraph graph)
    {
        var destination = model
            .Parameters.Select(
                (parameter, position) =>
                    TextIntrinsics.FoldDefaultsIntoSettings(call.FindArgument(parameter, position) ?? Value.Unknown)
            )
            .FirstOrDefault(value => value.AsString != "");
        var messageType = call.TypeArguments.FirstOrDefault()
            ?? (call[0] as Instance)?.Type
            ?? call.Arguments.FirstOrDefault()?.Type;
        var isNamedAfterMessageType = messageType is { IsSource: true } or { IsMissing: true } && destination is not Setting;
        var name = destination?.AsString ?? (isNamedAfterMessageType ? messageType!.Name : null);
        if (name is null)
        {
            return new(model.IsSent, [], call.Syntax) { NameSettingKey = (destination as Setting)?.Key };
        }

        return new(model.IsSent, model.IsSent ? [name] : [name, .. GetExchanges(name, graph)], call.Syntax);
    }

    private static IEnumerable<string> GetExchanges(string queue, CallGraph graph) =>
        graph
            .Log.Find(GetSyncAndAsyncNames(QueueBindMethodName))
            .Where(call => call.FindArgument("queue", 0)?.AsString == queue)
            .Select(call => call.FindArgument("exchange", 1)?.AsString)
            .OfType<string>()
            .Distinct();

    private static IEnumerable<MessageFact> FindConsumers(CallGraph graph)
    {
        var baseTypeNames = graph
            .Dependencies.Models.EntryPoints.Where(model => model is { Kind: EntryPointKind.Consumer, BaseType: not null })
            .Select(model => MemberGroup.RemoveQualifier(model.BaseType!))
            .Distinct();
        return from name in baseTypeNames
            from type in graph.Types.GetSubclassesOfLibraryType(name)
            from contract in type.Supertypes
            where contract.Name == name && contract.Arguments.Length == 1
            select CreateConsumerFact(type, contract.Arguments[0]);
    }

    private static MessageFact CreateConsumerFact(ClosedType consumer, ClosedType message)
    {
        var declaration = (TypeDeclarationSyntax)consumer.Symbol.GetSyntax();
        var syntax = declaration.BaseList?.Types.First() ?? (SyntaxNode)declaration;
        return new MessageFact(IsSent: false, [message.Name], syntax);
    }
}
