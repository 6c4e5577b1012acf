namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2016: Reports a Kafka producer that does not wait for replicas. A message that only the partition leader has is lost with
/// that broker, even though the topic is replicated and the send succeeded.
/// </summary>
internal sealed class Spof2016() : OperationRule(Rule)
{
    private const string FixText = "Remove the setting. The default waits for all in-sync replicas.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF2016",
        DiagnosticSeverity.Info,
        "Producer does not wait for replicas",
        "'Acks.{0}' treats a message as sent when {1}. If that broker fails, the message is lost even though the topic has replicas. Use Acks.All.",
        "A Kafka producer that does not wait for the replicas can lose messages when a single broker fails."
    );

    public override IReadOnlyList<string> AssignedMemberNames => ["Acks"];

    public override IReadOnlyList<string> TriggerAssemblies => ["Confluent.Kafka"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value }
            || !context.IsType(target.Property.ContainingType, "Confluent.Kafka.ClientConfig")
        )
        {
            return null;
        }

        var field = (value.UnwrapConversionsAndAwaits() as IFieldReferenceOperation)?.Field;
        if (field is not { Name: "None" or "Leader", ContainingType.Name: "Acks" })
        {
            return null;
        }

        if (DevelopmentOnlyCode.IsDevelopmentOnly(operation) || IsForExpendableData(operation))
        {
            return null;
        }

        var sentCondition = field.Name == "None" ? "it is written to the network" : "one broker has it";
        return CreateFinding(value.Syntax.GetLocation(), FixText, field.Name, sentCondition);
    }

    /// <summary>Returns true if the name of an enclosing type, member or variable indicates data that is safe to lose.</summary>
    private static bool IsForExpendableData(IOperation operation) =>
        operation.Syntax.Ancestors().Any(node => GetDeclaredName(node) is { } name && ExpendableData.IsExpendableName(name));

    private static string? GetDeclaredName(SyntaxNode node) =>
        node switch
        {
            TypeDeclarationSyntax type => type.Identifier.ValueText,
            MethodDeclarationSyntax method => method.Identifier.ValueText,
            LocalFunctionStatementSyntax function => function.Identifier.ValueText,
            PropertyDeclarationSyntax property => property.Identifier.ValueText,
            VariableDeclaratorSyntax variable => variable.Identifier.ValueText,
            _ => null,
        };
}
