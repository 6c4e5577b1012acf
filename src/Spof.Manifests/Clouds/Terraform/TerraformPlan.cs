using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>
/// Reads the output of <c>terraform show -json</c>, which lists the exact resources and their values. For a value that Terraform
/// computes during apply, a plan records only the names that its expression refers to. If the Terraform source is available, it
/// supplies those values and the line numbers.
/// </summary>
internal sealed partial class TerraformPlan(CloudDeployment deployment, string path)
{
    private readonly Value _plan = YamlValueConverter.Default.ToValue(deployment.ReadDocument(path));
    private readonly EvaluationContext _evaluation = deployment.Evaluation;
    private readonly HashSet<string> _plannedResourceKeys = [];

    public Value Variables => Value.CreateMap(_plan["variables"].Entries.Select(e => (e.Key, e.Value["value"])));

    /// <summary>Gets the variables of the plan whose values differ from their defaults.</summary>
    public Value NonDefaultVariables =>
        Value.CreateMap(
            Variables
                .Entries.Where(e => !e.Value.HasSameData(GetModuleConfiguration([])["variables"][e.Key]["default"]))
                .Select(e => (e.Key, e.Value))
        );

    public static bool IsPlan(string text) =>
        text.Contains("\"planned_values\"", StringComparison.Ordinal)
        && text.Contains("\"format_version\"", StringComparison.Ordinal);

    /// <summary>
    /// Reports a gap if the configuration recorded in the plan contains something that the source no longer does.
    /// </summary>
    /// <param name="source">The root module.</param>
    /// <param name="openModule">A function that returns the module in a folder, or null if there is none.</param>
    public void CheckConfiguration(HclBlock source, Func<string, HclBlock?> openModule) =>
        CheckModule(GetModuleConfiguration([]), source, deployment.Root.Name, openModule);

    public void ReportStalePlan(SourcePosition? at, string problem) =>
        _evaluation.AddGap(at, $"the plan '{path}' {problem}; create the plan again, or remove it", GapKind.Error);

    /// <summary>Replaces the deployment's resources with those of the plan.</summary>
    /// <returns>The replaced resources, which were evaluated from the source.</returns>
    public List<CloudResource> ReplaceResources()
    {
        var sourceResources = deployment.Resources.ToLookup(r => r.Key);
        var planned = _plan["resource_changes"].Items.FindAll(r => r["mode"].Text == "managed" && r["change"]["after"].IsObject);
        _plannedResourceKeys.UnionWith(planned.Select(r => GetResourceKey(r["address"].AsString)));
        _evaluation.Gaps.RemoveWhere(gap => gap.Deploys is not null);
        CheckPlanMatchesSource(planned.ToLookup(r => GetResourceKey(r["address"].AsString), r => r["change"]["after"]));
        deployment.Resources.Clear();
        foreach (var resource in planned)
        {
            var source = sourceResources[GetResourceKey(resource["address"].AsString)].FirstOrDefault();
            deployment.AddResource(CreateResource(resource, source));
        }

        return [.. sourceResources.SelectMany(group => group)];
    }

    [GeneratedRegex("""module\.([\w-]+)(\[("[^"]*"|\d+)\])?""")]
    private static partial Regex GetModuleSegmentRegex();

    [GeneratedRegex(@"\[[^\[]*\]$")]
    private static partial Regex GetInstanceIndexRegex();

    /// <summary>
    /// Matches the attributes that affect redundancy. For others, such as the size of a grown disk, a provider may keep the
    /// deployed value.
    /// </summary>
    [GeneratedRegex(
        "(^|_)(count|capacity|instances|num|replicas|az|zone|failover|mode|availability|replication|sku)(_|$)|^(min|desired|target)_size$"
    )]
    private static partial Regex GetRedundancyAttributeRegex();

    private static bool HasDifferentRedundancy(Value planned, Value source)
    {
        if (planned.Items is [var plannedBlock])
        {
            return source is { Unknown: null, Items: [var sourceBlock] } && HasDifferentRedundancy(plannedBlock, sourceBlock);
        }

        return planned.Entries.Any(e => IsAttributeDifferent(e.Key, e.Value, source));
    }

