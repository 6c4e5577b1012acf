using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Models Azure.Provisioning objects. Their property names match ARM's, except for a leading <c>Is</c>.</summary>
internal static class AzureProvisioning
{
    /// <summary>Creates the provisioning object of a resource with Aspire's default values.</summary>
    public static void InitializeInfrastructure(AppResource resource, AppModel model)
    {
        resource.Members[nameof(resource.Infrastructure)] = new InterpretedObject(
            resource.Integration.ProvisioningClass
        ).InitializeMembers(("BicepIdentifier", resource.Name.Replace('-', '_')));
        SetDefaults(resource, resource.Integration.ProvisioningDefaults);
        if (resource.Parent is not null)
        {
            SetDefaults(resource, resource.Integration.ChildDefaults, FindUnknownChildDefault(resource, model));
        }

        var listMembers = resource
            .Infrastructure.Members.Where(m => m.Value.Data is InterpretedObject member && IsList(member))
            .ToList();
        foreach (var (name, list) in listMembers)
        {
            resource.Infrastructure.Members[name] = Value.CreateList(((InterpretedObject)list.Data!).Members.Values);
        }
    }

    /// <summary>Creates the argument that is passed to the <c>ConfigureInfrastructure</c> callback.</summary>
    public static Value CreateInfrastructureArgument(AppResource resource, AppModel model) =>
        InterpretedObject.FromCallHandler(call =>
            call.Name is "GetProvisionableResources" or "GetResources"
                ? Value.CreateList(
                    model
                        .Resources.Where(r => r.Parent == resource && r.Server == r)
                        .DefaultIfEmpty(resource)
                        .Select(r => new Value(r.Infrastructure))
                )
                : null
        );

    /// <summary>Converts interpreted objects to maps and lists, and enum members to their names.</summary>
    public static Value ToData(Value value, CSharpInterpreter interpreter) =>
        interpreter.Evaluation.EvaluateWithDepthLimit(() =>
            value.Data switch
            {
                StaticSymbolName member => value with { Data = member.SimpleName },
                List<Value> items => value with { Data = items.ConvertAll(item => ToData(item, interpreter)) },
                ConditionalObject conditional => interpreter.Evaluation.EvaluateConditional(
                    conditional.Condition,
                    () => ToData(conditional.WhenTrue, interpreter),
                    () => ToData(conditional.WhenFalse, interpreter)
                ),
                AppResource or AppModel or InterpretedFunction or ByRefArgument => interpreter.ConvertToText(value),
                InterpretedObject { IsEmptyPlaceholder: true } => Value.Null,
                InterpretedObject { Members.Count: 0, ConstructorArguments: [var only] } => ToData(only, interpreter),
                InterpretedObject list when IsList(list) => ToData(Value.CreateList(list.Members.Values), interpreter),
                InterpretedObject map => Value.CreateMap(
                    map.Members.Select(m =>
                        (
                            m.Key is ['I', 's', >= 'A' and <= 'Z', ..] ? m.Key[2..] : m.Key,
                            ToData(m.Value, interpreter).WithUnknownReason(value.Unknown)
                        )
                    )
                ),
                _ => value,
            }
        );

    private static void SetDefaults(AppResource resource, string[] settings, Value? replacement = null)
    {
        foreach (var setting in settings)
        {
            // "Sku.Name=Basic" splits into the path of the owning object, the property name and the value.
            var segments = setting.Split('.', '=');
            var owner = segments[..^2].Aggregate(resource.Infrastructure, (parent, name) => parent.GetOrCreateMemberObject(name));
            owner.Members[segments[^2]] = replacement ?? BaseClassLibraryEmulator.ParseScalar(segments[^1]);
        }
    }

    /// <summary>Returns an unknown value if the SDK is older than the defaults. The packages of the AppHost may be newer.</summary>
    private static Value? FindUnknownChildDefault(AppResource resource, AppModel model) =>
        resource.Integration.ChildDefaultsSince is { } since && model.Host.SdkVersion is { } sdk && sdk < since
            ? model.Interpreter.CreateUnknown($"that is the default since Aspire {since}, and the AppHost uses the SDK {sdk}")
            : null;

    /// <summary>Returns true if an object stands for a list, which stores its items as members named "0", "1" and so on.</summary>
    private static bool IsList(InterpretedObject instance) => instance.Members.ContainsKey("0");
}
