namespace SpofAnalyzers.Connections;

/// <summary>A region of a cloud that the code names by a constant.</summary>
/// <param name="Name">As written: <c>EUWest1</c> of a field, <c>eu-west-1</c> of a text.</param>
/// <param name="Location">The constant.</param>
internal sealed record CloudRegion(string Name, Location Location)
{
    private const string AmazonRegion = "Amazon.RegionEndpoint";

    /// <summary>Follows a value to the region that it is; null when configuration, the environment or a caller decides.</summary>
    public static CloudRegion? Read(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        var origin = new FlowSearch<IOperation>([value.Core()], GetSource).GetEnds().FirstOrDefault();
        if (
            origin is IFieldReferenceOperation { Field: { IsStatic: true } field }
            && context.Is(field.ContainingType, AmazonRegion)
        )
        {
            return new(field.Name, origin.Syntax.GetLocation());
        }

        return
            origin?.Type?.SpecialType == SpecialType.System_String
            && ValueFlow.ResolveAddress(origin, context, cancellationToken)
                is { Source: AddressSource.Literal, IsPartial: false, Text: { Length: > 0 } text } fact
            ? new(text, fact.Location)
            : null;

        IEnumerable<IOperation> GetSource(IOperation region) =>
            region switch
            {
                { Type.SpecialType: SpecialType.System_String } => [],
                IFieldReferenceOperation known when context.Is(known.Field.ContainingType, AmazonRegion) => [],
                IInvocationOperation { TargetMethod: { Name: "GetBySystemName" } method, Arguments: [var name] }
                    when context.Is(method.ContainingType, AmazonRegion) => [name.Value.Core()],
                _ => ValueFlow.GetOnlySource(region, context, cancellationToken) is { } source ? [source] : [],
            };
    }
}
