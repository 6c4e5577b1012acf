using System.Diagnostics;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Names and paths that a file system holds and that few programs stand: listed, and the rest is read.</summary>
public sealed class OddPathTests
{
    private const string Compose = "services: { web: { image: nginx, ports: [ '80:80' ] } }";
    private const string Project = "<Project Sdk=\"Microsoft.NET.Sdk\" />";

    /// <summary>Folders in each other, with names of 200 letters.</summary>
    private static string Deep(int count, char letter) => string.Join('/', Enumerable.Repeat(new string(letter, 200), count));

    [Fact]
    public async Task A_path_that_is_longer_than_the_system_allows_is_listed_as_not_read()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The limit is that of Linux.");
        using var folder = new TemporaryFolder()
            .With("compose.yml", Compose)
            .With("App/App.csproj", Project)
            .With("App/A.cs", "class A;")
            .With($"App/{Deep(12, 'a')}/x.cs", "class X;")
            .With($"{Deep(12, 'b')}/x.csproj", Project)
            .With($"{Deep(12, 'b')}/x.yml", Compose);

        // Each half can be named, the whole cannot.
        var (half, whole) = (folder[Deep(1, 'b')], folder[$"App/{Deep(12, 'a')}/b"]);
        Directory.Move(half, whole);
        try
        {
            var (code, text, error) = await Shop.RunAsync("scan", folder.Root, "-v", "detailed");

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
    public async Task Names_that_are_no_text_do_no_harm()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Elsewhere names are text.");
        using var folder = new TemporaryFolder()
            .With("compose.yml", Compose)
            .With("web.yml", Compose)
            .With("App.csproj", Project);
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

        var (code, text, error) = await Shop.RunAsync("scan", folder.Root, "-v", "detailed");

        // The runtime cannot name them, and so not delete them either.
        using (
            var shell = Process.Start(
                new ProcessStartInfo("sh", ["-c", "rm -r \"$(printf '\\377')\"*"]) { WorkingDirectory = folder.Root }
            )!
        )
        {
            await shell.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        Assert.Equal(4, code); // Half of what is there could not be opened.
        Assert.DoesNotContain("internal error", error, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', text);
        Assert.Contains("cannot be opened", text, StringComparison.Ordinal);
    }
}
