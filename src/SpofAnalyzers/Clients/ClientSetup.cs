using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Reads the settings of one client from its configuration delegates and builder chain.</summary>
internal sealed class ClientSetup(FactContext context, CancellationToken cancellationToken)
{
    private const string GrpcOptions = "Grpc.Net.ClientFactory.GrpcClientFactoryOptions";

    private readonly SourceBodies _sources = SourceBodies.BodiesInCompilation(context);

    /// <summary>Reads the delegates of a registration and every call that is made on the builder it returns.</summary>
    public void Read(ClientDraft draft, IInvocationOperation registration)
    {
        ReadDelegates(draft, registration);
        foreach (var member in BuilderChain.Members(registration, context, cancellationToken))
        {
            if (!draft.IsDevelopmentOnly && DevelopmentOnly.Covers(member.Call))
            {
                continue;
            }

            var effect = ChainResilience.Read(member, context, cancellationToken);
            HandlerStep.Take(member, effect, draft.Handlers, context);
            if (effect.RemovesAll)
            {
                draft.RemovesDefaults = true;
                draft.Routes = null;
                draft.Resilience = ResilienceFact.Nothing;
            }
            else if (effect.Adds is { } adds)
            {
                draft.Resilience = draft.Resilience.And(adds);
                draft.Routes = HedgingRoutes.Read(member.Call, context, cancellationToken) ?? draft.Routes;
            }

            switch (member.Call.TargetMethod.Name)
            {
                case "ConfigureHttpClient":
                    ReadDelegates(draft, member.Call);
                    break;
                case "ConfigureChannel" when member.Call.Arguments.Argument("configureChannel") is { } configure:
                    draft.Resilience = draft.Resilience.And(GrpcRetries.Read(configure, context, cancellationToken));
                    break;
                case "AddTypedClient":
                    AddTypes(draft, member.Call);
                    break;
                case "AddAsKeyed":
                    draft.IsUseShown = false;
                    break;
            }
        }
    }

    public void AddTypes(ClientDraft draft, IInvocationOperation registration)
    {
        foreach (
            var type in registration
                .TargetMethod.TypeArguments.Select(context.Arguments.ArgumentOfTypeParameter)
                .OfType<INamedTypeSymbol>()
        )
        {
            draft.Types.Add(type.OriginalDefinition);
        }
    }

    private void ReadDelegates(ClientDraft draft, IInvocationOperation invocation)
    {
        foreach (var argument in invocation.Arguments)
        {
            if (argument.Parameter?.Type.TypeKind != TypeKind.Delegate || argument.ArgumentKind == ArgumentKind.DefaultValue)
            {
                continue;
            }

            if (_sources.OfDelegate(argument.Value, cancellationToken) is { } body)
            {
                ReadBody(draft, body);
            }
            else
            {
                draft.Addresses.Add(
                    AddressFact.Unknown("the client is configured by a delegate that is passed in", argument.Syntax.GetLocation())
                );
            }
        }
    }

    private void ReadBody(ClientDraft draft, IOperation body)
    {
        var bodies = Callees
            .Get(context)
            .Search(
                [body],
                code =>
                    code.InThisFunction()
                        .OfType<IInvocationOperation>()
                        .Where(call => call.Arguments.Any(a => context.Is(a.Value.Core().Type, HttpMethods.HttpClient))),
                cancellationToken
            );
        foreach (var assignment in bodies.GetNodes().SelectMany(b => b.DescendantsAndSelf()).OfType<ISimpleAssignmentOperation>())
        {
            Read(draft, assignment);
        }

        if (bodies.IsCutShort)
        {
            draft.Addresses.Add(
                AddressFact.Unknown("the client is configured by too many methods to trace", body.Syntax.GetLocation())
            );
        }
    }

    /// <summary>Records an assignment to the address or timeout of a client. Other assignments are ignored.</summary>
    public void Read(ClientDraft draft, ISimpleAssignmentOperation assignment)
    {
        if (
            assignment.Target is not IPropertyReferenceOperation { Property: { } property }
            || (!draft.IsDevelopmentOnly && DevelopmentOnly.Covers(assignment))
        )
        {
            return;
        }

        var isClient = context.Is(property.ContainingType, HttpMethods.HttpClient);
        if (
            (isClient && property.Name == "BaseAddress")
            || (property.Name == "Address" && context.Is(property.ContainingType, GrpcOptions))
        )
        {
            draft.Addresses.Add(ValueFlow.ResolveAddress(assignment.Value, context, cancellationToken));
        }
        else if (isClient && property.Name == "Timeout")
        {
            draft.TimeoutSeconds = assignment.Value.Seconds();
            draft.TimeoutsSet.Add(assignment.Syntax);
        }
    }
}
