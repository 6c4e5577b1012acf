using System.Text;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Clouds.CloudFormation;

/// <summary>Resolves the <c>${source:address, fallback}</c> variables of a Serverless Framework file.</summary>
/// <param name="deployment">The deployment of the file.</param>
/// <param name="stage">The stage that is deployed.</param>
internal sealed partial class ServerlessVariables(CloudDeployment deployment, string stage)
{
    /// <summary>The number of characters that variables may add to one text.</summary>
    private const int MaxInsertedLength = 64 * 1024;

    private readonly EvaluationContext _evaluation = deployment.Evaluation;
    private readonly YamlNode _document = deployment.ReadDocument(deployment.Root.Path);
    private readonly HashSet<(SourcePosition, string)> _pending = [];
    private readonly Dictionary<(SourcePosition, string), Value> _resolved = [];
    private readonly Dictionary<string, YamlNode> _includedFiles = [];

    /// <summary>Returns the files that a file includes by a constant path.</summary>
    public static IEnumerable<string> FindIncludedFiles(ManifestFile file, ScannedFiles files) =>
        GetIncludeRegex()
            .Matches(file.Text)
            .Select(match => files.Resolve(file.Folder, match.Groups[1].Value))
            .OfType<string>()
            .Distinct();

    /// <summary>Returns the value at a dot-separated path of the file, with all of its variables resolved.</summary>
    public Value Read(string path) => Read(_document, path);

    [GeneratedRegex(
        @"\A(?<source>self|opt|sls|env|param|aws|ssm|cf|s3|file|strToBool)(\((?<argument>[^)]*)\))?(:(?<address>.*))?\z"
    )]
    private static partial Regex GetReferenceRegex();

    [GeneratedRegex(@"\$\{file\(([\w./-]+)\)")]
    private static partial Regex GetIncludeRegex();

    /// <summary>Returns the index of the brace that closes the variable at an index, or -1.</summary>
    private static int FindClosingBrace(string text, int start)
    {
        var depth = 0;
        for (var i = start + 1; i < text.Length; i++)
        {
            depth += text[i] switch
            {
                '{' => 1,
                '}' => -1,
                _ => 0,
            };
            if (depth == 0)
            {
                return i;
            }
        }

        return -1;
    }

    /// <summary>Splits the content of a variable at the commas outside of quotes and nested variables.</summary>
    private static IEnumerable<string> SplitAlternatives(string content)
    {
        var (start, depth, isQuoted) = (0, 0, false);
        foreach (var (i, character) in content.Index())
        {
            isQuoted ^= character is '\'' or '"';
            depth += character is '{' ? 1 : 0;
            depth -= character is '}' ? 1 : 0;
            if (character == ',' && depth == 0 && !isQuoted)
            {
                yield return content[start..i].Trim();
                start = i + 1;
            }
        }

        yield return content[start..].Trim();
    }

    /// <summary>Resolves only what lies on the path, so that a section can refer to its own members.</summary>
    private Value Read(YamlNode root, string path)
    {
        var keys = path.Split('.', StringSplitOptions.RemoveEmptyEntries);
        var node = root;
        foreach (var (i, key) in keys.Index())
        {
            if (node is YamlScalar)
            {
                var resolved = Resolve(node);
                return resolved.IsOpaque ? resolved : resolved.Find(string.Join('.', keys[i..]));
            }

            node = int.TryParse(key, out var index) && node is YamlSequence ? node.Items.ElementAtOrDefault(index) : node[key];
            if (node is null)
            {
                return Value.Null;
            }
        }

        return Resolve(node);
    }

    private Value Resolve(YamlNode node) =>
        _evaluation.EvaluateWithDepthLimit(() =>
        {
            var value = node switch
            {
                YamlMapping => Value.CreateMap(
                    node.Entries.Select(e => (e.Key, Resolve(e.Value) with { KeyPosition = e.KeyPosition }))
                ),
                YamlSequence => Value.CreateList(node.Items.Select(Resolve)),
                { Text: { } text } when text.Contains("${", StringComparison.Ordinal) => ResolveScalar(text, node.At),
                _ => YamlValueConverter.Default.ToValue(node),
            };
            value = value with { At = value.At ?? node.At };

            // The short form of an intrinsic function becomes the long form, because values have no tags.
            return node.Tag switch
            {
                "!Ref" or "!Condition" => Value.CreateMap((node.Tag[1..], value)) with { At = node.At },
                ['!', not '!', ..] => Value.CreateMap(("Fn::" + node.Tag[1..], value)) with { At = node.At },
                _ => value,
            };
        });

    private Value ResolveScalar(string text, SourcePosition at)
    {
        if (_resolved.TryGetValue((at, text), out var known))
        {
            return _evaluation.Budget.CreateDeepCopy(known);
        }

        if (!_pending.Add((at, text)))
        {
            return _evaluation.Symbols.GetOrCreateUnknown($"{at} cycle", "a variable refers to itself");
        }

        var value = Interpolate(text);
        _pending.Remove((at, text));
        return _resolved[(at, text)] = value;
    }

