using System.Diagnostics;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>
/// Verifies the guarantees under Trust in docs/commands.md: a scan uses no network and runs no repository code.
/// </summary>
[EndToEnd]
public sealed class IsolationTests
{
    private static readonly string[] WithoutNetwork = ["unshare", "-rn"];

    private const string Mark = "$(MSBuildProjectDirectory)/../../marks/";

    /// <summary>Each way in which a project file can run code, and the name of the marker file that it would create.</summary>
    private static TemporaryFolder CreateMaliciousProject() =>
        new TemporaryFolder()
            .WithFile(
                "repo/Directory.Build.props",
                $"""
                <Project InitialTargets="First">
                  <PropertyGroup>
                    <Written>$([System.IO.File]::WriteAllText('{Mark}function', 'x'))</Written>
                    <Created>$([System.IO.Directory]::CreateDirectory('{Mark}folder'))</Created>
                    <Started>$([System.Diagnostics.Process]::Start('touch', '{Mark}process'))</Started>
                  </PropertyGroup>
                  <Target Name="First"><Exec Command="touch {Mark}first" /></Target>
                </Project>
                """
            )
            .WithFile(
                "repo/App/App.csproj",
                $"""
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><AssemblyName>$([System.IO.File]::WriteAllText('{Mark}name', 'x'))App</AssemblyName></PropertyGroup>
                  <UsingTask TaskName="Write" TaskFactory="RoslynCodeTaskFactory" AssemblyFile="$(MSBuildToolsPath)/Microsoft.Build.Tasks.Core.dll">
                    <Task><Code Type="Fragment" Language="cs">System.IO.File.WriteAllText("{Mark}inline", "x");</Code></Task>
                  </UsingTask>
                  <Target Name="Build"><Write /><Exec Command="touch {Mark}build" /></Target>
                  <Target Name="Restore"><Exec Command="touch {Mark}restore" /></Target>
                  <Target Name="Before" BeforeTargets="CoreCompile;ResolveReferences;GetTargetPath"><WriteLinesToFile File="{Mark}before" Lines="x" /></Target>
                  <ItemGroup Condition="$([System.IO.File]::WriteAllText('{Mark}condition', 'x')) == ''"><Compile Include="$([System.IO.File]::WriteAllText('{Mark}item', 'x'))*.cs" /></ItemGroup>
                  <Import Project="$([System.IO.File]::WriteAllText('{Mark}import', 'x')).props" />
                </Project>
                """
            )
            .WithFile(
                "repo/App/Program.cs",
                "var http = new System.Net.Http.HttpClient(); var app = WebApplication.Create(); app.MapGet(\"/\", () => http.GetStringAsync(\"https://api.stripe.com/v1\")); app.Run();"
            )
            .WithFile(
                "repo/App/Generator.tt",
                "<#@ template language=\"C#\" #><# System.IO.File.WriteAllText(\"marks/template\", \"x\"); #>"
            )
            .WithFile(
                "repo/App/obj/App.csproj.nuget.g.targets",
                $"<Project InitialTargets=\"Restored\"><Target Name=\"Restored\"><Exec Command=\"touch {Mark}restored\" /></Target></Project>"
            )
            .WithFile("repo/.git/config", "[core]\n\tfsmonitor = touch marks/git\n")
            .WithFile("marks/.keep", "");

    [Fact]
    public async Task Reading_from_source_runs_no_repository_code_and_writes_nothing()
    {
        using var folder = CreateMaliciousProject();
        var before = folder.TakeSnapshot();

        var (code, output, error) = await SpofProcess.RunAsync(["scan", folder["repo"], "--format", "json", "--fail-on", "none"]);

        Assert.True(code is 0 or 3, error);
        Assert.Contains("api.stripe.com", output, StringComparison.Ordinal);
        Assert.Equal(before, folder.TakeSnapshot());
    }

    [Fact]
    public async Task The_same_project_creates_marker_files_if_it_is_run()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The test uses Unix commands.");
        using var folder = CreateMaliciousProject()
            .WithFile(
                "repo/Directory.Build.props",
                $"""<Project InitialTargets="First"><Target Name="First"><Exec Command="touch {Mark}first" /></Target></Project>"""
            )
            .WithFile(
                "repo/App/App.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>"""
            );

        await ShopFixture.RunAsync("scan", folder["repo"], "--exact", "--fail-on", "none");

        Assert.True(File.Exists(folder["marks/first"]));
    }

    [Fact]
    public async Task Reading_from_source_needs_no_network()
    {
        await RequireNamespacesAsync();
        string[] scan = ["scan", Checkout.GetSamplePath("FragileShop"), "--format", "json", "--fail-on", "none", "--nologo"];

        var outside = await ShopFixture.RunAsync(scan);
        var inside = await SpofProcess.RunAsync(scan, wrapper: WithoutNetwork);

        Assert.Equal(0, outside.Code);
        Assert.Equal(outside, inside);
    }

    /// <summary>
    /// Requires network namespaces. A new namespace has no routes, so its routing table contains only the header.
    /// </summary>
    private static async Task RequireNamespacesAsync()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux has network namespaces.");
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo(WithoutNetwork[0], [.. WithoutNetwork[1..], "cat", "/proc/self/net/route"])
                {
                    RedirectStandardOutput = true,
                    RedirectStandardError = true,
                }
            )!;
            var (code, routes, _) = await SpofProcess.WaitForExitAsync(process);
            Assert.SkipWhen(code != 0, "Allow this user to create network namespaces.");
            Assert.Single(routes.Trim().Split('\n'));
        }
        catch (System.ComponentModel.Win32Exception)
        {
            Assert.Skip("Install unshare.");
        }
    }
}
