using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>
/// Reads the output of <c>terraform show -json</c>, which lists the exact resources and their values. For a value that is known
/// only after apply, a plan keeps only the names that it refers to. The source, if available, supplies the rest and the lines.
/// </summary>
internal sealed partial class TerraformPlan(CloudDeployment deployment, string path)
{
    private readonly Value _plan = YamlConversion.Plain.ToValue(deployment.Document(path));
    private readonly Evaluation _evaluation = deployment.Evaluation;
    private readonly HashSet<string> _keys = [];

    public Value Variables => Value.MapOf(_plan["variables"].Entries.Select(e => (e.Key, e.Value["value"])));

    /// <summary>Gets the variables of the plan whose values differ from their defaults.</summary>
    public Value GivenVariables =>
        Value.MapOf(
            Variables
                .Entries.Where(e => !e.Value.IsSameAs(ModuleAt([])["variables"][e.Key]["default"]))
                .Select(e => (e.Key, e.Value))
        );

    public static bool IsPlan(string text) =>
        text.Contains("\"planned_values\"", StringComparison.Ordinal)
        && text.Contains("\"format_version\"", StringComparison.Ordinal);

    /// <summary>
    /// Reports a gap if the configuration recorded in the plan contains something that the source no longer does.
    /// </summary>
    /// <param name="source">The root module.</param>
    /// <param name="open">A function that returns the module in a folder, or null if there is none.</param>
    public void CheckConfiguration(HclBlock source, Func<string, HclBlock?> open) =>
        CheckModule(ModuleAt([]), source, deployment.Root.Name, open);

    public void Reject(SourcePosition? at, string fault) =>
        _evaluation.AddGap(at, $"the plan '{path}' {fault}; create the plan again, or remove it", GapKind.Error);

    /// <summary>Replaces the deployment's resources with those of the plan.</summary>
    /// <returns>The replaced resources, which were evaluated from the source.</returns>
    public List<CloudResource> ReplaceResources()
    {
        var sourceResources = deployment.Resources.ToLookup(r => r.Key);
        var planned = _plan["resource_changes"].Items.FindAll(r => r["mode"].Text == "managed" && r["change"]["after"].IsObject);
        _keys.UnionWith(planned.Select(r => KeyOf(r["address"].String)));
        _evaluation.Gaps.RemoveWhere(gap => gap.Deploys is not null);
        CheckAge(planned.ToLookup(r => KeyOf(r["address"].String), r => r["change"]["after"]));
        deployment.Resources.Clear();
        foreach (var resource in planned)
        {
            var source = sourceResources[KeyOf(resource["address"].String)].FirstOrDefault();
            deployment.Add(CreateResource(resource, source));
        }

        return [.. sourceResources.SelectMany(group => group)];
    }

    [GeneratedRegex("""module\.([\w-]+)(\[("[^"]*"|\d+)\])?""")]
    private static partial Regex ModuleStep();

    [GeneratedRegex(@"\[[^\[]*\]$")]
    private static partial Regex Instance();

    /// <summary>
    /// Matches the attributes that affect redundancy. For others, such as the size of a grown disk, a provider may keep the
    /// deployed value.
    /// </summary>
    [GeneratedRegex(
        "(^|_)(count|capacity|instances|num|replicas|az|zone|failover|mode|availability|replication|sku)(_|$)|^(min|desired|target)_size$"
    )]
    private static partial Regex OfRedundancy();

    private static bool Differs(Value planned, Value source)
    {
        if (planned.Items is [var plannedBlock])
        {
            return source is { Unknown: null, Items: [var sourceBlock] } && Differs(plannedBlock, sourceBlock);
        }

        return planned.Entries.Any(e => IsAttributeDifferent(e.Key, e.Value, source));
    }

