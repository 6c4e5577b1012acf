using System.Text.RegularExpressions;
using Spof.Manifests.Clouds;
using Spof.Manifests.Expressions;
using Spof.Manifests.Tests.Renderers;
using Spof.Manifests.Tests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Verifies that the evaluation of a module matches Terraform and OpenTofu.</summary>
public sealed class TerraformTests
{
    /// <summary>
    /// Expression templates by type. A capital letter is a placeholder for an expression of type number, string, boolean, list of
    /// strings or map of numbers.
    /// </summary>
    private static readonly Dictionary<string, string[]> Forms = new()
    {
        ["N"] = Split(
            """
            0 ¦ 1 ¦ 3 ¦ 12 ¦ N + N ¦ N - N * N ¦ (N) % 5 ¦ -(N) ¦ (B ? N : N) ¦ length(L) ¦ length(S) ¦ max(N, N) ¦ min([N, N]...) ¦ abs(N) ¦ ceil((N) / 4) ¦ floor((N) / 2)
            signum(N) ¦ sum([N, N]) ¦ lookup(M, "a", N) ¦ try(M.b, N) ¦ tonumber("7") ¦ coalesce(null, N) ¦ index(L, "a") ¦ parseint("ff", 16) ¦ 1e2 ¦ one([N])
            """
        ),
        ["S"] = Split(
            """
            "a" ¦ "eu-west 1b" ¦ "" ¦ " x\ty\u00e4" ¦ "${S}-${N}" ¦ "%{if B}yes%{else}${S}%{endif}" ¦ "%{for i, x in L}${i}${x},%{endfor}" ¦ "$${a} ${~S~} b" ¦ (B ? S : S)
            upper(S) ¦ title(S) ¦ join("/", L) ¦ format("%s:%03d %q %v", S, N, S, B) ¦ format("%[2]s%-4[1]s|", S, S) ¦ replace(S, "e", S) ¦ replace(S, "/([a-e])/", "<$1>") ¦ substr(S, 1, 3)
            trimspace(S) ¦ trimprefix(S, "eu") ¦ trim(S, "ab") ¦ element(L, abs(N)) ¦ L[0] ¦ jsonencode(M) ¦ base64encode(S) ¦ md5(S) ¦ coalesce(S, "z") ¦ strrev(S) ¦ tostring(B)
            cidrsubnet("10.1.0.0/16", 8, abs(N)) ¦ cidrhost("10.0.0.0/24", -2) ¦ regex("[a-z]+", S) ¦ urlencode(S) ¦ indent(2, "a\n${S}")
            """
        ),
        ["B"] = Split(
            """
            true ¦ false ¦ (1 == "1") ¦ (null == null) ¦ (N < N) ¦ (N >= N) ¦ (S == S) ¦ (N != N) ¦ !B ¦ (B || B && B) ¦ contains(L, S) ¦ can(M["a"]) ¦ startswith(S, "eu") ¦ alltrue([B, B])
            anytrue([for x in L : x == "a"]) ¦ strcontains(S, "a") ¦ (ceil(100 * 0.07) == 7) ¦ ((B ? 1 : "a") == "1") ¦ (tolist([]) == []) ¦ (csvdecode("a,b\n1,2")[0].b == "2")
            """
        ),
        ["L"] = Split(
            """
            ["b", "a", "b"] ¦ ["a"] ¦ ["", "c",] ¦ split(",", "x,y") ¦ [S, S] ¦ concat(L, L) ¦ distinct(L) ¦ compact(L) ¦ sort(L) ¦ reverse(L) ¦ flatten([L, [L, S]]) ¦ keys(M) ¦ tolist(toset(L))
            [for k, v in M : "${k}${v}" if v > N] ¦ ([{ n = S }, { n = S }][*].n) ¦ ([{ n = S }].*.n) ¦ slice(L, 0, 1) ¦ formatlist("%s.%s", L, S) ¦ tolist(setsubtract(L, L)) ¦ coalescelist([], L)
            regexall("[a-z]", S) ¦ [for p in setproduct(L, L) : join("", p)] ¦ [for n in range(1, 7, 2) : tostring(n)] ¦ cidrsubnets("10.1.0.0/16", 4, 8, 4) ¦ chunklist(L, 2)[0]
            """
        ),
        ["M"] = Split(
            """
            { a = 1, b = 2 } ¦ { "c" : 3 } ¦ {} ¦ { b = 0 } ¦ { (S) = N } ¦ merge(M, M) ¦ { for i, x in distinct(L) : x => i } ¦ { for k, v in { for x in L : x => 1... } : k => length(v) }
            zipmap(["a", "z"], [N, N]) ¦ jsondecode(jsonencode(M)) ¦ yamldecode("a: 4") ¦ tomap(M)
            """
        ),
    };

