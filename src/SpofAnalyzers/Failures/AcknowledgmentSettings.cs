namespace SpofAnalyzers.Failures;

/// <summary>Reads the settings with which a library acknowledges messages on its own.</summary>
internal sealed class AcknowledgmentSettings(Library library, FactContext context, CancellationToken cancellationToken)
{
    private readonly AcknowledgmentModel _model = library.Acknowledgment!;

    /// <summary>Returns true if a delivery itself acknowledges its messages. The nearest setting in its file decides.</summary>
    public bool IsAutomatic(IOperation delivery)
    {
        var settings = FindArguments(delivery).Concat(FindMembers(delivery.Syntax.SyntaxTree)).ToList();
        var nearest = delivery
            .Syntax.AncestorsAndSelf()
            .Select(scope => settings.FindAll(setting => scope.Contains(setting.Syntax)))
            .FirstOrDefault(found => found.Count > 0);
        return nearest?.TrueForAll(setting => setting.IsOn) == true && !IsTurnedOff(_model.AutomaticUnless);
    }

    public bool AcknowledgesOnReturn() => _model.OnReturnUnless.Length > 0 && !IsTurnedOff(_model.OnReturnUnless);

    private IEnumerable<(SyntaxNode Syntax, bool IsOn)> FindArguments(IOperation delivery)
    {
        var file = SyntaxNameIndex.Get(delivery.Syntax.SyntaxTree, cancellationToken);
        var subscriptions =
            from message in library.Messages
            where !message.IsSent
            from call in file.GetCalls(message.Method).Concat(file.GetCalls(message.Method + "Async"))
            select SourceOperations.Get(context).GetOperation(call, cancellationToken);
        return from call in subscriptions.Append(delivery).OfType<IInvocationOperation>()
            from argument in call.Arguments
            where _model.AutomaticWith.Contains(argument.Parameter?.Name)
            select (call.Syntax, argument.Value.ConstantValue.Value is true);
    }

    /// <summary>Returns the assignments to the properties, and those of the enum members.</summary>
    private IEnumerable<(SyntaxNode Syntax, bool IsOn)> FindMembers(SyntaxTree file) =>
        from name in _model.AutomaticWith
        from mention in IdentifierSearch.FindIdentifiers(name, file, cancellationToken)
        let member = CodeAccessLog.MarkAsRead(SyntaxNameIndex.GetMemberAccessOrSelf(mention))
        where member.Parent is AssignmentExpressionSyntax
        select ((SyntaxNode)member, true);

    /// <summary>Returns true if the program uses one of the properties in any other way than setting it to true.</summary>
    private bool IsTurnedOff(string[] properties) =>
        properties
            .SelectMany(name => CallSearch.FindMentions(name, context, cancellationToken))
            .Select(mention => CodeAccessLog.MarkAsRead(mention).FirstAncestorOrSelf<AssignmentExpressionSyntax>())
            .Any(assignment => assignment?.Right.IsKind(SyntaxKind.TrueLiteralExpression) != true);
}