    private static bool IsAttributeDifferent(string name, Value planned, Value sourceBlock)
    {
        if (planned.Text is not { } plannedText)
        {
            return Differs(planned, MemberOf(sourceBlock, name));
        }

        return OfRedundancy().IsMatch(name)
            && MemberOf(sourceBlock, name) is { Unknown: null, Text: { } sourceText }
            && !sourceText.Equals(plannedText, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>
    /// Returns the first argument or nested block of the plan that was removed from the source, or that affects redundancy and
    /// now has a different constant value. Returns null if there is none.
    /// </summary>
    private static string? Outdated(Value expressions, HclBlock block) =>
        expressions
            .Entries.Where(e => !e.Value.IsNull)
            .Select(e => FindOutdatedName(e.Key, e.Value, block))
            .FirstOrDefault(name => name is not null);

    private static string? FindOutdatedName(string name, Value expression, HclBlock block)
    {
        if (block.Attributes.ContainsKey(name))
        {
            var hasChanged =
                OfRedundancy().IsMatch(name)
                && block.Constant(name) is { } current
                && expression["constant_value"].Text is { } planned
                && current != planned;
            return hasChanged ? name : null;
        }

        var nestedBlocks = block.Blocks.FindAll(nested => nested.MadeType == name);
        if (nestedBlocks.Exists(nested => nested.Type == "dynamic"))
        {
            return null;
        }

        if (nestedBlocks.Count < Math.Max(expression.Items.Count, 1))
        {
            return name;
        }

        return expression.Items.Zip(nestedBlocks, Outdated).FirstOrDefault(outdated => outdated is not null);
    }

    private static Value ItemOf(Value list, int index) => list.IsList ? list.Items.ElementAtOrDefault(index) ?? Value.Null : list;

    private static Value MemberOf(Value block, string key) => (block.Data as LazyObject)?[key] ?? block[key];

    private string KeyOf(string address) => $"{deployment.Root.Name} {address}";

    private Value ModuleAt(Match[] steps) =>
        steps.Aggregate(_plan["configuration"]["root_module"], (module, step) =>
            module["module_calls"][step.Groups[1].Value]["module"]
        );

    private CloudResource CreateResource(Value planned, CloudResource? source)
    {
        var (address, change) = (planned["address"].String, planned["change"]);
        var modulePath = ModuleStep().Matches(planned["module_address"].Text ?? "").ToArray();
        var localAddress = $"{planned["type"].Text}.{planned["name"].Text}";
        var configuration = ModuleAt(modulePath)["resources"].Items.Find(r => r["address"].Text == localAddress) ?? Value.Null;
        var properties = Complete(
            HideSensitive(change["after"], change["after_sensitive"]),
            change["after_unknown"],
            source?.Properties ?? Value.Null,
            configuration["expressions"],
            expression => Referred(expression, modulePath, planned["index"])
        );
        var provider = _plan["configuration"]["provider_config"][configuration["provider_config_key"].Text ?? ""];
        var region = provider.Find("expressions.region.constant_value");
        return new(
            KeyOf(address),
            "tf:" + address,
            planned["type"].String,
            source?.Label ?? planned["name"].String,
            source?.At ?? planned.At!,
            properties
        )
        {
            Region = source?.Region ?? (() => region),
        };
    }

    /// <summary>Reports a stale or partial plan, which would cause a different system than the source to be analyzed.</summary>
    private void CheckAge(ILookup<string, Value> planned)
    {
        var plannedBlocks = planned.Select(group => Instance().Replace(group.Key, "")).ToHashSet();
        var changed = deployment
            .Resources.Where(r =>
                r is { IsAsWritten: true, Existence: null } && Catalogue.ResourceCatalogue.Rows.ContainsKey(r.Type)
            )
            .FirstOrDefault(r =>
                !plannedBlocks.Contains(Instance().Replace(r.Key, ""))
                || planned[r.Key].Any(after => Differs(after, r.Properties))
            );
        if (changed is not null)
        {
            Reject(changed.At, "does not match the source of this resource");
        }
    }

    private void CheckModule(Value configured, HclBlock source, string folder, Func<string, HclBlock?> open)
    {
        var parts = configured["resources"]
            .Items.Where(r => r["mode"].Text == "managed" && Catalogue.ResourceCatalogue.Rows.ContainsKey(r["type"].String))
            .Select(r => (Address: $"resource.{r["address"].Text}", Part: r))
            .Concat(configured["module_calls"].Entries.Select(call => ($"module.{call.Key}", call.Value)));
        var blocks = source.Blocks.ToLookup(block => string.Join('.', block.Labels.Prepend(block.Type)));
        foreach (var (address, part) in parts)
        {
            var block = blocks[address].FirstOrDefault();
            var expressions = Operands.Merge([
                part["expressions"].Or(new ValueMap()),
                Value.MapOf(("count", part["count_expression"]), ("for_each", part["for_each_expression"])),
            ]);
            if ((block is null ? address : Outdated(expressions, block)) is { } name)
            {
                Reject(block?.At ?? part.At, $"contains '{name}', which no longer matches the source");
            }
            else if (
                block!.Constant("source") is ['.', ..] relative
                && RootedPath.Resolve(folder, relative) is { } inner
                && open(inner) is { } called
            )
            {
                CheckModule(part["module"], called, inner, open);
            }
        }
    }

    private Value HideSensitive(Value values, Value marks) =>
        (values.Data, marks.Data) switch
        {
            (_, true) => _evaluation.Secrets.Hide(values),
            (ValueMap map, ValueMap) => values with
            {
                Data = Value.MapOf(map.Select(e => (e.Key, HideSensitive(e.Value, marks[e.Key])))).Data,
            },
            (List<Value> items, List<Value> each) => values with
            {
                Data = items.Select((item, i) => HideSensitive(item, each.ElementAtOrDefault(i) ?? Value.Null)).ToList(),
            },
            _ => values,
        };

    /// <summary>Replaces the values that are known only after apply with source values or resource references.</summary>
    /// <param name="planned">The value in the plan's <c>after</c> section.</param>
    /// <param name="unknownFlags">The matching part of <c>after_unknown</c>.</param>
    /// <param name="source">The matching value evaluated from the source.</param>
    /// <param name="expression">The matching expression in the plan's configuration.</param>
    /// <param name="findReferences">A function that returns the resources that an expression refers to.</param>
    private Value Complete(
        Value planned,
        Value unknownFlags,
        Value source,
        Value expression,
        Func<Value, List<Value>> findReferences
    )
    {
        if (unknownFlags.Data is true)
        {
            return ResolveUnknownValue(source, expression, findReferences);
        }

        var data = planned.Data switch
        {
            List<Value> items => items.Select(FillItem).ToList(),
            ValueMap map => Value.MapOf(map.Keys.Union(unknownFlags.Entries.Keys).Select(key => (key, FillAttribute(key)))).Data,
            "" => null,
            var scalar => scalar,
        };
        return new(data, source.At ?? planned.At);

        Value FillItem(Value item, int index) =>
            Complete(item, ItemOf(unknownFlags, index), ItemOf(source, index), ItemOf(expression, index), findReferences);

        Value FillAttribute(string key)
        {
            var attributeExpression = expression["references"].IsList ? expression : expression[key];
            return Complete(planned[key], unknownFlags[key], MemberOf(source, key), attributeExpression, findReferences);
        }
    }

    private Value ResolveUnknownValue(Value source, Value expression, Func<Value, List<Value>> findReferences)
    {
        var refersToPlannedResource = _evaluation
            .Symbols.In(Operands.Identity(_evaluation.Budget.Walk(source)))
            .Any(symbol => _keys.Contains(symbol.Resource ?? ""));
        if (refersToPlannedResource || expression["references"].IsNull)
        {
            return source;
        }

        return findReferences(expression) switch
        {
            [] => _evaluation.Symbols.Unknown($"{expression.At}:{expression.At?.Column}", "the plan does not contain it"),
            [var only] => only,
            var several => Value.ListOf(several),
        };
    }

    /// <summary>
    /// Returns the resources that an expression refers to, following variables and outputs. A plan repeats each reference without
    /// its last segment, and does not contain locals.
    /// </summary>
    private List<Value> Referred(Value expression, Match[] modulePath, Value instanceIndex)
    {
        var names = expression["references"].Items.ConvertAll(name => name.String);
        var keyPrefix = KeyOf(string.Concat(modulePath.Select(segment => segment.Value + ".")));
        var mostSpecificNames = names.Where(name =>
            !names.Exists(other => other.StartsWith(name + "[", StringComparison.Ordinal))
        );
        return _evaluation.Nested(() => Value.ListOf(mostSpecificNames.SelectMany(ResolveName))).Items;

        IEnumerable<Value> ResolveName(string name)
        {
            switch (name.Split('.'))
            {
                case ["var", var variable] when modulePath is [.. var callerPath, var module]:
                    var argument = ModuleAt(callerPath)["module_calls"][module.Groups[1].Value]["expressions"][variable];
                    return Referred(argument, callerPath, Value.Null);
                case ["module", _, var output]:
                    Match[] childPath = [.. modulePath, ModuleStep().Match(name)];
                    return Referred(ModuleAt(childPath)["outputs"][output]["expression"], childPath, Value.Null);
                case [_, _]:
                    return FindInstanceKeys(keyPrefix + name).Select(key => _evaluation.Symbols.Reference(key, "id"));
                default:
                    return [];
            }
        }

        IEnumerable<string> FindInstanceKeys(string key)
        {
            if (_keys.Contains(key))
            {
                return [key];
            }

            if (names.Contains("count.index") || names.Contains("each.key"))
            {
                var keyWithSameIndex = $"{key}[{Templates.GoText.ToJson(instanceIndex)}]";
                if (_keys.Contains(keyWithSameIndex))
                {
                    return [keyWithSameIndex];
                }
            }

            return _keys.Where(candidate => candidate.StartsWith(key + "[", StringComparison.Ordinal));
        }
    }
}
