using Spof.Manifests.Clouds;
using Spof.Manifests.Tests.Scanning;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>
/// Verifies that the evaluation of Bicep, and of its compiled JSON, matches the output of <c>bicep snapshot</c>.
/// </summary>
public sealed class BicepTests
{
    private const string Part = """
        param name string
        param size int = 1
        resource plan 'Microsoft.Web/serverfarms@2023-12-01' = { name: name, location: 'westeurope', sku: { capacity: size } }
        output id string = plan.id
        output twice int = size * 2
        """;

    private const string Main = """
        param names array = ['b', 'a']
        var sizes = [for (n, i) in names: { name: n, size: i + 1 }]
        module parts 'part.bicep' = [for s in sizes: if (s.size < 3) { name: s.name, params: { name: 'plan-${s.name}', size: s.size } }]
        resource old 'Microsoft.Web/serverfarms@2023-12-01' existing = { name: 'old' }
        resource server 'Microsoft.Sql/servers@2023-08-01' = {
          name: 'srv'
          location: 'westeurope'
          resource dbs 'databases' = [for n in names: { name: n, location: 'westeurope', tags: { of: server.name } }]
        }
        resource off 'Microsoft.Sql/servers@2023-08-01' = if (empty(names)) {
          name: 'off'
          location: 'westeurope'
          resource db 'databases' = { name: 'gone', location: 'westeurope' }
        }
        resource site 'Microsoft.Web/sites@2023-12-01' = {
          name: 'site'
          location: 'westeurope'
          properties: {
            serverFarmId: parts[1].outputs.id
            hostNameSslStates: [for n in names: { name: toUpper(n) }]
            siteConfig: any({
              numbers: [
                7 / 2, 7 % 4, parts[0].outputs.twice
                -1
                [max(1, 3), min([4, 2]), int('5'), length(names), indexOf('abC', 'c')]
              ]
              truths: ['A' =~ 'a', 'A' == 'a', contains({ Key: 1 }, 'key'), startsWith('Ab', 'a'), empty({}), bool('True'), !(1 >= 2) && true]
              texts: ['it\'s \${x} ${true}', format('{0:D2}-{{{1}}}', 3, 'a'), padLeft('7', 3, '0'), take('abc', 2), substring('abcd', 1, 2), string({ a: [1] }), base64('a'), last(split(old.id, '/'))]
              lists: [union(names, ['a', 'c']), intersection(names, ['a']), skip(range(2, 3), 1), flatten([names, names]), [...names, 'z'], names[^1], names[?5] ?? 'none', split('a,b;c', [',', ';'])]
              maps: [union({ a: { b: 1, l: [1] } }, { a: { c: 2, l: [2] } }), { ...sizes[0], size: 9 }, items({ b: 1, A: 2 }), json('{"a": 1.5}'), loadJsonContent('data.json', '$.inner')]
              lambdas: [map(sizes, (s, i) => s.size * i), filter(names, n => n != 'a'), reduce(sizes, 0, (sum, s) => sum + s.size), sort(sizes, (x, y) => x.size > y.size), toObject(sizes, s => s.name, s => s.size)]
              others: [server::dbs[1].name, cidrSubnet('10.0.0.0/16', 24, 3), cidrHost('10.0.0.0/24', 0), uri('https://a.example/b/c', 'd'), more]
              lines: length(names) > 1
                ? '''
        a ${b}
        '''
                : ''
            })
          }
        }

        """;

    /// <summary>
    /// A template with user-defined types compiles to the second JSON format, in which resources have symbolic names.
    /// </summary>
    [ProgramTheory("bicep")]
    [EndToEnd]
    [InlineData("var more = 1")]
    [InlineData(
        """
            import { tier, double as twice } from 'shared.bicep'
            import * as shared from 'shared.bicep'
            type shape = {
              @description('a } b')
              size: int?
              tier: tier
            }
            param given shape?
            func named(a string, n int) string => '${a}${n}'
            var more = [given.?tier ?? 'none', named('a', twice(2)), shared.double(shared.three)]
            """
    )]
    public void Language_features_evaluate_to_the_resources_of_the_snapshot(string more)
    {
        using var tree = new TempTree(
            ("main.bicep", Main + more),
            ("part.bicep", Part),
            ("data.json", """{ "inner": [1] }"""),
            (
                "shared.bicep",
                "@export()\ntype tier =\n  | 'a'\n  | 'b'\n@export()\nvar three = 3\n@export()\nfunc double(n int) int => n * 2"
            )
        );

        Assert.InRange(BicepSnapshot.AssertMatches(tree), 0, 1);
    }

    [Fact]
    public void Handwritten_JSON_supports_comments_any_casing_and_nested_templates_in_the_outer_scope()
    {
        using var tree = new TempTree(
            (
                "main.json",
                """
                { "$schema": "https://schema.example/deploymentTemplate.json#", // by hand
                  "parameters": { "Size": { "type": "int", "defaultValue": 2 } },
                  "resources": [
                    { "type": "Microsoft.Sql/servers", "name": "a", "resources": [{ "type": "databases", "name": "[[b]" }] },
                    { "type": "Microsoft.Resources/deployments", "name": "[concat('d', copyIndex())]", "copy": { "name": "each", "count": "[Parameters('size')]" },
                      "properties": { "template": { "resources": [{ "type": "Microsoft.Web/sites", "name": "[concat('it''s', copyIndex('each', 1), parameters('SIZE'))]" }] } } } ] }
                """
            )
        );

        Assert.Equal(
            [
                "arm:Microsoft.Sql/servers/a",
                "arm:Microsoft.Sql/servers/databases/a/[b]",
                "arm:Microsoft.Web/sites/it's12",
                "arm:Microsoft.Web/sites/it's22",
            ],
            CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Arm).Resources.Select(r => r.Id)
        );
    }

    [Theory]
    [InlineData("intersection({ a: 1, b: 2, c: 3 }, { a: 1, b: 9 })", "{'a':1}")]
    [InlineData("intersection({ a: 1 }, { a: 1 }, { b: 1 })", "{}")]
    [InlineData("pickZones('Microsoft.Compute', 'virtualMachines', 'westeurope')", "['1']")]
    [InlineData("pickZones('Microsoft.Compute', 'virtualMachines', 'westeurope', 3)", "['1','2','3']")]
    [InlineData("pickZones('Microsoft.Compute', 'virtualMachines', 'westeurope', 2, 1)", "['2','3']")]
    [InlineData("pickZones('Microsoft.Compute', 'virtualMachines', 'australiacentral', 3)", "[]")]
    public void Functions_return_their_documented_values(string expression, string value)
    {
        var template = $$"""
            resource site 'Microsoft.Web/sites@2023-12-01' = {
              name: 'site'
              properties: { value: {{expression}} }
            }
            """;
        using var tree = new TempTree(("main.bicep", template));

        var made = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.Arm);

        Assert.Equal(value, made.FormatValue(made.Resources[0].Properties["properties"]["value"]).Replace('"', '\''));
    }
}
