using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Reads the settings of one client from its configuration delegates and builder chain.</summary>
internal sealed class ClientSetupReader(FactContext context, CancellationToken cancellationToken)
{
    private const string GrpcOptionsTypeName = "Grpc.Net.ClientFactory.GrpcClientFactoryOptions";

    private readonly SourceOperations _sourceOperations = SourceOperations.Get(context);

    /// <summary>Reads the delegates of a registration and every call that is made on the builder it returns.</summary>
    public void Read(ClientFactBuilder builder, IInvocationOperation registration)
    {
        ReadDelegates(builder, registration);
        foreach (var builderCall in BuilderChain.FindCalls(registration, context, cancellationToken))
        {
            if (!builder.IsDevelopmentOnly && DevelopmentOnlyCode.IsDevelopmentOnly(builderCall.Call))
            {
                continue;
            }

            var effect = ChainResilience.Read(builderCall, context, cancellationToken);
            HandlerStep.ApplyBuilderCall(builderCall, effect, builder.Handlers, context);
            if (effect.RemovesAllHandlers)
            {
                builder.IsDefaultResilienceRemoved = true;
                builder.HedgingRoutes = null;
                builder.Resilience = ResilienceFact.None;
            }
            else if (effect.AddedResilience is { } addedResilience)
            {
                builder.Resilience = builder.Resilience.CombineNested(addedResilience);
                builder.HedgingRoutes = HedgingRoutes.Read(builderCall.Call, context, cancellationToken) ?? builder.HedgingRoutes;
            }

            switch (builderCall.Call.TargetMethod.Name)
            {
                case "ConfigureHttpClient":
                    ReadDelegates(builder, builderCall.Call);
                    break;
                case "ConfigureChannel" when builderCall.Call.Arguments.FindArgument("configureChannel") is { } configure:
                    builder.Resilience = builder.Resilience.CombineNested(
                        GrpcRetries.Read(configure, context, cancellationToken)
                    );
                    break;
                case "AddTypedClient":
                    AddTypedClientTypes(builder, builderCall.Call);
                    break;
                case "AddAsKeyed":
                    builder.CanTrackUsage = false;
                    break;
            }
        }
    }

    public void AddTypedClientTypes(ClientFactBuilder builder, IInvocationOperation registration)
    {
        var typeArguments = registration.TargetMethod.TypeArguments.Select(context.Arguments.SubstituteTypeParameter);
        foreach (var type in typeArguments.OfType<INamedTypeSymbol>())
        {
            builder.Types.Add(type.OriginalDefinition);
        }
    }

    private void ReadDelegates(ClientFactBuilder builder, IInvocationOperation invocation)
    {
        foreach (var argument in invocation.Arguments)
        {
            if (argument.Parameter?.Type.TypeKind != TypeKind.Delegate || argument.ArgumentKind == ArgumentKind.DefaultValue)
            {
                continue;
            }

            if (_sourceOperations.GetDelegateBody(argument.Value, cancellationToken) is { } body)
            {
                ReadBody(builder, body);
            }
            else
            {
                builder.Addresses.Add(
                    AddressFact.CreateUnknown(
                        "the client is configured by a delegate that is passed in",
                        argument.Syntax.GetLocation()
                    )
                );
            }
        }
    }

    /// <summary>
    /// Reads the settings in a configuration delegate and in the methods to which it passes an <c>HttpClient</c>.
    /// </summary>
    private void ReadBody(ClientFactBuilder builder, IOperation body)
    {
        var bodies = Callees.Get(context).Search([body], FindCallsPassingHttpClient, cancellationToken);
        var assignments = bodies.GetNodes().SelectMany(b => b.DescendantsAndSelf()).OfType<ISimpleAssignmentOperation>();
        foreach (var assignment in assignments)
        {
            Read(builder, assignment);
        }

        if (bodies.IsCutShort)
        {
            builder.Addresses.Add(
                AddressFact.CreateUnknown("the client is configured by too many methods to trace", body.Syntax.GetLocation())
            );
        }
    }

    private IEnumerable<IInvocationOperation> FindCallsPassingHttpClient(IOperation body) =>
        body.GetOperationsInSameFunction().OfType<IInvocationOperation>().Where(call => call.Arguments.Any(IsHttpClient));

    private bool IsHttpClient(IArgumentOperation argument) =>
        context.IsType(argument.Value.UnwrapConversionsAndAwaits().Type, HttpClientMethods.HttpClientTypeName);

    /// <summary>Records an assignment to the address or timeout of a client. Other assignments are ignored.</summary>
    public void Read(ClientFactBuilder builder, ISimpleAssignmentOperation assignment)
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Property: { } property }
            || (!builder.IsDevelopmentOnly && DevelopmentOnlyCode.IsDevelopmentOnly(assignment))
        )
        {
            return;
        }

        var isClient = context.IsType(property.ContainingType, HttpClientMethods.HttpClientTypeName);
        if (
            (isClient && property.Name == "BaseAddress")
            || (property.Name == "Address" && context.IsType(property.ContainingType, GrpcOptionsTypeName))
        )
        {
            builder.Addresses.Add(ValueFlow.ResolveAddress(assignment.Value, context, cancellationToken));
        }
        else if (isClient && property.Name == "Timeout")
        {
            builder.TimeoutSeconds = assignment.Value.GetConstantSeconds();
            builder.TimeoutAssignments.Add(assignment.Syntax);
        }
    }
}
