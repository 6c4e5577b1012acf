using Spof.Manifests.Tests.Scanning;

namespace Spof.Manifests.Tests.Renderers;

/// <summary>Tests less common features of Helm templates, without Helm.</summary>
public sealed class TemplateFeatureTests
{
    [Theory]
    [InlineData("""{{ template "size" .Values }}""", "8")]
    [InlineData("{{ if lt (int .Values.size) 9 }}2{{ else }}3{{ end }}", "2")]
    [InlineData("{{ if lt (int .Values.size) 8 }}2{{ else }}3{{ end }}", "3")]
    public void A_named_template_and_a_comparison_read_an_octal_value(string replicas, string expected)
    {
        var deployment = $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec:
              replicas: {{replicas}}
              template: { spec: { containers: [{ name: desk, image: desk }] } }
            """;
        using var tree = new TempTree(
            ("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }"),
            ("chart/values.yaml", "size: 010"),
            ("chart/templates/_size.tpl", """{{ define "size" }}{{ .size }}{{ end }}"""),
            ("chart/templates/desk.yaml", deployment)
        );

        Assert.Equal(expected, $"{tree.Read().Targets.Single().Workloads.Single().Instances}");
    }
}
