using System.IO.Compression;
using System.Xml.Linq;
using Spof.Tool;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Verifies the contents of the tool packages, and that every installation method gives a working <c>spof</c>.</summary>
[EndToEnd]
public sealed class ToolTests(PackedTool tool, PackedPackage analyzers) : PackageTestBase(analyzers), IClassFixture<PackedTool>
{
    private const string Assemblies = """
        DiffPlex.dll
        Humanizer.dll
        ICSharpCode.Decompiler.dll
        Json.More.dll
        JsonPath.Net.dll
        Markdig.dll
        MessagePack.Annotations.dll
        MessagePack.dll
        Microsoft.Bcl.Cryptography.dll
        Microsoft.Build.Framework.dll
        Microsoft.Build.Locator.dll
        Microsoft.Build.Utilities.Core.dll
        Microsoft.CodeAnalysis.CSharp.Workspaces.dll
        Microsoft.CodeAnalysis.CSharp.dll
        Microsoft.CodeAnalysis.Workspaces.dll
        Microsoft.CodeAnalysis.dll
        Microsoft.Extensions.AI.Abstractions.dll
        Microsoft.Extensions.Configuration.FileExtensions.dll
        Microsoft.Extensions.Configuration.Json.dll
        Microsoft.Extensions.Configuration.UserSecrets.dll
        Microsoft.Extensions.Configuration.dll
        Microsoft.Extensions.FileProviders.Physical.dll
        Microsoft.Extensions.FileSystemGlobbing.dll
        Microsoft.IdentityModel.Abstractions.dll
        Microsoft.IdentityModel.JsonWebTokens.dll
        Microsoft.IdentityModel.Logging.dll
        Microsoft.IdentityModel.Tokens.dll
        Microsoft.NET.StringTools.dll
        Microsoft.OpenApi.dll
        Microsoft.VisualStudio.SolutionPersistence.dll
        Microsoft.VisualStudio.Threading.dll
        Microsoft.VisualStudio.Validation.dll
        ModelContextProtocol.Core.dll
        Mono.Cecil.Mdb.dll
        Mono.Cecil.Pdb.dll
        Mono.Cecil.Rocks.dll
        Mono.Cecil.dll
        Nerdbank.MessagePack.dll
        Nerdbank.Streams.dll
        Newtonsoft.Json.dll
        NuGet.Frameworks.dll
        NuGet.Versioning.dll
        PolyType.dll
        Spectre.Console.Ansi.dll
        Spectre.Console.dll
        Spof.Analysis.dll
        Spof.Code.dll
        Spof.Files.dll
        Spof.Fixing.dll
        Spof.Linking.dll
        Spof.Manifests.dll
        Spof.Model.dll
        Spof.Proving.dll
        Spof.Reporting.dll
        SpofAnalyzers.CodeFixes.dll
        SpofAnalyzers.dll
        StreamJsonRpc.dll
        StructuredLogger.dll
        System.CommandLine.dll
        System.Composition.AttributedModel.dll
        System.Composition.Convention.dll
        System.Composition.Hosting.dll
        System.Composition.Runtime.dll
        System.Composition.TypedParts.dll
        Tomlyn.dll
        YamlDotNet.dll
        spof.deps.json
        spof.dll
        spof.runtimeconfig.json
        """;

    private static readonly string Executable = OperatingSystem.IsWindows() ? "spof.exe" : "spof";

    private static readonly string Sample = Checkout.GetPath("samples", "FragileShop");

    public static TheoryData<string> Packages => ["", PackedTool.Runtime, "any"];

    /// <summary>A package must not contain symbols, documentation files, desktop files, or files for other runtimes.</summary>
    [LongTheory]
    [MemberData(nameof(Packages))]
    public void A_package_holds_what_a_scan_needs_and_nothing_else(string runtime)
    {
        using var package = ZipFile.OpenRead(tool.GetPackagePath(runtime));
        var program = PackedTool.GetToolFolder(runtime);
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

    [LongFact]
    public void Bundled_third_party_components_are_listed_with_their_licenses()
    {
        using var package = ZipFile.OpenRead(tool.GetPackagePath("any"));
        using var reader = new StreamReader(package.GetEntry("tools/net11.0/any/libraries/THIRD-PARTY-NOTICES.txt")!.Open());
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
    [LongFact]
    public void The_top_level_package_references_a_package_for_each_runtime()
    {
        using var package = ZipFile.OpenRead(tool.GetPackagePath(""));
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

    [LongFact]
    public async Task The_tool_installs_globally_and_scans()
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
                    PackedTool.GetToolFolder(PackedTool.Runtime),
                    Executable
                )
            ),
            installed.Output
        );
        AssertScanned(await DotNet.RunProgramAsync(Path.Combine(bin, Executable), tool.Folder, "scan", Sample, "--no-cache"));
    }

    /// <summary>One person adds it to the repository, the next one restores it.</summary>
    [LongFact]
    public async Task The_tool_installs_as_a_local_tool_and_scans()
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

    /// <summary>Runs the command that the SDK's <c>dnx</c> script calls.</summary>
    [LongFact]
    public async Task The_tool_runs_without_being_installed() =>
        AssertScanned(
            await tool.RunAsync("once", "dnx", "--yes", $"{PackedTool.Id}@{tool.Version}", "scan", Sample, "--no-cache")
        );

    /// <summary>
    /// The portable package is used for runtimes without their own package. Neither package needs the files that it omits, even
    /// to read a build log.
    /// </summary>
    [LongFact]
    public async Task The_portable_and_runtime_specific_tools_give_the_same_output()
    {
        var project = Directory.CreateDirectory(Path.Combine(tool.Folder, "logged")).FullName;
        await File.WriteAllTextAsync(
            Path.Combine(project, "Shop.csproj"),
            """
            <Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework><OutputType>Exe</OutputType></PropertyGroup></Project>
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

        var portable = await ScanAsync(Path.Combine(tool.Folder, "any", "tools", "net11.0", "any", "spof.dll"));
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

    /// <summary>A Git host or a package gallery shows the readme without the files around it.</summary>
    [LongFact]
    public void Every_package_has_a_readme_an_icon_and_valid_links_to_repository_files()
    {
        string[] packages = [tool.GetPackagePath(""), .. Directory.GetFiles(Package.Feed, "SpofAnalyzers.*.nupkg")];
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
                Assert.True(File.Exists(Checkout.GetPath(link[pages.Length..].Split('#')[0])), link);
            });
        }
    }

    private static void AssertScanned(DotNetResult scanned)
    {
        Assert.True(scanned.ExitCode == 1, scanned.Output);
        Assert.Contains("orders-db", scanned.Output, StringComparison.Ordinal);
    }
}
