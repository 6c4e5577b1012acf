using System.Xml.Linq;

namespace Spof.Tool.Tests;

public sealed class ToolRuntimeTests
{
    /// <summary>The runtime graph lets musl fall back to glibc, whose native build does not start on Alpine.</summary>
    [Fact]
    public void Each_Linux_package_has_one_for_musl()
    {
        var project = XDocument.Load(Path.Join(Checkout.Root, "src/Spof.Tool/Spof.Tool.csproj"));
        var runtimes = project.Descendants("ToolPackageRuntimeIdentifiers").SelectMany(list => list.Value.Split(';')).ToList();

        var forGlibc = runtimes.Where(runtime => runtime.Split('-') is ["linux", _]).ToList();

        Assert.NotEmpty(forGlibc);
        Assert.All(forGlibc, runtime => Assert.Contains(runtime.Replace("linux-", "linux-musl-"), runtimes));
    }
}
