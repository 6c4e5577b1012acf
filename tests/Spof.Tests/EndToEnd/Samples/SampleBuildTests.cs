using Spof.Tool.Tests.Samples;

namespace Spof.EndToEnd.Tests.Samples;

/// <summary>The samples are not part of the solution, so only these tests compile them.</summary>
[EndToEnd]
public sealed class SampleBuildTests
{
    [LongTheory]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    public async Task A_sample_builds(string name)
    {
        using var sample = new SampleCopy(name);

        await sample.RunDotNetAsync("build");

        Assert.All(Directory.GetFiles(sample.Folder, "*.csproj", SearchOption.AllDirectories), project =>
            Assert.NotEmpty(
                Directory.GetFiles(sample.Folder, Path.GetFileNameWithoutExtension(project) + ".dll", SearchOption.AllDirectories)
            )
        );
    }
}
