using System.IO.Compression;
using System.Text.Json;
using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests restore on request. The feed is a folder, so no network is needed.</summary>
[EndToEnd]
public sealed class RestoreTests
{
    private static string CreateProject(string version) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><RestorePackagesPath>$(MSBuildThisFileDirectory)../../packages</RestorePackagesPath></PropertyGroup>
              <ItemGroup><PackageReference Include="Acme.Client" Version="{version}" /></ItemGroup>
            </Project>
            """;

    /// <summary>Creates two projects and a feed with version 1.0.0 of the package that both reference.</summary>
    private static Repository CreateShop(string secondVersion = "1.0.0")
    {
        var repository = new Repository()
            .AddFile("One/One.csproj", CreateProject("1.0.0"))
            .AddFile("One/A.cs", "class A { void M() => Acme.Client.Call(); }")
            .AddFile("Two/Two.csproj", CreateProject(secondVersion))
            .AddFile("Two/A.cs", "class A { void M() => Acme.Client.Call(); }")
            .AddFile(
                "nuget.config",
                """<configuration><packageSources><clear /><add key="local" value="../outside/feed" /></packageSources></configuration>"""
            )
            .AddPackage(
                "Acme.Client",
                "1.0.0",
                "namespace Acme { public static class Client { public static void Call() { } } }"
            );

        // The harness creates an extracted package. A feed needs the same content as an archive.
        var nuspec = Path.Combine(repository.Packages, "acme.client", "1.0.0", "acme.client.nuspec");
        File.WriteAllText(
            nuspec,
            File.ReadAllText(nuspec)
                .Replace(
                    "<dependencies>",
                    "<authors>a</authors><description>d</description><dependencies>",
                    StringComparison.Ordinal
                )
        );
        Directory.CreateDirectory(Path.Combine(repository.Outside, "feed"));
        ZipFile.CreateFromDirectory(
            Path.Combine(repository.Packages, "acme.client", "1.0.0"),
            Path.Combine(repository.Outside, "feed", "acme.client.1.0.0.nupkg")
        );
        Directory.Delete(repository.Packages, recursive: true);
        return repository;
    }

    private static (string, int)[] GetPackages(CodeModel model) =>
        [.. model.Projects.Select(p => (p.AssemblyName, p.Load.PackagesResolved))];

    [Fact]
    public async Task Nothing_is_restored_unless_requested()
    {
        using var repository = CreateShop();

        var before = await repository.ReadAsync();
        Assert.Equal([("One", 0), ("Two", 0)], GetPackages(before));
        Assert.False(Directory.Exists(repository["One/obj"]));

        var after = await repository.ReadAsync(restores: true);
        Assert.Equal([("One", 1), ("Two", 1)], GetPackages(after));
        Assert.Empty(after.Gaps);
    }

    [Fact]
    public async Task A_failed_restore_is_reported_with_its_error_codes_and_other_projects_are_restored()
    {
        using var repository = CreateShop("9.0.0").AddFile("Three/Three.csproj", """<Project Sdk="Acme.Build.Sdk/1.0.0" />""");

        var model = await repository.ReadAsync(restores: true);

        Assert.Equal([("One", 1), ("Three", 0), ("Two", 0)], GetPackages(model));
        Assert.Equal(
            [
                "Three/Three.csproj:1 --restore: restore failed for this project (NU1503); some packages may be missing.",
                "Two/Two.csproj:1 --restore: restore failed for this project (NU1102); some packages may be missing.",
            ],
            model.Gaps.Where(g => g.IsError).Select(g => $"{g.At} {g.Reason}")
        );
    }

    [LongFact]
    public async Task An_exact_scan_reports_a_failed_restore_as_a_gap_of_that_project()
    {
        using var repository = CreateShop("9.0.0");
        Assert.DoesNotContain((await repository.ReadAsync(isExact: true)).Gaps, g => g.IsError);
        await repository.ReadAsync(restores: true);

        var model = await repository.ReadAsync(isExact: true);

        Assert.Equal(
            [
                "Two/Two.csproj:1 --exact: the last restore of the project failed (NU1102). Run 'dotnet restore' and fix its errors.",
            ],
            model.Gaps.Where(g => g.IsError).Select(g => $"{g.At} {g.Reason}")
        );
        Assert.Equal([("One", 1), ("Two", 0)], GetPackages(model));
        Assert.Equal(["Acme.Client"], model.Projects[1].Load.PackagesMissing);
    }

    [LongFact]
    public async Task An_exact_scan_reports_no_gap_for_a_restore_with_warnings()
    {
        // The feed has only 1.0.0, so NuGet takes that and warns (NU1603).
        using var repository = CreateShop("0.9.0");
        await repository.ReadAsync(restores: true);
        Assert.Contains("NU1603", File.ReadAllText(repository["Two/obj/project.assets.json"]), StringComparison.Ordinal);

        var model = await repository.ReadAsync(isExact: true);

        Assert.Empty(model.Gaps);
    }

    [Fact]
    public async Task An_unreachable_feed_does_not_fail_the_scan_and_its_password_is_not_shown()
    {
        using var repository = CreateShop()
            .AddFile(
                "nuget.config",
                """
                <configuration><packageSources><clear /><add key="local" value="http://user:hunter2hunter2@localhost:9/index.json" allowInsecureConnections="true" /></packageSources>
                <config><add key="http_retries" value="0" /></config></configuration>
                """
            );

        var model = await repository.ReadAsync(restores: true);

        Assert.Equal(2, model.Projects.Length);
        Assert.Contains(model.Gaps, g => g.IsError && g.Reason.Contains("(NU1301", StringComparison.Ordinal));
        Assert.DoesNotContain("hunter2", JsonSerializer.Serialize(model), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_SDK_skips_the_restore_and_is_reported()
    {
        using var repository = CreateShop()
            .AddFile("global.json", """{ "sdk": { "version": "99.0.100", "rollForward": "disable" } }""");

        var gap = Assert.Single((await repository.ReadAsync(restores: true)).Gaps, g => g.IsError);

        Assert.Equal(
            "global.json:1 --restore: the required .NET SDK is not installed; nothing is restored.",
            $"{gap.At} {gap.Reason}"
        );
    }

    [Fact]
    public async Task A_restore_stops_when_canceled()
    {
        using var repository = CreateShop();
        using var cancelled = new CancellationTokenSource();
        await cancelled.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            repository.ReadAsync(restores: true, cancellationToken: cancelled.Token)
        );

        Assert.False(Directory.Exists(repository["One/obj"]));
    }

    [LongFact]
    public async Task A_successful_restore_invalidates_the_cache_and_a_failed_one_is_reported_again()
    {
        using var repository = CreateShop("9.0.0");
        var cache = Path.Combine(repository.Root, "..", "cache");

        await repository.ReadAsync(cache: cache);
        var first = await repository.ReadAsync(cache: cache, restores: true);
        var second = await repository.ReadAsync(cache: cache, restores: true);

        Assert.Equal([("One", 1), ("Two", 0)], GetPackages(first));
        Assert.Equal(first.Gaps, second.Gaps);
        Assert.Contains(second.Gaps, g => g.Reason.Contains("NU1102", StringComparison.Ordinal));
    }
}
