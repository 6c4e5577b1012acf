namespace SpofAnalyzers.Entries;

/// <summary>What runs while the container makes a service: factories and constructors, its own and those of all that it is handed.</summary>
internal sealed class ServiceMaking(ProgramCode code)
{
    public IEnumerable<Link> Read(Work work)
    {
        var service = work.Made!;
        if (PassingCalls.Openers.Contains(service.Name))
        {
            yield break;
        }

        var provided = service is { Declared: null, Arguments: [{ Declared: not null } element] }
            ? code.Services.ProvideAll(element)
            : code.Services.Provide(service, work.Asker);
        foreach (var one in provided.All)
        {
            var (need, reason) =
                one.IsSingleton ? (Need.Start, "it is used only when a singleton is created")
                : provided.IsOpen ? (Need.Unknown, "the implementing class could not be determined")
                : (Need.Hard, default(string));
            if (one.Factory is { } factory)
            {
                yield return new Link(new Work(factory), null, need, reason, factory.Code) { When = one.When };
            }
            else if (one.Type is { Declared: { } declared } type)
            {
                foreach (var body in Bodies(type))
                {
                    yield return new Link(new Work(body), null, need, reason, body.Code) { When = one.When };
                }

                var decorator = code.Services.IsDecorator(declared) ? code.Types.Open(declared) : null;
                foreach (var handed in ParametersOf(type, code))
                {
                    yield return new Link(new Work(null, handed, decorator), null, need, reason, declared.Parts[0])
                    {
                        When = one.When,
                    };
                }
            }
        }
    }

    /// <summary>The constructors that run when an object of the class is made, those of its base classes too.</summary>
    public IEnumerable<Frame> Bodies(CodeType type)
    {
        foreach (var owner in code.Hierarchy.Supertypes(type))
        {
            if (owner.Declared is { IsInterface: false, Constructor: { } constructor })
            {
                yield return Frame.OfMember(constructor, owner, type);
            }
        }
    }

    /// <summary>The services that a class is handed when it is made.</summary>
    public static IEnumerable<CodeType> ParametersOf(CodeType type, ProgramCode code)
    {
        foreach (
            var parameter in (type.Declared!.PrimaryParameters ?? type.Declared.Constructor?.ParameterList)?.Parameters ?? default
        )
        {
            if (code.Types.Read(parameter.Type, type.ByParameter) is { } handed)
            {
                yield return handed.WithKey(ExpressionTypes.KeyOf(parameter.AttributeLists));
            }
        }
    }
}
