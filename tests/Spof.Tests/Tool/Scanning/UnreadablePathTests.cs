using System.Diagnostics;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>
/// Verifies that names and paths that few programs can handle are listed as gaps, and that the other files are read.
/// </summary>
public sealed class UnreadablePathTests
{
    private const string Compose = "services: { web: { image: nginx, ports: [ '80:80' ] } }";
    private const string Project = "<Project Sdk=\"Microsoft.NET.Sdk\" />";

    /// <summary>Creates a path of nested folders with 200-character names.</summary>
    private static string CreateDeepPath(int count, char letter) =>
        string.Join('/', Enumerable.Repeat(new string(letter, 200), count));

    [Fact]
    public async Task A_path_that_is_longer_than_the_system_allows_is_listed_as_not_read()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test uses the path limit of Linux.");
        using var folder = new TemporaryFolder()
            .WithFile("compose.yml", Compose)
            .WithFile("App/App.csproj", Project)
            .WithFile("App/A.cs", "class A;")
            .WithFile($"App/{CreateDeepPath(12, 'a')}/x.cs", "class X;")
            .WithFile($"{CreateDeepPath(12, 'b')}/x.csproj", Project)
            .WithFile($"{CreateDeepPath(12, 'b')}/x.yml", Compose);

        // Each half is within the path length limit, but the full path is not.
        var (half, whole) = (folder[CreateDeepPath(1, 'b')], folder[$"App/{CreateDeepPath(12, 'a')}/b"]);
        Directory.Move(half, whole);
        try
        {
            var (code, text, error) = await ShopFixture.RunAsync("scan", folder.Root, "-v", "detailed");

            Assert.Equal(1, code);
            Assert.DoesNotContain("internal error", error, StringComparison.Ordinal);
            Assert.Contains(
                "some paths in it are too long",
                string.Join(' ', text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)),
                StringComparison.Ordinal
            );
        }
        finally
        {
            Directory.Move(whole, half);
        }
    }

    [Fact]
    public async Task File_names_with_invalid_encoding_do_not_break_the_scan()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux allows names that are not valid text.");
        using var folder = new TemporaryFolder()
            .WithFile("compose.yml", Compose)
            .WithFile("web.yml", Compose)
            .WithFile("App.csproj", Project);
        using (
            var shell = Process.Start(
                new ProcessStartInfo(
                    "sh",
                    [
                        "-c",
                        "n=$(printf '\\377\\n\\033[31m.'); cp web.yml \"${n}yml\"; cp App.csproj \"${n}csproj\"; mkdir \"$n\"; cp web.yml \"$n\"",
                    ]
                )
                {
                    WorkingDirectory = folder.Root,
                }
            )!
        )
        {
            await shell.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        var (code, text, error) = await ShopFixture.RunAsync("scan", folder.Root, "-v", "detailed");

        // The runtime cannot represent these names, so it cannot delete the files either.
        using (
            var shell = Process.Start(
                new ProcessStartInfo("sh", ["-c", "rm -r \"$(printf '\\377')\"*"]) { WorkingDirectory = folder.Root }
            )!
        )
        {
            await shell.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        Assert.Equal(1, code); // The file that can be opened has a single instance.
        Assert.DoesNotContain("internal error", error, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', text);
        Assert.Contains("cannot be opened", text, StringComparison.Ordinal);
    }
}
