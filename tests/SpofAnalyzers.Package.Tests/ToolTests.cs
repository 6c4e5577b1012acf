using System.IO.Compression;
using System.Xml.Linq;

namespace SpofAnalyzers.Package.Tests;

/// <summary>The tool as people get it: what is in its packages, and that each way to install it gives a <c>spof</c> that scans.</summary>
public sealed class ToolTests(PackedTool tool, PackedPackage analyzers) : IClassFixture<PackedTool>
{
    private const string Assemblies = """
        Markdig.dll
        Microsoft.Build.Framework.dll
        Microsoft.Build.Locator.dll
        Microsoft.Build.Utilities.Core.dll
        Microsoft.CodeAnalysis.CSharp.dll
        Microsoft.CodeAnalysis.dll
        Microsoft.Extensions.AI.Abstractions.dll
        Microsoft.Extensions.DependencyInjection.Abstractions.dll
        Microsoft.Extensions.Logging.Abstractions.dll
        Microsoft.NET.StringTools.dll
        Microsoft.VisualStudio.SolutionPersistence.dll
        ModelContextProtocol.Core.dll
        NuGet.Frameworks.dll
        NuGet.Versioning.dll
        Spof.Analysis.dll
        Spof.Code.dll
        Spof.Files.dll
        Spof.Linking.dll
        Spof.Manifests.dll
        Spof.Model.dll
        Spof.Reporting.dll
        SpofAnalyzers.dll
        StructuredLogger.dll
        System.CommandLine.dll
        System.IO.Pipelines.dll
        System.Text.Encodings.Web.dll
        System.Text.Json.dll
        YamlDotNet.dll
        spof.deps.json
        spof.dll
        spof.runtimeconfig.json
        """;

    private static readonly string Executable = OperatingSystem.IsWindows() ? "spof.exe" : "spof";

    private static readonly string Sample = Path.Combine(Checkout.Root, "samples", "FragileShop");

    public static TheoryData<string> Packages => ["", PackedTool.Runtime, "any"];

