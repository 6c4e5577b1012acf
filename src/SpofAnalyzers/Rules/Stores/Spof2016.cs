namespace SpofAnalyzers.Rules;

/// <summary>SPOF2016: a message that only the leader of the partition has is lost with it, although the topic is replicated and the producer was told that all is well.</summary>
internal sealed class Spof2016() : OperationRule(Rule)
{
    private const string Fix = "Remove the setting. The default waits for all in-sync replicas.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2016",
        DiagnosticSeverity.Info,
        "Producer does not wait for replicas",
        "'Acks.{0}' treats a message as sent when {1}. If that broker fails, the message is lost even though the topic has replicas. Use Acks.All.",
        "A Kafka producer that does not wait for the replicas can lose messages when a single broker fails."
    );

    public override IReadOnlyList<string> Assignments => ["Acks"];

    public override IReadOnlyList<string> Assemblies => ["Confluent.Kafka"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation is ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value }
        && context.Is(target.Property.ContainingType, "Confluent.Kafka.ClientConfig")
        && value.Core() is IFieldReferenceOperation { Field: { Name: "None" or "Leader", ContainingType.Name: "Acks" } field }
        && !DevelopmentOnly.Covers(operation)
        && !IsExpendable(operation)
            ? Finding(
                value.Syntax.GetLocation(),
                Fix,
                field.Name,
                field.Name == "None" ? "it is written to the network" : "one broker has it"
            )
            : null;

    /// <summary>True where the type, the member or the variable around it is named for what may get lost.</summary>
    private static bool IsExpendable(IOperation operation) =>
        operation
            .Syntax.Ancestors()
            .Any(n =>
                n switch
                {
                    TypeDeclarationSyntax type => ExpendableData.IsNamedBy(type.Identifier.ValueText),
                    MethodDeclarationSyntax method => ExpendableData.IsNamedBy(method.Identifier.ValueText),
                    LocalFunctionStatementSyntax function => ExpendableData.IsNamedBy(function.Identifier.ValueText),
                    PropertyDeclarationSyntax property => ExpendableData.IsNamedBy(property.Identifier.ValueText),
                    VariableDeclaratorSyntax variable => ExpendableData.IsNamedBy(variable.Identifier.ValueText),
                    _ => false,
                }
            );
}
