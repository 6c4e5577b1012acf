namespace Spof.Tool.Tests.Joins;

/// <summary>A finding points at the user's own files, and uses the names of their format.</summary>
public sealed class FindingLocationTests
{
    [Fact]
    public async Task A_finding_in_an_installed_module_is_at_its_call()
    {
        var system = new SmallSystem()
            .AddFile("main.tf", "\nmodule \"loans\" {\n  source = \"acme/db/aws\"\n}\n")
            .AddFile(
                ".terraform/modules/modules.json",
                """{ "Modules": [{ "Key": "loans", "Source": "acme/db/aws", "Dir": ".terraform/modules/loans" }] }"""
            )
            .AddFile(".terraform/modules/loans/db.tf", "resource \"aws_db_instance\" \"loans\" {\n  engine = \"postgres\"\n}\n");

        var finding = Assert.Single(await system.GetSinglePointsAsync());

        Assert.Equal("main.tf:2", $"{finding.PrimaryEvidence!.At}");
        Assert.Contains(finding.Chain, step => step.At.Path == ".terraform/modules/loans/db.tf");
        Assert.StartsWith("Set 'multi_az' to true", finding.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Advice_for_CloudFormation_has_no_Terraform_name()
    {
        var system = new SmallSystem().AddFile(
            "stack.yaml",
            "Resources:\n  Loans:\n    Type: AWS::RDS::DBInstance\n    Properties: { Engine: postgres }\n"
        );

        Assert.StartsWith(
            "Set 'MultiAZ' to true",
            Assert.Single(await system.GetSinglePointsAsync()).Fix,
            StringComparison.Ordinal
        );
    }
}