    /// <summary>Replaces the variables in a text. A text that is one variable has the value of that variable, of any type.</summary>
    private Value Interpolate(string text) =>
        _evaluation.EvaluateWithDepthLimit(() =>
        {
            var (result, position) = (new StringBuilder(), 0);
            while (
                text.IndexOf("${", position, StringComparison.Ordinal) is >= 0 and var start
                && FindClosingBrace(text, start) is > 0 and var end
            )
            {
                var value = ResolveVariable(text[(start + 2)..end]);
                if (end - start + 1 == text.Length)
                {
                    return value;
                }

                _evaluation.Budget.SpendOnText(end - position + (value.Text?.Length ?? 0));
                result.Append(text, position, start - position).Append(value.Text);
                position = end + 1;
                if (result.Length > position + MaxInsertedLength)
                {
                    return CreateUnknown(text, "its variables make it too long");
                }
            }

            return _evaluation.Symbols.InferUnknownFromPlaceholders(result.Append(text[position..]).ToString());
        });

    private Value ResolveVariable(string content)
    {
        var alternatives = SplitAlternatives(content).ToList();
        var first = Interpolate(alternatives[0]).Text ?? "";
        if (GetReferenceRegex().Match(first) is not { Success: true } reference)
        {
            // Fn::Sub has the same syntax, and resolves its own variables later.
            var isForPlugin = first.Contains(':') && !first.Contains("::", StringComparison.Ordinal);
            return isForPlugin ? CreateUnknown(first, "a plugin sets it") : $"${{{first}}}";
        }

        return alternatives
            .Skip(1)
            .Select(ResolveFallback)
            .Prepend(ResolveReference(reference))
            .FirstOrDefault(value => !value.IsNull)
            ?? CreateUnknown(first, $"the variable '{_evaluation.Symbols.GetDisplayName(first)}' has no value");
    }

    private Value ResolveFallback(string text)
    {
        if (text is ['\'' or '"', .. var quoted, _])
        {
            return Interpolate(quoted);
        }

        var value = Interpolate(text);
        if (value.Text is not { } plain)
        {
            return value;
        }

        return GetReferenceRegex().Match(plain) is { Success: true } reference
            ? ResolveReference(reference)
            : value with
            {
                Data = YamlValueConverter.ResolvePlainScalar(plain, isHelm: false),
            };
    }

    private Value ResolveReference(Match reference)
    {
        var (argument, address) = (reference.Groups["argument"].Value.Trim(), reference.Groups["address"].Value.Trim());
        if (_evaluation.Symbols.FindSymbols(reference.Value).FirstOrDefault() is { } unknownPart)
        {
            return CreateUnknown(reference.Value, unknownPart.Reason);
        }

        return (reference.Groups["source"].Value, address) switch
        {
            ("opt" or "sls", "stage") or ("self", "provider.stage") => stage,
            ("self", "service.name") => Read("service.name").DefaultIfNull(Read("service")),
            ("self", _) => Read(address),
            ("opt", _) => FindAssignedValue(address),
            ("env", _) => deployment.Inputs.FindVariable(address)
                ?? (DeploymentInputs.IsEnvironmentName(address) ? stage : Value.Null),
            ("param", _) => FindParameter(address),
            ("aws", "region") => Read("provider.region").DefaultIfNull(FindAssignedValue("region")),
            ("file", _) => ReadFile(argument, address),
            ("strToBool", _) => argument is "true" or "1",
            ("ssm", _) => ReferToStoredParameter(address.Split('~')[0]),
            _ => CreateUnknown(reference.Value, "it is looked up at deployment time"),
        };
    }

    private Value FindAssignedValue(string name) => deployment.Inputs.FindAssignment(name) ?? Value.Null;

    private Value FindParameter(string name)
    {
        string[] sections = [$"stages.{stage}.params", $"params.{stage}", "stages.default.params", "params.default"];
        return sections
            .Select(section => Read($"{section}.{name}"))
            .Prepend(FindAssignedValue(name))
            .FirstOrDefault(value => !value.IsNull)
            ?? Value.Null;
    }

    private Value ReadFile(string relativePath, string address)
    {
        var path = _evaluation.Files.Resolve(RepositoryPath.GetFolder(deployment.Root.Path), relativePath) ?? "";
        if (!ManifestFileExtensions.IsYaml(path) && !ManifestFileExtensions.IsJson(path))
        {
            return CreateUnknown($"{relativePath} {address}", "it comes from a file that is not YAML or JSON");
        }

        return _evaluation.Files.Contains(path)
            ? Read(_includedFiles.GetOrAdd(path, deployment.ReadDocument), address)
            : Value.Null;
    }

    /// <summary>Returns the value of a Systems Manager parameter, which another template of the system may declare.</summary>
    private Value ReferToStoredParameter(string name)
    {
        const string Type = "aws_ssm_parameter";
        var key = Catalog.CloudResourceIndex.CreateNameKey(Type, name);
        deployment.References.Add(new(key, Type, name));
        return _evaluation.Symbols.GetResourceAttribute(key, "value", "it is read from Parameter Store at deployment time");
    }

    private Value CreateUnknown(string identity, string reason) =>
        _evaluation.Symbols.GetOrCreateUnknown($"{deployment.Root.Path} {stage} {identity}", reason);
}