    private static bool IsAttributeDifferent(string name, Value planned, Value sourceBlock)
    {
        if (planned.Text is not { } plannedText)
        {
            return HasDifferentRedundancy(planned, GetMember(sourceBlock, name));
        }

        return GetRedundancyAttributeRegex().IsMatch(name)
            && GetMember(sourceBlock, name) is { Unknown: null, Text: { } sourceText }
            && !sourceText.Equals(plannedText, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>
    /// Returns the first argument or nested block of the plan that was removed from the source, or that affects redundancy and
    /// now has a different constant value. Returns null if there is none.
    /// </summary>
    private static string? FindOutdatedArgument(Value expressions, HclBlock block) =>
        expressions
            .Entries.Where(e => !e.Value.IsNull)
            .Select(e => FindOutdatedName(e.Key, e.Value, block))
            .FirstOrDefault(name => name is not null);

    private static string? FindOutdatedName(string name, Value expression, HclBlock block)
    {
        if (block.Attributes.ContainsKey(name))
        {
            var hasChanged =
                GetRedundancyAttributeRegex().IsMatch(name)
                && block.GetConstantText(name) is { } current
                && expression["constant_value"].Text is { } planned
                && current != planned;
            return hasChanged ? name : null;
        }

        var nestedBlocks = block.Blocks.FindAll(nested => nested.EffectiveType == name);
        if (nestedBlocks.Exists(nested => nested.Type == "dynamic"))
        {
            return null;
        }

        if (nestedBlocks.Count < Math.Max(expression.Items.Count, 1))
        {
            return name;
        }

        return expression.Items.Zip(nestedBlocks, FindOutdatedArgument).FirstOrDefault(outdated => outdated is not null);
    }

    private static Value GetItem(Value list, int index) =>
        list.IsList ? list.Items.ElementAtOrDefault(index) ?? Value.Null : list;

    private static Value GetMember(Value block, string key) => (block.Data as LazyObject)?[key] ?? block[key];

    private string GetResourceKey(string address) => $"{deployment.Root.Name} {address}";

    private Value GetModuleConfiguration(Match[] modulePath) =>
        modulePath.Aggregate(_plan["configuration"]["root_module"], (module, segment) =>
            module["module_calls"][segment.Groups[1].Value]["module"]
        );

    private CloudResource CreateResource(Value planned, CloudResource? source)
    {
        var (address, change) = (planned["address"].AsString, planned["change"]);
        var modulePath = GetModuleSegmentRegex().Matches(planned["module_address"].Text ?? "").ToArray();
        var localAddress = $"{planned["type"].Text}.{planned["name"].Text}";
        var configuration = GetModuleConfiguration(modulePath)["resources"].Items.Find(r => r["address"].Text == localAddress)
            ?? Value.Null;
        var properties = FillUnknownValues(
            HideSensitive(change["after"], change["after_sensitive"]),
            change["after_unknown"],
            source?.Properties ?? Value.Null,
            configuration["expressions"],
            expression => ResolveReferences(expression, modulePath, planned["index"])
        );
        var provider = _plan["configuration"]["provider_config"][configuration["provider_config_key"].Text ?? ""];
        var region = provider.Find("expressions.region.constant_value");
        return new(
            GetResourceKey(address),
            "tf:" + address,
            planned["type"].AsString,
            source?.Label ?? planned["name"].AsString,
            source?.At ?? planned.At!,
            properties
        )
        {
            GetRegion = source?.GetRegion ?? (() => region),
        };
    }

    /// <summary>Reports a stale or partial plan, which would cause a different system than the source to be analyzed.</summary>
    private void CheckPlanMatchesSource(ILookup<string, Value> planned)
    {
        var plannedBlocks = planned.Select(group => GetInstanceIndexRegex().Replace(group.Key, "")).ToHashSet();
        var changed = deployment
            .Resources.Where(r =>
                r is { MustMatchPlan: true, ExistenceUncertainty: null }
                && Catalog.ResourceCatalog.EntriesByType.ContainsKey(r.Type)
            )
            .FirstOrDefault(r =>
                !plannedBlocks.Contains(GetInstanceIndexRegex().Replace(r.Key, ""))
                || planned[r.Key].Any(after => HasDifferentRedundancy(after, r.Properties))
            );
        if (changed is not null)
        {
            ReportStalePlan(changed.At, "does not match the source of this resource");
        }
    }

    private void CheckModule(Value plannedModule, HclBlock source, string folder, Func<string, HclBlock?> openModule)
    {
        var declarations = plannedModule["resources"]
            .Items.Where(r =>
                r["mode"].Text == "managed" && Catalog.ResourceCatalog.EntriesByType.ContainsKey(r["type"].AsString)
            )
            .Select(r => (Address: $"resource.{r["address"].Text}", Part: r))
            .Concat(plannedModule["module_calls"].Entries.Select(call => ($"module.{call.Key}", call.Value)));
        var blocks = source.Blocks.ToLookup(block => string.Join('.', block.Labels.Prepend(block.Type)));
        foreach (var (address, declaration) in declarations)
        {
            var block = blocks[address].FirstOrDefault();
            var expressions = ValueOperations.MergeObjects([
                declaration["expressions"].DefaultIfNull(new ValueMap()),
                Value.CreateMap(("count", declaration["count_expression"]), ("for_each", declaration["for_each_expression"])),
            ]);
            if ((block is null ? address : FindOutdatedArgument(expressions, block)) is { } name)
            {
                ReportStalePlan(block?.At ?? declaration.At, $"contains '{name}', which no longer matches the source");
            }
            else if (
                block!.GetConstantText("source") is ['.', ..] relativePath
                && RepositoryPath.Resolve(folder, relativePath) is { } childFolder
                && openModule(childFolder) is { } childModule
            )
            {
                CheckModule(declaration["module"], childModule, childFolder, openModule);
            }
        }
    }

    private Value HideSensitive(Value values, Value sensitiveFlags) =>
        (values.Data, sensitiveFlags.Data) switch
        {
            (_, true) => _evaluation.Secrets.Mask(values),
            (ValueMap map, ValueMap) => values with
            {
                Data = Value.CreateMap(map.Select(e => (e.Key, HideSensitive(e.Value, sensitiveFlags[e.Key])))).Data,
            },
            (List<Value> items, List<Value> itemFlags) => values with
            {
                Data = items.Select((item, i) => HideSensitive(item, itemFlags.ElementAtOrDefault(i) ?? Value.Null)).ToList(),
            },
            _ => values,
        };

    /// <summary>Replaces the values that are known only after apply with source values or resource references.</summary>
    /// <param name="planned">The value in the plan's <c>after</c> section.</param>
    /// <param name="unknownFlags">The matching part of <c>after_unknown</c>.</param>
    /// <param name="source">The matching value evaluated from the source.</param>
    /// <param name="expression">The matching expression in the plan's configuration.</param>
    /// <param name="findReferences">A function that returns the resources that an expression refers to.</param>
    private Value FillUnknownValues(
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
            ValueMap map => Value
                .CreateMap(map.Keys.Union(unknownFlags.Entries.Keys).Select(key => (key, FillAttribute(key))))
                .Data,
            "" => null,
            var scalar => scalar,
        };
        return new(data, source.At ?? planned.At);

        Value FillItem(Value item, int index) =>
            FillUnknownValues(
                item,
                GetItem(unknownFlags, index),
                GetItem(source, index),
                GetItem(expression, index),
                findReferences
            );

        Value FillAttribute(string key)
        {
            var attributeExpression = expression["references"].IsList ? expression : expression[key];
            return FillUnknownValues(
                planned[key],
                unknownFlags[key],
                GetMember(source, key),
                attributeExpression,
                findReferences
            );
        }
    }

    private Value ResolveUnknownValue(Value source, Value expression, Func<Value, List<Value>> findReferences)
    {
        var refersToPlannedResource = _evaluation
            .Symbols.FindSymbols(ValueOperations.GetEqualityKey(_evaluation.Budget.SpendOnTraversal(source)))
            .Any(symbol => _plannedResourceKeys.Contains(symbol.ResourceKey ?? ""));
        if (refersToPlannedResource || expression["references"].IsNull)
        {
            return source;
        }

        return findReferences(expression) switch
        {
            [] => _evaluation.Symbols.GetOrCreateUnknown(
                $"{expression.At}:{expression.At?.Column}",
                "the plan does not contain it"
            ),
            [var only] => only,
            var several => Value.CreateList(several),
        };
    }

    /// <summary>
    /// Returns the resources that an expression refers to, following variables and outputs. A plan also lists the prefixes of each
    /// reference, such as <c>aws_subnet.a</c> for <c>aws_subnet.a.id</c>. It does not contain locals, so they cannot be followed.
    /// </summary>
    private List<Value> ResolveReferences(Value expression, Match[] modulePath, Value instanceIndex)
    {
        var names = expression["references"].Items.ConvertAll(name => name.AsString);
        var keyPrefix = GetResourceKey(string.Concat(modulePath.Select(segment => segment.Value + ".")));
        var mostSpecificNames = names.Where(name =>
            !names.Exists(other => other.StartsWith(name + "[", StringComparison.Ordinal))
        );
        return _evaluation.EvaluateWithDepthLimit(() => Value.CreateList(mostSpecificNames.SelectMany(ResolveName))).Items;

        IEnumerable<Value> ResolveName(string name)
        {
            switch (name.Split('.'))
            {
                case ["var", var variable] when modulePath is [.. var callerPath, var module]:
                    var argument = GetModuleConfiguration(callerPath)["module_calls"][module.Groups[1].Value]["expressions"][
                        variable
                    ];
                    return ResolveReferences(argument, callerPath, Value.Null);
                case ["module", _, var output]:
                    Match[] childPath = [.. modulePath, GetModuleSegmentRegex().Match(name)];
                    return ResolveReferences(
                        GetModuleConfiguration(childPath)["outputs"][output]["expression"],
                        childPath,
                        Value.Null
                    );
                case [_, _]:
                    return FindInstanceKeys(keyPrefix + name).Select(key => _evaluation.Symbols.GetResourceAttribute(key, "id"));
                default:
                    return [];
            }
        }

        IEnumerable<string> FindInstanceKeys(string key)
        {
            if (_plannedResourceKeys.Contains(key))
            {
                return [key];
            }

            if (names.Contains("count.index") || names.Contains("each.key"))
            {
                var keyWithSameIndex = $"{key}[{Templates.GoFormatter.ToJson(instanceIndex)}]";
                if (_plannedResourceKeys.Contains(keyWithSameIndex))
                {
                    return [keyWithSameIndex];
                }
            }

            return _plannedResourceKeys.Where(candidate => candidate.StartsWith(key + "[", StringComparison.Ordinal));
        }
    }
}
