using System.IO.Compression;
using Spof.EndToEnd.Tests.Packaging;
using Spof.Reporting;

[assembly: AssemblyFixture(typeof(PackedPackage))]

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>
/// Packs the packages once for all tests from the current build output, with a version that is not in any cache. Every test run
/// creates this fixture, so it packs nothing before <see cref="PackAsync"/> is called.
/// </summary>
public sealed class PackedPackage : IDisposable
{
    private readonly Lazy<Task> _packing;

    public PackedPackage() => _packing = new(PackProjectsAsync);

    public string Folder { get; } = Directory.CreateTempSubdirectory("spof-package-").FullName;

    public string Version { get; } = "0.0.1-t" + Guid.NewGuid().ToString("N")[..12];

    public string Feed => Path.Combine(Folder, "feed");

    /// <summary>Returns the folder that contains the files of a package.</summary>
    public string GetContentFolder(string id) => Path.Combine(Folder, id);

    /// <summary>Returns the public URL of a rule's page.</summary>
    public static string GetRulePageUrl(string rule) => $"{RuleBook.RepositoryUrl}/blob/HEAD/docs/rules/{rule}.md";

    public Task PackAsync() => _packing.Value;

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private async Task PackProjectsAsync()
    {
        foreach (var id in new[] { "SpofAnalyzers", "SpofAnalyzers.Annotations" })
        {
            var project = Path.Combine("src", id == "SpofAnalyzers" ? "SpofAnalyzers.Package" : id);
            var packed = await DotNet.RunAsync(
                Checkout.Root,
                Environment.GetEnvironmentVariable("NUGET_PACKAGES") ?? "",
                "pack",
                project,
                "-c",
                Checkout.Configuration,
                "--no-build",
                "-o",
                Feed,
                "-p:PackageVersion=" + Version
            );
            Assert.True(packed.ExitCode == 0, packed.Output);
            await ZipFile.ExtractToDirectoryAsync(Path.Combine(Feed, $"{id}.{Version}.nupkg"), GetContentFolder(id));
        }
    }
}
