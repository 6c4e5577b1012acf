using System.Text.RegularExpressions;
using Spof.Manifests.Expressions;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Provides the values that a deployment receives from outside its templates: from commands, variables and tokens.</summary>
internal sealed partial class DeploymentInputs(CloudDeployment deployment)
{
    private const string TokenPattern =
        @"\#\{ *(?<name>[\w.-]+) *\}\#?|(?<![\w])__(?<name>[A-Za-z][\w.-]*?)__(?![\w])|\$\((?<name>[\w.-]+)\)|\$\{\{ *(?<name>[\w.-]+) *\}\}";

    private SymbolicValueTable Symbols => deployment.Evaluation.Symbols;

    /// <summary>Gets the parameter values of the command line as strings. Later values override earlier ones.</summary>
    public IEnumerable<(string Name, Value Text)> Assignments =>
        field ??= [.. deployment.Parameters.Assignments.Select(ParseAssignment)];

    /// <summary>Returns whether a parameter or variable holds the name of the environment.</summary>
    public static bool IsEnvironmentName(string name) => GetEnvironmentNameRegex().IsMatch(name);

    /// <summary>Quotes the tokens that stand for a whole number or Boolean, so that a parameter file can be parsed.</summary>
    public static ManifestFile QuoteTokens(ManifestFile file)
    {
        var text = GetUnquotedTokenRegex().Replace(file.Text, "\"$0\"");
        return text == file.Text ? file : new(file.Path, text, () => text);
    }

    public Value? FindAssignment(string name) => Assignments.LastOrDefault(assigned => assigned.Name == name).Text;

    /// <summary>Returns the value of a variable in the pipeline step that deploys the template, or null.</summary>
    public Value? FindVariable(string name) =>
        deployment.Parameters.Steps.LastOrDefault(step => step.Variables.ContainsKey(name)) is { } setter
            ? ToValue(name, new(setter.Variables[name], setter.At))
            : null;

    /// <summary>Replaces the tokens that a pipeline fills in before it deploys, such as <c>#{Replicas}#</c>.</summary>
    public Value ReplaceTokens(Value scalar)
    {
        if (scalar.Data is not string original || GetTokenRegex().Replace(original, Replace) is var text && text == original)
        {
            return scalar;
        }

        return Symbols.InferUnknownFromPlaceholders(
            scalar with
            {
                Data = YamlValueConverter.ResolvePlainScalar(text, isHelm: false),
            }
        );

        string Replace(Match token)
        {
            // An empty value is the default of a pipeline parameter that the caller or the user fills in.
            var name = token.Groups["name"].Value;
            return FindVariable(name) is { Text: { Length: > 0 } value }
                ? value
                : Symbols.GetOrCreateUnknown($"pipeline {name}", $"the pipeline variable '{name}' sets it").AsString;
        }
    }

    [GeneratedRegex(TokenPattern)]
    private static partial Regex GetTokenRegex();

    [GeneratedRegex(
        $@"(?<=^[ \t]*[\w""-]+ *[=:] *|""value"" *: *)({TokenPattern})(?=[ \t]*[,}}\r\n]|\z)",
        RegexOptions.Multiline
    )]
    private static partial Regex GetUnquotedTokenRegex();

    [GeneratedRegex(
        "^(TF_VAR_)?((app|deploy|deployment|target)_?)?(env|environment|stage)(_?(name|type))?$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex GetEnvironmentNameRegex();

    private (string Name, Value Text) ParseAssignment(Value assignment)
    {
        var parts = assignment.AsString.Split('=', 2);
        var text = assignment with { Data = parts[^1] };
        var isFromUser = assignment.At is null;
        return (parts[0], isFromUser ? text : ToValue(parts[0], text));
    }

    /// <summary>Converts text from a pipeline to a value in which each unknown part names the variable that it comes from.</summary>
    private Value ToValue(string name, Value text)
    {
        if (PipelineTokens.IsKnown(text.AsString))
        {
            return text;
        }

        if (
            IsEnvironmentName(name)
            && deployment.ChooseEnvironmentSpelling(name.Replace("TF_VAR_", "", StringComparison.Ordinal)) is { } word
        )
        {
            return text with { Data = word };
        }

        var resolved = PipelineTokens
            .GetNames(text.AsString)
            .Aggregate(text.AsString, (rest, token) =>
                rest.Replace($"${{{token}}}", CreateUnknown(name, token).AsString, StringComparison.Ordinal)
            );
        var value = PipelineTokens.IsKnown(resolved) ? Symbols.InferUnknownFromPlaceholders(resolved) : CreateUnknown(name, "");
        return value with { At = text.At };
    }

    private Value CreateUnknown(string parameter, string token)
    {
        var label = parameter.Replace("TF_VAR_", "", StringComparison.Ordinal);

        // The token of a command is named after its words, which may include a secret.
        var isPlainVariable =
            token.Split('.') is [not ("" or "unknown")] or ["vars" or "secrets" or "inputs" or "env" or "parameters", _];
        return isPlainVariable
            ? Symbols.GetOrCreateUnknown($"pipeline {token}", $"the pipeline variable '{token}' sets it", label)
            : Symbols.GetOrCreateUnknown($"script {label} {token}", $"a script sets '{label}'", label);
    }
}
