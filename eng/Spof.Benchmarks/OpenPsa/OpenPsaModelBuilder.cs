namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>Collects the definitions of Open-PSA inputs, and builds a model once all names are known.</summary>
internal sealed class OpenPsaModelBuilder
{
    private const int MaxNestingDepth = 100;
    private readonly OpenPsaNameResolver _eventNames = new();
    private readonly OpenPsaNameResolver _parameterNames = new();
    private readonly List<OpenPsaDefinition> _gates = [];
    private readonly List<OpenPsaDefinition> _basicEvents = [];
    private readonly List<OpenPsaDefinition> _houseEvents = [];
    private readonly List<OpenPsaDefinition> _parameterDefinitions = [];
    private string? _name;

    public void CollectDefinitions(OpenPsaElement root)
    {
        if (root.Name != "opsa-mef")
        {
            throw root.CreateException($"<{root.Name}> is no Open-PSA model: the root is called <opsa-mef>");
        }

        _name ??= root.GetAttribute("name");
        foreach (var element in root.Children)
        {
            switch (element.Name)
            {
                case "define-fault-tree":
                    _name ??= element.GetRequiredAttribute("name");
                    CollectContainer(element, path: "", isPrivate: false, depth: 0);
                    break;
                case "model-data":
                    foreach (var definition in element.Children)
                    {
                        CollectDefinition(definition, path: "", isPrivate: false);
                    }

                    break;
                default:
                    throw element.CreateNotSupportedException();
            }
        }
    }

    public FaultTreeModel BuildModel()
    {
        var formulas = new OpenPsaFormulaReader(_eventNames, GetKindsByName());
        var expressions = new OpenPsaExpressionReader(_parameterNames, _parameterDefinitions);
        var gates = _gates.Select(gate => new GateDefinition(
            gate.Name,
            formulas.Read(GetSingleChild(gate), gate),
            gate.Location
        ));
        var basicEvents = _basicEvents.Select(CreateBasicEvent);
        var houseEvents = _houseEvents.Select(CreateHouseEvent);
        return new FaultTreeModel(_name ?? "model", [.. gates], [.. basicEvents], [.. houseEvents]);

        BasicEventDefinition CreateBasicEvent(OpenPsaDefinition definition)
        {
            double? probability =
                definition.Element.Children.Count == 0 ? null : expressions.Evaluate(GetSingleChild(definition), definition);
            return new(definition.Name, probability, definition.Location);
        }

        static HouseEventDefinition CreateHouseEvent(OpenPsaDefinition definition)
        {
            var isTrue = definition.Element.Children.Count > 0 && ReadHouseEventState(definition);
            return new(definition.Name, isTrue, definition.Location);
        }
    }

    private void CollectContainer(OpenPsaElement container, string path, bool isPrivate, int depth)
    {
        if (depth > MaxNestingDepth)
        {
            throw container.CreateException($"components are nested more than {MaxNestingDepth} deep");
        }

        var inner = OpenPsaNameResolver.JoinPath(path, container.GetRequiredAttribute("name"));
        var isInnerPrivate = IsPrivate(container, isPrivate);
        foreach (var element in container.Children)
        {
            if (element.Name == "define-component")
            {
                CollectContainer(element, inner, isInnerPrivate, depth + 1);
            }
            else
            {
                CollectDefinition(element, inner, isInnerPrivate);
            }
        }
    }

    private void CollectDefinition(OpenPsaElement element, string path, bool isPrivate)
    {
        var kind = element.Name;
        var list = kind switch
        {
            "define-gate" => _gates,
            "define-basic-event" => _basicEvents,
            "define-house-event" => _houseEvents,
            "define-parameter" => _parameterDefinitions,
            _ => throw element.CreateNotSupportedException(),
        };
        var resolver = kind == "define-parameter" ? _parameterNames : _eventNames;
        var name = resolver.DeclareName(path, element.GetRequiredAttribute("name"), IsPrivate(element, isPrivate));
        list.Add(new OpenPsaDefinition(name, element, path));
    }

    private static bool IsPrivate(OpenPsaElement element, bool inherited) =>
        element.GetAttribute("role") switch
        {
            null => inherited,
            "private" => true,
            "public" => false,
            var other => throw element.CreateException($"'{other}' is no role; there are 'public' and 'private'"),
        };

    private Dictionary<string, string> GetKindsByName()
    {
        var kinds = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (list, kind) in new[] { (_gates, "gate"), (_basicEvents, "basic-event"), (_houseEvents, "house-event") })
        {
            foreach (var definition in list)
            {
                kinds.TryAdd(definition.Name, kind);
            }
        }

        return kinds;
    }

    private static OpenPsaElement GetSingleChild(OpenPsaDefinition definition) =>
        definition.Element.Children is [var only]
            ? only
            : throw definition.Element.CreateException($"'{definition.Name}' is not defined by exactly one element");

    private static bool ReadHouseEventState(OpenPsaDefinition house) =>
        GetSingleChild(house) is { Name: "constant" } constant
            ? constant.ReadBooleanValue()
            : throw GetSingleChild(house).CreateNotSupportedException();
}

/// <summary>The definition of a gate, event or parameter, before its contents are read.</summary>
/// <param name="Name">The unique name in the model.</param>
/// <param name="Element">The defining XML element.</param>
/// <param name="ContainerPath">The dot-separated names of the enclosing containers.</param>
internal sealed record OpenPsaDefinition(string Name, OpenPsaElement Element, string ContainerPath)
{
    public FaultTreeLocation Location => Element.Location;
}