    private static readonly List<Value> Recorded = YamlValueConverter
        .Parse(File.ReadAllText(Checkout.GetPath("tests", "Spof.Tests", "Manifests", "Clouds", "recorded.json")))[0]
        .Items;

    public static TheoryData<string> RecordedIds => [.. Recorded.Select(row => row["id"].Text!)];

    [Theory]
    [MemberData(nameof(RecordedIds))]
    public void Recorded_Terraform_and_Bicep_edge_cases_are_evaluated_correctly(string id)
    {
        var row = Recorded.Find(r => r["id"].Text == id)!;
        using var tree = new TempTree([.. row["files"].Entries.Select(f => (f.Key, f.Value.Text!))]);

        var made = CloudEvaluationHelpers.Evaluate(
            tree,
            id[0] == 't' ? CloudFormat.Terraform : CloudFormat.Arm,
            new() { Variables = [.. row["args"].Items.Skip(1).Select(a => a.AsString)] }
        );

        Assert.Equal(
            row["truth"].Items.Select(t => t.Text),
            made.Resources.Select(r =>
                id[0] == 't'
                    ? r.Id[3..] + Part(" ", r.GetInput())
                    : $"{r.Type} {r.Id[(r.Type.Length + 5)..]}"
                        + Part(" capacity=", r.Properties["sku"]["capacity"])
                        + Part(" zones=", r.Properties["zones"]).Replace('"', '\'')
            )
        );

        string Part(string name, Value? value) => value?.Data is null ? "" : name + made.FormatValue(value);
    }

