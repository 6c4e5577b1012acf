namespace SpofAnalyzers.Connections;

/// <summary>Represents a cloud region that the code specifies with a constant.</summary>
/// <param name="Name">The name as written: <c>EUWest1</c> for a field, <c>eu-west-1</c> for a string.</param>
/// <param name="Location">The location of the constant.</param>
internal sealed record CloudRegion(string Name, Location Location)
{
    private const string AmazonRegionTypeName = "Amazon.RegionEndpoint";

    /// <summary>
    /// Traces a value to a constant region. Returns null if the region comes from configuration, the environment or a caller.
    /// </summary>
    public static CloudRegion? Resolve(IOperation value, FactContext context, CancellationToken cancellationToken)
    {
        var origin = new FlowSearch<IOperation>([value.UnwrapConversionsAndAwaits()], GetSource).GetLeaves().FirstOrDefault();
        if (
            origin is IFieldReferenceOperation { Field: { IsStatic: true } field }
            && context.IsType(field.ContainingType, AmazonRegionTypeName)
        )
        {
            return new(field.Name, origin.Syntax.GetLocation());
        }

        if (origin?.Type?.SpecialType != SpecialType.System_String)
        {
            return null;
        }

        var address = ValueFlow.ResolveAddress(origin, context, cancellationToken);
        if (address is not { Source: AddressSource.Literal, IsPartial: false, Text: { Length: > 0 } text })
        {
            return null;
        }

        return new(text, address.Location);

        IEnumerable<IOperation> GetSource(IOperation region) =>
            region switch
            {
                { Type.SpecialType: SpecialType.System_String } => [],
                IFieldReferenceOperation reference when context.IsType(reference.Field.ContainingType, AmazonRegionTypeName) =>
                [],
                IInvocationOperation { TargetMethod: { Name: "GetBySystemName" } method, Arguments: [var name] }
                    when context.IsType(method.ContainingType, AmazonRegionTypeName) => [name.Value.UnwrapConversionsAndAwaits()],
                _ => ValueFlow.GetOnlySource(region, context, cancellationToken) is { } source ? [source] : [],
            };
    }
}
