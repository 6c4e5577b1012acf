using Spof.Manifests.Clouds;
using Spof.Manifests.Tests.Scanning;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Tests CloudFormation and SAM templates.</summary>
public sealed class CloudFormationTests
{
    private const string Head = """
        Parameters:
          Stage: { Type: String, Default: prod }
          Names: { Type: CommaDelimitedList, Default: 'a, b' }
          Open: { Type: String }
          Stored: { Type: 'AWS::SSM::Parameter::Value<String>', Default: /size }
        Mappings: { Sizes: { prod: { Count: 3 } } }
        Conditions:
          IsProd: !Equals [!Ref Stage, prod]
          IsOpen: !Equals [!Ref Open, yes]
          Never: !And [!Condition IsOpen, !Not [{ Condition: IsProd }]]
        Globals: { Function: { Layers: [first], Environment: { Variables: { A: a, B: a } } } }
        Resources:

        """;

    [Theory]
    [InlineData("!If [IsProd, 2, 1]", "2")]
    [InlineData("!If [Never, 2, 1]", "1")]
    [InlineData("!If [IsOpen, 2, 1]", "'?'")]
    [InlineData("[1, !Ref 'AWS::NoValue']", "[1]")]
    [InlineData("!FindInMap [Sizes, !Ref Stage, Count]", "3")]
    [InlineData("!FindInMap [Sizes, dev, Count, { DefaultValue: 1 }]", "1")]
    [InlineData("{ 'Fn::Join': ['-', { Ref: Names }] }", "'a-b'")]
    [InlineData("!Select [1, !Split [':', 'x:y']]", "'y'")]
    [InlineData("!Select [1, !GetAZs '']", "'b'")]
    [InlineData("!Sub ['${Stage} ${!Stage} ${Own} ${X.Arn}', { Own: 1 }]", "'prod ${Stage} 1 ?'")]
    [InlineData("!Base64 { 'Fn::Sub': '${Stage}' }", "'prod'")]
    [InlineData("!Cidr [10.0.0.0/16, 2, 8]", "['10.0.0.0/24','10.0.1.0/24']")]
    [InlineData("{ 'Fn::Length': !Ref Names }", "2")]
    [InlineData("!Ref Stored", "'?'")]
    [InlineData("!Select [0, !ImportValue subnets]", "'?'")]
    [InlineData("{ 'Fn::GetAtt': [X, Arn] }", "'?'")]
    [InlineData("!ImportValue elsewhere", "'?'")]
    public void Intrinsic_functions_are_evaluated(string written, string value) =>
        Assert.Equal(
            [$"X {{'V':{value}}}"],
            ReadResources($"  X:\n    Type: AWS::SNS::Topic\n    Properties:\n      V: {written}")
        );

    [Fact]
    public void A_loop_creates_resources_and_a_condition_removes_one() =>
        Assert.Equal(
            ["Ta {'V':'a'}", "Tb {'V':'b'}"],
            ReadResources(
                """
                  Fn::ForEach::All: [N, !Ref Names, { 'T${N}': { Type: 'AWS::SNS::Topic', Properties: { V: !Ref N } } }]
                  Gone: { Type: 'AWS::SNS::Topic', Condition: Never }
                """
            )
        );

    [Fact]
    public void Globals_are_merged_and_their_lists_come_first() =>
        Assert.Equal(
            ["F {'Environment':{'Variables':{'A':'a','B':'b'}},'Layers':['first','own']}"],
            ReadResources(
                "  F: { Type: 'AWS::Serverless::Function', Properties: { Layers: [own], Environment: { Variables: { B: b } } } }"
            )
        );

    [Fact]
    public void A_nested_stack_is_found_by_its_URL_suffix_and_provides_its_outputs() =>
        Assert.Equal(
            ["Inner/T {'V':'prod'}", "X {'V':'prod!'}"],
            ReadResources(
                """
                  Inner: { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: !Sub 'https://${Open}/v1/parts/inner.yaml', Parameters: { P: !Ref Stage } } }
                  X: { Type: 'AWS::SNS::Topic', Properties: { V: !GetAtt Inner.Outputs.O } }
                """,
                (
                    "parts/inner.yaml",
                    "Parameters: { P: { Type: String } }\nResources: { T: { Type: 'AWS::SNS::Topic', Properties: { V: !Ref P } } }\nOutputs: { O: { Value: !Sub '${P}!' } }"
                )
            )
        );

    [Fact]
    public void A_missing_nested_template_is_a_gap_even_if_a_sibling_folder_has_a_file_of_that_name()
    {
        const string Stack =
            "  Inner: { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: 'https://files.example.com/services/orders/stack.yaml' } }";
        using var tree = new TempTree([
            ("main.yaml", Head + Stack),
            ("services/billing/stack.yaml", "Resources: { T: { Type: 'AWS::SNS::Topic' } }"),
        ]);

        Assert.Contains(ManifestReader.Read(new() { Root = tree.Root }, TestContext.Current.CancellationToken).Gaps, gap =>
            gap.Reason.Contains("the template of the stack 'Inner'", StringComparison.Ordinal)
        );
    }

    private static string[] ReadResources(string text, params (string, string)[] more)
    {
        using var tree = new TempTree([("main.yaml", Head + text), .. more]);
        var made = CloudEvaluationHelpers.Evaluate(tree, CloudFormat.CloudFormation);
        Assert.Empty(made.Evaluation.Gaps);
        return [.. made.Resources.Select(r => $"{r.Label} {made.FormatValue(r.Properties)}".Replace('"', '\''))];
    }
}
