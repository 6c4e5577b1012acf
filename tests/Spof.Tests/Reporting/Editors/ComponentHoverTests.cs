using Spof.Model;

namespace Spof.Reporting.Tests.Editors;

public sealed class ComponentHoverTests
{
    [Theory]
    [InlineData("deploy/orders-db.yaml", true)]
    [InlineData("README.md", false)]
    public void A_name_selects_a_component_only_in_a_manifest(string file, bool hasHover)
    {
        var hover = ComponentHover.Describe(Sample.CreateAssessment().System, new SourcePosition(file, 99), "checkout");

        Assert.Equal(hasHover, hover is not null);
    }

    [Fact]
    public void A_scanned_name_cannot_create_a_link()
    {
        var system = Sample.CreateAssessment().System;
        var evidence = Sample.CreateEvidence(EvidenceLayer.Manifest, "deploy/web.yaml", 3, "replicas: 3");
        var component = Sample.CreateWorkload("web") with { Name = "[web](command:run)", Evidence = [evidence] };
        var target = system.Targets[0] with { Components = system.Targets[0].Components.Add(component) };

        var hover = ComponentHover.Describe(system with { Targets = [target] }, evidence.At, word: "");

        Assert.StartsWith(@"**\[web\]", hover, StringComparison.Ordinal);
    }
}
