using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>
/// What <c>terraform show -json</c> says of a plan: exactly which resources there are, and their values. Of one that is known only after the deployment a plan keeps
/// nothing but the names that it refers to; where the source is at hand, that tells the rest, and the lines.
/// </summary>
internal sealed partial class TerraformPlan(CloudDeployment deployment, string path)
{
    private readonly Value _plan = YamlConversion.Plain.ToValue(deployment.Document(path));
    private readonly Evaluation _evaluation = deployment.Evaluation;
    private readonly HashSet<string> _keys = [];

    public Value Variables => Value.MapOf(_plan["variables"].Entries.Select(e => (e.Key, e.Value["value"])));

    /// <summary>Those that were given to it, and did not merely have their default.</summary>
    public Value GivenVariables =>
        Value.MapOf(
            Variables
                .Entries.Where(e => !e.Value.IsSameAs(ModuleAt([])["variables"][e.Key]["default"]))
                .Select(e => (e.Key, e.Value))
        );

    public static bool IsPlan(string text) =>
        text.Contains("\"planned_values\"", StringComparison.Ordinal)
        && text.Contains("\"format_version\"", StringComparison.Ordinal);

    /// <summary>A plan holds the configuration that it was made of: what has since been deleted shows there.</summary>
    /// <param name="source">The root module.</param>
    /// <param name="open">The module in a folder; null where there is none.</param>
    public void CheckConfiguration(HclBlock source, Func<string, HclBlock?> open) =>
        CheckModule(ModuleAt([]), source, deployment.Root.Name, open);

    public void Reject(SourcePosition? at, string fault) =>
        _evaluation.AddGap(at, $"the plan '{path}' {fault}; create the plan again, or remove it", GapKind.Error);

    /// <returns>Those of the source.</returns>
    public List<CloudResource> ReplaceResources()
    {
        var written = deployment.Resources.ToLookup(r => r.Key);
        var planned = _plan["resource_changes"].Items.FindAll(r => r["mode"].Text == "managed" && r["change"]["after"].IsObject);
        _keys.UnionWith(planned.Select(r => KeyOf(r["address"].String)));
        _evaluation.Gaps.RemoveWhere(gap => gap.Deploys is not null);
        CheckAge(planned.ToLookup(r => KeyOf(r["address"].String), r => r["change"]["after"]));
        deployment.Resources.Clear();
        foreach (var resource in planned)
        {
            var (address, change, module) = (
                resource["address"].String,
                resource["change"],
                ModuleStep().Matches(resource["module_address"].Text ?? "").ToArray()
            );
            var source = written[KeyOf(address)].FirstOrDefault();
            var configured = ModuleAt(module)["resources"]
                .Items.Find(r => r["address"].Text == $"{resource["type"].Text}.{resource["name"].Text}")
                ?? Value.Null;
            var properties = Complete(
                HideSensitive(change["after"], change["after_sensitive"]),
                change["after_unknown"],
                source?.Properties ?? Value.Null,
                configured["expressions"],
                names => Referred(names, module, resource["index"])
            );
            var region = _plan["configuration"]
                ["provider_config"][configured["provider_config_key"].Text ?? ""]
                .Find("expressions.region.constant_value");
            deployment.Add(
                new(
                    KeyOf(address),
                    "tf:" + address,
                    resource["type"].String,
                    source?.Label ?? resource["name"].String,
                    source?.At ?? resource.At!,
                    properties
                )
                {
                    Region = source?.Region ?? (() => region),
                }
            );
        }

        return [.. written.SelectMany(same => same)];
    }

    [GeneratedRegex("""module\.([\w-]+)(\[("[^"]*"|\d+)\])?""")]
    private static partial Regex ModuleStep();

    [GeneratedRegex(@"\[[^\[]*\]$")]
    private static partial Regex Instance();

    /// <summary>Of other attributes a provider may keep what runs, such as the size of a disk that has grown.</summary>
    [GeneratedRegex(
        "(^|_)(count|capacity|instances|num|replicas|az|zone|failover|mode|availability|replication|sku)(_|$)|^(min|desired|target)_size$"
    )]
    private static partial Regex OfRedundancy();

    private static bool Differs(Value planned, Value written) =>
        planned.Items is [var only]
            ? written is { Unknown: null, Items: [var block] } && Differs(only, block)
            : planned.Entries.Any(e =>
                e.Value.Text is not { } text
                    ? Differs(e.Value, MemberOf(written, e.Key))
                    : OfRedundancy().IsMatch(e.Key)
                        && MemberOf(written, e.Key) is { Unknown: null, Text: { } own }
                        && !own.Equals(text, StringComparison.OrdinalIgnoreCase)
            );