    /// <summary>No symbols, no documentation files, nothing for the desktop, no files of other runtimes.</summary>
    [Theory]
    [MemberData(nameof(Packages))]
    public void A_package_holds_what_a_scan_needs_and_nothing_else(string runtime)
    {
        using var package = ZipFile.OpenRead(tool.Package(runtime));
        var program = PackedTool.Program(runtime);
        string[] wanted = runtime switch
        {
            "" => ["tools/any/any/DotnetToolSettings.xml"],
            "any" =>
            [
                .. Assemblies.ReplaceLineEndings("\n").Split('\n').Append("DotnetToolSettings.xml").Select(f => program + f),
            ],
            _ when PackedTool.IsNative => [program + "DotnetToolSettings.xml", program + Executable],
            _ =>
            [
                .. Assemblies
                    .ReplaceLineEndings("\n")
                    .Split('\n')
                    .Append("DotnetToolSettings.xml")
                    .Append(Executable)
                    .Select(f => program + f),
            ],
        };
        var libraries = package
            .Entries.Where(e => e.FullName.StartsWith(program + "libraries/", StringComparison.Ordinal))
            .ToArray();
        Assert.Equal(runtime.Length > 0, libraries.Any(e => e.Name == "StackExchange.Redis.dll"));
        Assert.All(libraries, e =>
            Assert.True(e.Name is "index.txt" or "THIRD-PARTY-NOTICES.txt" || Path.GetExtension(e.Name) == ".dll", e.FullName)
        );
        Assert.Equal(
            wanted.Concat(["README.md", "icon.png"]).Order(StringComparer.Ordinal),
            package
                .Entries.Except(libraries)
                .Select(e => e.FullName)
                .Where(f =>
                    !f.EndsWith(".nuspec", StringComparison.Ordinal)
                    && !f.StartsWith("_rels/", StringComparison.Ordinal)
                    && !f.StartsWith("package/", StringComparison.Ordinal)
                    && f != "[Content_Types].xml"
                )
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void The_work_of_others_that_it_runs_with_is_named_with_its_licence()
    {
        using var package = ZipFile.OpenRead(tool.Package("any"));
        using var reader = new StreamReader(package.GetEntry("tools/net10.0/any/libraries/THIRD-PARTY-NOTICES.txt")!.Open());
        var notices = reader.ReadToEnd().ReplaceLineEndings(" ");
        Assert.All(
            Assemblies
                .ReplaceLineEndings("\n")
                .Split('\n')
                .Where(a => Path.GetExtension(a) == ".dll" && !a.StartsWith("spof", StringComparison.OrdinalIgnoreCase)),
            a => Assert.Contains(" " + Path.GetFileNameWithoutExtension(a), notices, StringComparison.Ordinal)
        );
    }

    /// <summary>The SDK that installs the package chooses from this list.</summary>
    [Fact]
    public void The_package_that_people_name_leads_to_one_for_each_runtime()
    {
        using var package = ZipFile.OpenRead(tool.Package(""));
        using var settings = package.GetEntry("tools/any/any/DotnetToolSettings.xml")!.Open();
        var document = XDocument.Load(settings);
        Assert.Equal(["spof"], document.Descendants("Command").Select(c => c.Attribute("Name")!.Value));
        Assert.Equal(
            [(PackedTool.Runtime, PackedTool.Id + "." + PackedTool.Runtime), ("any", PackedTool.Id + ".any")],
            document
                .Descendants("RuntimeIdentifierPackage")
                .Select(p => (p.Attribute("RuntimeIdentifier")!.Value, p.Attribute("Id")!.Value))
        );
    }

    [Fact]
    public async Task It_installs_as_a_global_tool_and_scans()
    {
        var bin = Path.Combine(tool.Folder, "global", "bin");
        var installed = await tool.RunAsync(
            "global",
            "tool",
            "install",
            PackedTool.Id,
            "--version",
            tool.Version,
            "--tool-path",
            bin
        );
        Assert.True(installed.ExitCode == 0, installed.Output);
        Assert.True(
            File.Exists(
                Path.Combine(
                    bin,
                    ".store",
                    PackedTool.Id.ToLowerInvariant(),
                    tool.Version,
                    $"{PackedTool.Id}.{PackedTool.Runtime}".ToLowerInvariant(),
                    tool.Version,
                    PackedTool.Program(PackedTool.Runtime),
                    Executable
                )
            ),
            installed.Output
        );
        AssertScanned(await DotNet.RunProgramAsync(Path.Combine(bin, Executable), tool.Folder, "scan", Sample, "--no-cache"));
    }

    /// <summary>One person adds it to the repository, the next one restores it.</summary>
    [Fact]
    public async Task It_installs_as_a_tool_of_a_repository_and_scans()
    {
        foreach (
            var arguments in new[]
            {
                new[] { "new", "tool-manifest" },
                ["tool", "install", PackedTool.Id, "--version", tool.Version],
            }
        )
        {
            var prepared = await tool.RunAsync("first", arguments);
            Assert.True(prepared.ExitCode == 0, prepared.Output);
        }

        Directory.CreateDirectory(Path.Combine(tool.Folder, "next"));
        File.Copy(
            Directory.GetFiles(Path.Combine(tool.Folder, "first"), "dotnet-tools.json", SearchOption.AllDirectories).Single(),
            Path.Combine(tool.Folder, "next", "dotnet-tools.json")
        );
        var restored = await tool.RunAsync("next", "tool", "restore");
        Assert.True(restored.ExitCode == 0, restored.Output);
        AssertScanned(await tool.RunAsync("next", "spof", "scan", Sample, "--no-cache"));
    }

    /// <summary>What <c>dnx</c> does: the script beside the SDK calls this.</summary>
    [Fact]
    public async Task It_runs_once_without_being_installed() =>
        AssertScanned(
            await tool.RunAsync("once", "dnx", "--yes", $"{PackedTool.Id}@{tool.Version}", "scan", Sample, "--no-cache")
        );

    /// <summary>The portable one serves where a runtime has no package of its own. Neither misses what its package leaves out, not even to read the log of a build.</summary>
    [Fact]
    public async Task The_portable_one_and_that_of_this_runtime_say_the_same()
    {
        var project = Directory.CreateDirectory(Path.Combine(tool.Folder, "logged")).FullName;
        await File.WriteAllTextAsync(
            Path.Combine(project, "Shop.csproj"),
            """
            <Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net10.0</TargetFramework><OutputType>Exe</OutputType></PropertyGroup></Project>
            """,
            TestContext.Current.CancellationToken
        );
        await File.WriteAllTextAsync(
            Path.Combine(project, "Program.cs"),
            """
            var client = new System.Net.Http.HttpClient { BaseAddress = new System.Uri("https://api.stripe.com") };
            System.Console.WriteLine(await client.GetStringAsync("/v1/charges"));
            """,
            TestContext.Current.CancellationToken
        );
        var built = await tool.RunAsync("logged", "build", "-bl:build.binlog");
        Assert.True(built.ExitCode == 0, built.Output);

        var portable = await ScanAsync(Path.Combine(tool.Folder, "any", "tools", "net10.0", "any", "spof.dll"));
        Assert.Contains("\"loader\": \"binlog\"", portable.Json, StringComparison.Ordinal);
        Assert.Contains("api.stripe.com", portable.Explained, StringComparison.Ordinal);
        Assert.Equal(portable, await ScanAsync("dnx", "--yes", $"{PackedTool.Id}@{tool.Version}"));

        async Task<(string Json, string Explained)> ScanAsync(params string[] spof)
        {
            var result = Path.Combine(project, "spof.json");
            var scanned = await tool.RunAsync(
                "logged",
                [.. spof, "scan", project, "--binlog", Path.Combine(project, "build.binlog"), "-o", result]
            );
            Assert.True(scanned.ExitCode is 0 or 1, scanned.Output);
            var explained = await tool.RunAsync("logged", [.. spof, "explain", "api.stripe.com", "--from", result]);
            Assert.True(explained.ExitCode == 0, explained.Output);
            return (await File.ReadAllTextAsync(result, TestContext.Current.CancellationToken), explained.Output);
        }
    }

    /// <summary>A forge or a gallery shows the page of a package without the files around it.</summary>
    [Fact]
    public void Every_package_has_a_page_an_icon_and_links_that_lead_to_files_of_the_repository()
    {
        string[] packages = [tool.Package(""), .. Directory.GetFiles(analyzers.Feed, "SpofAnalyzers.*.nupkg")];
        Assert.Equal(3, packages.Length);
        foreach (var path in packages)
        {
            using var package = ZipFile.OpenRead(path);
            using var specification = package.Entries.Single(e => e.Name.EndsWith(".nuspec", StringComparison.Ordinal)).Open();
            var metadata = XDocument.Load(specification).Root!.Elements().Single().Elements().ToDictionary(e => e.Name.LocalName);
            Assert.Equal(
                ("MIT", "README.md", "icon.png"),
                (metadata["license"].Value, metadata["readme"].Value, metadata["icon"].Value)
            );
            Assert.NotNull(package.GetEntry("icon.png"));
            Assert.All(new[] { "description", "tags", "releaseNotes" }, name => Assert.NotEmpty(metadata[name].Value));
            Assert.Equal(metadata["projectUrl"].Value, metadata["repository"].Attribute("url")!.Value);

            using var reader = new StreamReader(package.GetEntry("README.md")!.Open());
            var page = reader.ReadToEnd();
            var pages = metadata["projectUrl"].Value + "/blob/HEAD/";
            var links = page.Split("](").Skip(1).Select(l => l[..l.IndexOf(')', StringComparison.Ordinal)]).ToArray();
            Assert.NotEmpty(links);
            Assert.All(links, link =>
            {
                Assert.StartsWith(pages, link, StringComparison.Ordinal);
                Assert.True(File.Exists(Path.Combine(Checkout.Root, link[pages.Length..].Split('#')[0])), link);
            });
        }
    }

    private static void AssertScanned(DotNetResult scanned)
    {
        Assert.True(scanned.ExitCode == 1, scanned.Output);
        Assert.Contains("orders-db", scanned.Output, StringComparison.Ordinal);
    }
}
