using Spof.Manifests.Owners;
using Spof.Model;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Fleets;

/// <summary>Tests file ownership, which comes from spof.yml, then Backstage, then CODEOWNERS.</summary>
public sealed class OwnerTests
{
    [Theory]
    [InlineData("* @all\n*.cs @dev @ann # both", "src/a/Program.cs", "@dev @ann")]
    [InlineData("*.cs @dev\n* @all", "src/a/Program.cs", "@all")]
    [InlineData("* @all\ndeploy/ @sre", "shop/deploy/k8s/a.yaml", "@sre")]
    [InlineData("* @all\n/deploy/ @sre", "shop/deploy/a.yaml", "@all")]
    [InlineData("* @all\n/deploy @sre", "deploy/k8s/a.yaml", "@sre")]
    [InlineData("* @all\ndeploy/ @sre", "deploy", "@all")]
    [InlineData("* @all\ndeploy/* @sre", "deploy/a.yaml", "@sre")]
    [InlineData("* @all\ndeploy/* @sre", "deploy/k8s/a.yaml", "@all")]
    [InlineData("* @all\n**/charts @sre", "a/b/charts/c/values.yaml", "@sre")]
    [InlineData("* @all\n/vendor/", "vendor/a.cs", null)]
    [InlineData("[Operations][2] @sre\n/deploy/\nmy\\ app/ @ann", "deploy/a.yaml", "@sre")]
    [InlineData("[Operations][2] @sre\n/deploy/\nmy\\ app/ @ann", "my app/a.cs", "@ann")]
    [InlineData("# * @all", "a.cs", null)]
    public void The_last_matching_CODEOWNERS_pattern_determines_the_owners(string text, string path, string? owners) =>
        Assert.Equal(owners, new CodeOwners(text).GetOwners(path));

    [Theory]
    [InlineData("owner: board", "desk: shop, audit: law", "board", "board")]
    [InlineData("", "desk: shop", "shop", "shop")]
    [InlineData("", "desk: shop, other: law", "shop", "@ops")]
    [InlineData("", "", "@all", "@ops")]
    public async Task The_more_specific_source_of_ownership_wins(string settings, string entities, string ofDesk, string ofAudit)
    {
        var catalog = entities
            .Split(", ", StringSplitOptions.RemoveEmptyEntries)
            .Select(e => e.Split(": "))
            .Select(e =>
                $"apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata: {{ name: {e[0]} }}\nspec: {{ owner: {e[1]} }}\n"
            );
        using var company = new RepositorySet().AddRepository(
            "shop",
            new SmallSystem()
                .Deploy("desk", 1)
                .Deploy("audit", 1)
                .AddFile("spof.yml", settings)
                .AddFile("catalog-info.yaml", string.Join("---\n", catalog))
                .AddFile(".github/CODEOWNERS", "* @all\naudit.yaml @ops")
                .AddFile("docs/CODEOWNERS", "* @nobody")
        );

        var system = (await company.MergeAsync()).System;

        Assert.Equal(
            [("shop", ofAudit), ("shop", ofDesk)],
            system.Targets[0].Components.Select(new OwnershipResolver(system).FindByComponent).Select(whose => whose!.Value)
        );
    }
}