    [Fact]
    public void Generated_expressions_evaluate_to_the_same_values_as_in_OpenTofu()
    {
        var random = new Random(18);
        string[] expressions =
        [
            .. Enumerable.Range(0, 4).SelectMany(_ => Forms.Values.SelectMany(forms => forms)).Select(form => Fill(form, 2)),
        ];
        using var tree = new TempTree(
            (
                "main.tf",
                $"resource \"terraform_data\" \"all\" {{\n input = [\n{string.Concat(expressions.Select(e => $"try({e}, \"fails\"),\n"))}]\n}}"
            )
        );

        var (real, ours) = (
            GetPlannedResources(tree)[0]["change"]["after"]["input"].Items,
            CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform)
        );

        Assert.InRange(expressions.Where((_, i) => real[i].Text != "fails").Distinct().Count(), 200, int.MaxValue);
        Assert.All(ours.Resources[0].GetInput()!.AsList, (value, i) =>
            Assert.True(
                value.HasSameData(real[i]),
                $"{expressions[i]}: {ours.FormatValue(value)} instead of {ours.FormatValue(real[i])}"
            )
        );

        string Fill(string form, int depth) =>
            Regex.Replace(form, @"\b[NSBLM]\b", type =>
                Fill(Forms[type.Value][random.Next(depth == 0 ? 4 : Forms[type.Value].Length)], depth - 1)
            );
    }

    [Fact]
    public void Modules_types_templates_and_JSON_syntax_produce_the_resources_that_OpenTofu_plans()
    {
        using var tree = new TempTree(
            (
                "main.tf",
                """
                module "a" {
                  source   = "./m"
                  for_each = { eu = { size = "2" }, us = { zones = ["b", "a", "b"] } }
                  shape    = each.value
                  other    = module.b.early
                }
                module "b" {
                  source = "./m"
                  shape  = {}
                  other  = module.a["eu"].early /* each needs the other */
                }
                resource "terraform_data" "text" {
                  input = [templatefile("${path.module}/t.tftpl", { all = local.names }), fileset(path.module, "**/*.tf"), <<-END
                      one ${local.names[0]}

                    two \n
                    END
                  ]
                }
                moved {
                  from = terraform_data.old
                  to   = terraform_data.text
                }
                check "names" {
                  assert {
                    condition     = length(local.names) > 0
                    error_message = "None."
                  }
                }
                """
            ),
            (
                "more.tf.json",
                """{ "locals": { "names": ["x", "${upper(\"y\")}"] }, "resource": { "terraform_data": { "json": { "count": "${length(local.names)}", "input": { "n": "${count.index}" } } } } }"""
            ),
            ("t.tftpl", "hosts:\n%{ for n in all ~}\n  - ${n}\n%{ endfor ~}\n  %{~ if true }end%{ endif }\n"),
            (
                "m/main.tf",
                """
                variable "shape" { type = object({ size = optional(number, 1), zones = optional(set(string)), inner = optional(object({ on = optional(bool, true) }), {}) }) }
                variable "other" { type = string }
                output "early" { value = var.shape.size }
                resource "terraform_data" "x" {
                  count = var.shape.size
                  input = merge(var.shape, { other = var.other })
                }
                """
            )
        );

        var (real, ours) = (GetPlannedResources(tree), CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform));

        Assert.Equal(
            real.Select(r => $"tf:{r["address"].Text} {ours.FormatValue(r.Find("change.after.input"))}").Order(),
            ours.Resources.Select(r => $"{r.Id} {ours.FormatValue(r.GetInput())}").Order()
        );
    }

    [Fact]
    public void A_plan_without_its_source_provides_the_resources_and_their_references()
    {
        using var source = new TempTree(
            (
                "main.tf",
                "resource \"terraform_data\" \"db\" { input = 2 }\nmodule \"m\" {\n source = \"./m\"\n host = terraform_data.db.id\n}"
            ),
            ("m/main.tf", "variable \"host\" {}\nresource \"terraform_data\" \"api\" { input = \"Host=${var.host}\" }")
        );
        using var tree = new TempTree(("plan.json", CreatePlan(source)));

        var made = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform);

        Assert.Equal(
            ["tf:terraform_data.db 2", "tf:module.m.terraform_data.api \"?\""],
            made.Resources.Select(r => $"{r.Id} {made.FormatValue(r.GetInput())}")
        );
        Assert.Equal(made.Resources[0].Key, made.Evaluation.Symbols.GetSingleSymbol(made.Resources[1].GetInput()!)?.ResourceKey);
    }

    [Theory]
    [InlineData("false && var.open", "false")]
    [InlineData("var.open || true", "true")]
    [InlineData("var.open && true", "\"?\"")]
    [InlineData("var.open ? 2 : 2", "2")]
    [InlineData("(var.open ? 2 : 3) > 1", "true")]
    [InlineData("(var.open ? 1 : 3) > 1", "\"?\"")]
    [InlineData("{ a = 2, b = 3 }[var.open] > 1", "true")]
    [InlineData("coalesce(1, var.open)", "1")]
    [InlineData("try(var.open.size, 3)", "\"?\"")]
    [InlineData("length([var.open, 1])", "2")]
    [InlineData("length(split(\",\", var.open))", "\"?\"")]
    [InlineData("length([for x in [1, 2] : x if var.open])", "\"?\"")]
    [InlineData("merge(var.open, { n = 2 }).n", "2")]
    [InlineData("merge({ n = 2 }, var.open).n", "\"?\"")]
    [InlineData("contains([var.open], 1)", "\"?\"")]
    [InlineData("terraform_data.x.id != \"\"", "true")]
    [InlineData("lower(format(\"Host=%s\", terraform_data.x.id))", "\"host=?\"")]
    [InlineData("timestamp()", "\"?\"")]
    public void An_unknown_value_propagates_unless_the_other_operand_determines_the_result(string expression, string value)
    {
        using var tree = new TempTree(
            ("main.tf", $"variable \"open\" {{}}\nresource \"terraform_data\" \"x\" {{ input = {expression} }}")
        );

        var made = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform);

        Assert.Equal(value, made.FormatValue(made.Resources[0].GetInput()));
        Assert.Empty(made.Evaluation.Gaps);
    }

    [Theory]
    [InlineData("""setintersection(["c", "b", "a"], ["a", "b", "c"], ["c", "b", "d"])""", """["b","c"]""")]
    [InlineData("""setintersection(["a"], ["b"])""", "[]")]
    [InlineData("""transpose({ b = ["y", "z"], a = ["x", "y"], c = [] })""", """{"x":["a"],"y":["a","b"],"z":["b"]}""")]
    public void Functions_return_their_documented_values(string expression, string value)
    {
        using var tree = new TempTree(("main.tf", $$"""resource "terraform_data" "x" { input = {{expression}} }"""));

        var made = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform);

        Assert.Equal(value, made.FormatValue(made.Resources[0].GetInput()));
    }

    [Theory]
    [InlineData("list(number)", "[1,2]")]
    [InlineData("string", "\"[1, 2]\"")]
    public void A_command_line_value_is_parsed_only_for_a_collection_type(string type, string value)
    {
        using var tree = new TempTree(
            ("variables.tf.json", $$"""{ "variable": { "sizes": { "type": "{{type}}" } } }"""),
            ("main.tf", """resource "terraform_data" "x" { input = var.sizes }""")
        );

        var made = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Terraform, new() { Variables = ["sizes=[1, 2]"] });

        Assert.Equal(value, made.FormatValue(made.Resources[0].GetInput()));
    }

    private static string[] Split(string forms) => forms.Split(['¦', '\n'], StringSplitOptions.TrimEntries);

    private static List<Value> GetPlannedResources(TempTree tree) =>
        YamlValueConverter.Parse(CreatePlan(tree))[0]["resource_changes"].Items;

    private static string CreatePlan(TempTree tree)
    {
        Assert.NotNull(RenderResult.Run(tree.Root, "tofu", "init"));
        Assert.NotNull(RenderResult.Run(tree.Root, "tofu", "plan", "-out=made"));
        return RenderResult.Run(tree.Root, "tofu", "show", "-json", "made")!;
    }
}
