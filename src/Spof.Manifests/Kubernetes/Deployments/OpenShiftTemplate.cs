using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Replaces the parameters in the objects of an OpenShift template, as <c>oc process</c> does.</summary>
internal sealed partial class OpenShiftTemplate
{
    private readonly Value _template;
    private readonly EvaluationBudget _budget;
    private readonly Dictionary<string, Value> _parameters = [];

    /// <param name="template">The template object.</param>
    /// <param name="arguments">The values that replace the defaults. A value without text is unknown.</param>
    /// <param name="budget">The budget that is charged for the text.</param>
    public OpenShiftTemplate(Value template, ValueMap arguments, EvaluationBudget budget)
    {
        (_template, _budget) = (template, budget);
        var namingParameters = template["objects"]
            .Items.SelectMany(item => ReferenceRegex().Matches(item.Name))
            .Select(GetName)
            .ToHashSet();
        foreach (var parameter in template["parameters"].Items)
        {
            var name = parameter["name"].Text ?? "";
            var isSupplied = parameter["required"].Text == "true" || !parameter["generate"].IsNull;
            var defaultValue =
                parameter["value"].Text is { Length: > 0 } || !isSupplied ? parameter["value"].DefaultIfNull("") : Value.Null;
            var value = arguments.GetValueOrDefault(name, defaultValue);

            // Objects refer to each other by name. Any text keeps those references intact.
            _parameters[name] =
                value.IsNull && namingParameters.Contains(name) ? name.ToLowerInvariant().Replace('_', '-') : value;
        }
    }

    public static bool IsTemplate(YamlNode document) =>
        document["kind"]?.Text == "Template" && document["apiVersion"]?.Text is "template.openshift.io/v1" or "v1";

    /// <summary>Returns the objects. A scalar that consists of a parameter without a value is unknown.</summary>
    /// <exception cref="EvaluationException">The budget is used up.</exception>
    public Value Process() => _template["objects"].Copy(Replace);

    private static string GetName(Match reference) => reference.Groups["name"].Value;

    [GeneratedRegex(@"\$\{(?<name>\w+)\}|\$\{\{(?<name>\w+)\}\}")]
    private static partial Regex ReferenceRegex();

    private Value Replace(Value scalar)
    {
        if (scalar.Data is not string text)
        {
            return scalar;
        }

        var first = ReferenceRegex().Match(text);
        if (first.Length < text.Length || !_parameters.TryGetValue(GetName(first), out var value))
        {
            return scalar with { Data = ReferenceRegex().Replace(text, GetText) };
        }

        if (value.Text is null)
        {
            var token = $"${{{GetName(first)}}}";
            return (scalar with { Data = token }).WithUnknownReason(
                new(ReplacementTokens.DescribeUnknown(token) ?? "it is a parameter")
            );
        }

        // Double braces insert a number or a Boolean instead of a string.
        var data = text.EndsWith("}}", StringComparison.Ordinal)
            ? YamlValueConverter.ResolvePlainScalar(value.Text, isHelm: false)
            : GetText(first);
        return scalar with { Data = data, At = scalar.At is { } at ? at with { ValuePosition = value.At } : value.At };
    }

    private string GetText(Match reference)
    {
        var text = _parameters.GetValueOrDefault(GetName(reference))?.Text ?? $"${{{GetName(reference)}}}";
        _budget.Spend(text.Length);
        return text;
    }
}