    /// <summary>The first argument or block that is gone, or is another constant where it decides redundancy; null where there is none.</summary>
    private static string? Outdated(Value expressions, HclBlock block) =>
        expressions
            .Entries.Where(e => !e.Value.IsNull)
            .Select(e =>
                block.Attributes.ContainsKey(e.Key)
                    ? OfRedundancy().IsMatch(e.Key)
                    && (block.Constant(e.Key), e.Value["constant_value"].Text) is ({ } now, { } then)
                    && now != then
                        ? e.Key
                        : null
                    : block.Blocks.FindAll(inner => inner.MadeType == e.Key) is var alike
                    && alike.Exists(inner => inner.Type == "dynamic")
                        ? null
                        : alike.Count < Math.Max(e.Value.Items.Count, 1)
                            ? e.Key
                            : e.Value.Items.Zip(alike, Outdated).FirstOrDefault(name => name is not null)
            )
            .FirstOrDefault(name => name is not null);

    private static Value ItemOf(Value list, int index) => list.IsList ? list.Items.ElementAtOrDefault(index) ?? Value.Null : list;

    private static Value MemberOf(Value block, string key) => (block.Data as LazyObject)?[key] ?? block[key];

    private string KeyOf(string address) => $"{deployment.Root.Name} {address}";

    private Value ModuleAt(Match[] steps) =>
        steps.Aggregate(_plan["configuration"]["root_module"], (module, step) =>
            module["module_calls"][step.Groups[1].Value]["module"]
        );

    /// <summary>A plan that was left behind, or made for a part, would have another system judged than the one that is written.</summary>
    private void CheckAge(ILookup<string, Value> planned)
    {
        var blocks = planned.Select(same => Instance().Replace(same.Key, "")).ToHashSet();
        var changed = deployment
            .Resources.Where(r =>
                r is { IsAsWritten: true, Existence: null } && Catalogue.ResourceCatalogue.Rows.ContainsKey(r.Type)
            )
            .FirstOrDefault(r =>
                !blocks.Contains(Instance().Replace(r.Key, "")) || planned[r.Key].Any(after => Differs(after, r.Properties))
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

    private Value Complete(Value known, Value isUnknown, Value written, Value expression, Func<Value, List<Value>> referred)
    {
        if (isUnknown.Data is true)
        {
            var leadsSomewhere = _evaluation
                .Symbols.In(Operands.Identity(_evaluation.Budget.Walk(written)))
                .Any(symbol => _keys.Contains(symbol.Resource ?? ""));
            return leadsSomewhere || expression["references"].IsNull
                ? written
                : referred(expression) switch
                {
                    [] => _evaluation.Symbols.Unknown($"{expression.At}:{expression.At?.Column}", "the plan does not contain it"),
                    [var only] => only,
                    var several => Value.ListOf(several),
                };
        }

        var data =
            known.IsList
                ? known
                    .Items.Select(
                        (item, i) => Complete(item, ItemOf(isUnknown, i), ItemOf(written, i), ItemOf(expression, i), referred)
                    )
                    .ToList()
            : known.Map is null ? known.Data
            : Value
                .MapOf(
                    known
                        .Entries.Keys.Union(isUnknown.Entries.Keys)
                        .Select(key =>
                            (
                                key,
                                Complete(
                                    known[key],
                                    isUnknown[key],
                                    MemberOf(written, key),
                                    expression["references"].IsList ? expression : expression[key],
                                    referred
                                )
                            )
                        )
                )
                .Data;
        return new(data is "" ? null : data, written.At ?? known.At);
    }

    /// <summary>The resources that an expression names, through variables and outputs. A plan lists each name once more without its last step, and holds no locals.</summary>
    private List<Value> Referred(Value expression, Match[] module, Value index)
    {
        var names = expression["references"].Items.ConvertAll(name => name.String);
        var prefix = KeyOf(string.Concat(module.Select(step => step.Value + ".")));
        return _evaluation
            .Nested(() =>
                Value.ListOf(
                    names
                        .Where(name => !names.Exists(other => other.StartsWith(name + "[", StringComparison.Ordinal)))
                        .SelectMany(name =>
                            name.Split('.') switch
                            {
                                ["var", var input] when module is [.. var outer, var own] => Referred(
                                    ModuleAt(outer)["module_calls"][own.Groups[1].Value]["expressions"][input],
                                    outer,
                                    Value.Null
                                ),
                                ["module", _, var output] when (Match[])[.. module, ModuleStep().Match(name)] is var inner =>
                                    Referred(ModuleAt(inner)["outputs"][output]["expression"], inner, Value.Null),
                                [_, _] => Instances(prefix + name).Select(key => _evaluation.Symbols.Reference(key, "id")),
                                _ => [],
                            }
                        )
                )
            )
            .Items;

        IEnumerable<string> Instances(string key) =>
            _keys.Contains(key) ? [key]
            : (names.Contains("count.index") || names.Contains("each.key"))
            && $"{key}[{Templates.GoText.ToJson(index)}]" is var same
            && _keys.Contains(same)
                ? [same]
            : _keys.Where(k => k.StartsWith(key + "[", StringComparison.Ordinal));
    }
}
