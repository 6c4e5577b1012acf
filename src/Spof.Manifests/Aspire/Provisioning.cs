using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Models Azure.Provisioning objects. Their property names match ARM's, except for a leading <c>Is</c>.</summary>
internal static class Provisioning
{
    /// <summary>Creates the provisioning object of a resource with Aspire's default values.</summary>
    public static void Prepare(AppResource resource)
    {
        resource.Members[nameof(resource.Infrastructure)] = new Instance(resource.Integration.Class).Fill(
            ("BicepIdentifier", resource.Name.Replace('-', '_'))
        );
        foreach (var steps in resource.Integration.Defaults.Select(setting => setting.Split('.', '=')))
        {
            steps[..^2].Aggregate(resource.Infrastructure, (around, step) => around.Part(step)).Members[steps[^2]] =
                BaseLibrary.Parse(steps[^1]);
        }

        foreach (
            var (name, list) in resource.Infrastructure.Members.Where(m => m.Value.Data is Instance part && IsList(part)).ToList()
        )
        {
            resource.Infrastructure.Members[name] = Value.ListOf(((Instance)list.Data!).Members.Values);
        }
    }

    /// <summary>Creates the argument that is passed to the <c>ConfigureInfrastructure</c> callback.</summary>
    public static Value InfrastructureOf(AppResource resource, AppModel model) =>
        Instance.Answering(call =>
            call.Name is "GetProvisionableResources" or "GetResources"
                ? Value.ListOf(
                    model
                        .Resources.Where(r => r.Parent == resource && r.Server == r)
                        .DefaultIfEmpty(resource)
                        .Select(r => new Value(r.Infrastructure))
                )
                : null
        );

    /// <summary>Converts interpreted objects to maps and lists, and enum members to their names.</summary>
    public static Value ToData(Value value, Interpreter program) =>
        program.Evaluation.Nested(() =>
            value.Data switch
            {
                StaticName member => value with { Data = member.Last },
                List<Value> items => value with { Data = items.ConvertAll(item => ToData(item, program)) },
                OneOf either => program.Evaluation.Choose(
                    either.Condition,
                    () => ToData(either.One, program),
                    () => ToData(either.Other, program)
                ),
                AppResource or AppModel or Function or Output => program.TextOf(value),
                Instance { IsBlank: true } => Value.Null,
                Instance { Members.Count: 0, Arguments: [var only] } => ToData(only, program),
                Instance list when IsList(list) => ToData(Value.ListOf(list.Members.Values), program),
                Instance map => Value.MapOf(
                    map.Members.Select(m =>
                        (
                            m.Key is ['I', 's', >= 'A' and <= 'Z', ..] ? m.Key[2..] : m.Key,
                            ToData(m.Value, program).DependingOn(value.Unknown)
                        )
                    )
                ),
                _ => value,
            }
        );

    private static bool IsList(Instance instance) => instance.Members.ContainsKey("0");
}
