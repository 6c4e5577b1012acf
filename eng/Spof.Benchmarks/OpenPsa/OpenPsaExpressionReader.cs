namespace Spof.Analysis.FaultTrees.OpenPsa;

/// <summary>Reads probability expressions. Only constants, and parameters that resolve to constants, are supported.</summary>
internal sealed class OpenPsaExpressionReader(OpenPsaNameResolver nameResolver, IEnumerable<OpenPsaDefinition> parameters)
{
    private readonly Dictionary<string, OpenPsaDefinition> _parameters = IndexByUniqueName(parameters);

    public double Evaluate(OpenPsaElement element, OpenPsaDefinition owner)
    {
        // A parameter may refer to another parameter. More steps than there are parameters indicate a cycle.
        for (var steps = 0; element.Name == "parameter"; steps++)
        {
            var name = nameResolver.Resolve(owner.ContainerPath, element.GetRequiredAttribute("name"));
            if (!_parameters.TryGetValue(name, out var parameter))
            {
                throw element.CreateException($"'{owner.Name}' uses the parameter '{name}', which is not defined");
            }

            if (steps > _parameters.Count)
            {
                throw element.CreateException($"the parameter '{name}' is defined by itself");
            }

            owner = parameter;
            element = parameter.Element.Children is [var only]
                ? only
                : throw parameter.Element.CreateException($"'{name}' is not defined by exactly one element");
        }

        return element.Name switch
        {
            "float" or "int" => element.ReadNumericValue(),
            "bool" => element.ReadBooleanValue() ? 1 : 0,
            var other => throw element.CreateException(
                $"<{other}> is not supported: the value of '{owner.Name}' has to be a constant"
            ),
        };
    }

    private static Dictionary<string, OpenPsaDefinition> IndexByUniqueName(IEnumerable<OpenPsaDefinition> parameters)
    {
        var byName = new Dictionary<string, OpenPsaDefinition>(StringComparer.Ordinal);
        foreach (var parameter in parameters)
        {
            if (!byName.TryAdd(parameter.Name, parameter))
            {
                throw parameter.Element.CreateException(
                    $"the parameter '{parameter.Name}' is defined twice, first in line {byName[parameter.Name].Location.Line}"
                );
            }
        }

        return byName;
    }
}
