using Spof.Code.Exact;

namespace Spof.Code.Tests;

/// <summary>
/// Tests that this repository's projects are compiled with its own analyzers. Every rule that is enabled by default is a warning,
/// and warnings are errors.
/// </summary>
[EndToEnd]
public sealed class OwnAnalyzersTests
{
    /// <summary>
    /// The exempt projects. The analyzers cannot load themselves during their build, and the others have no code
    /// to analyze.
    /// </summary>
    private static readonly string[] Exempt =
    [
        "SpofAnalyzers",
        "SpofAnalyzers.Package",
        "SpofAnalyzers.Annotations",
        "Spof.ReferenceAssemblies.Packages",
    ];

    [Fact]
    public async Task Every_product_project_is_analyzed_with_the_strict_preset()
    {
        ProjectToEvaluate[] projects =
        [
            .. Directory
                .GetFiles(Checkout.GetPath("src"), "*.csproj", SearchOption.AllDirectories)
                .Where(p => !Exempt.Contains(Path.GetFileNameWithoutExtension(p)))
                .Select(p => new ProjectToEvaluate(p, TargetFramework: null)),
        ];
        var invocations = (
            await DesignTimeBuild.RunAsync(projects, Checkout.Root, r => r.Invocations, TestContext.Current.CancellationToken)
        ).Values.ToArray();

        Assert.True(projects.Length >= 8);
        Assert.Equal(
            projects.Select(p => p.Path).Order(StringComparer.Ordinal),
            invocations.Select(i => i.Project).Order(StringComparer.Ordinal)
        );
        Assert.All(invocations, i =>
        {
            Assert.Single(i.Arguments, a => IsOptionForFile(a, "/analyzer:", "SpofAnalyzers.dll"));
            Assert.Single(i.Arguments, a => IsOptionForFile(a, "/analyzerconfig:", "strict.globalconfig"));
            Assert.Contains(i.Arguments, a => a.StartsWith("/warnaserror+", StringComparison.Ordinal));
        });
    }

    private static bool IsOptionForFile(string argument, string option, string file) =>
        argument.StartsWith(option, StringComparison.Ordinal) && Path.GetFileName(argument[option.Length..].Trim('"')) == file;
}
