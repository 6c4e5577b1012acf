using System.IO.Compression;
using System.Runtime.Versioning;
using System.Text.Json;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Commands;

namespace Spof.EndToEnd.Tests.Ecosystem;

/// <summary>Local repositories, fake builds and a work folder for <c>eng/ecosystem</c>.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class EcosystemFolder : IDisposable
{
    private readonly TemporaryFolder _folder;

    public EcosystemFolder()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The ecosystem check requires Linux or macOS.");
        _folder = new TemporaryFolder()
            .WithFile("list.csv", "repository,commit,quick,solution,production\n")
            .WithFile("ratings.csv", "repository,rule,location,component,rating,reason\n");
    }

    /// <summary>Gets the scans that the fake builds have run, each as "build repository".</summary>
    public string[] Scans => File.ReadAllLines(_folder["scans.log"]);

    /// <summary>Returns shell commands that print a first screen and a result, as a scan does.</summary>
    /// <param name="screen">The first screen.</param>
    /// <param name="findings">Each finding as "level rule component line".</param>
    public static string PrintResult(string screen, params string[] findings)
    {
        var result = new
        {
            coverage = new { share = 1 },
            codeFindings = Array.Empty<object>(),
            projects = Array.Empty<object>(),
            findings = findings
                .Select(finding => finding.Split(' '))
                .Select(parts => new
                {
                    level = parts[0],
                    ruleId = parts[1],
                    nodeName = parts[2],
                    chain = new[] { new { layer = "code", at = new { path = "a.cs", line = parts[3] } } },
                    message = "It fails.",
                    targetRole = "analyzed",
                }),
        };
        return $"echo '{screen}' >&2; echo '{JsonSerializer.Serialize(result)}'";
    }

    /// <summary>Lists the repository <c>acme/NAME</c> at a commit that has two single instances. Its next commit has none.</summary>
    public async Task AddRepositoryAsync(string name, bool isQuick = false)
    {
        var clone = $"clones/acme/{name}";
        _folder.WithFile($"{clone}/app.yaml", ShopFixture.Manifest);
        var commit = await ExternalPrograms.CommitAsync(_folder[clone]);
        _folder.WithFile($"{clone}/app.yaml", "");
        await ExternalPrograms.CommitAsync(_folder[clone]);
        await File.AppendAllLinesAsync(_folder["list.csv"], [$"acme/{name},{commit},{(isQuick ? "yes" : "")},,yes"]);
    }

    /// <summary>Lists the repository <c>acme/NAME</c>, whose project references the package Acme.Client from a local feed.</summary>
    public async Task AddRestorableRepositoryAsync(string name)
    {
        _folder.WithFile(
            "package/Acme.Client.nuspec",
            "<package><metadata><id>Acme.Client</id><version>1.0.0</version></metadata></package>"
        );
        Directory.CreateDirectory(_folder["feed"]);
        await ZipFile.CreateFromDirectoryAsync(_folder["package"], _folder["feed/Acme.Client.1.0.0.nupkg"]);

        var clone = $"clones/acme/{name}";
        _folder.WithFile($"{clone}/global.json", """{ "sdk": { "version": "1.0.100" } }""");
        _folder.WithFile(
            $"{clone}/App.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net10.0</TargetFramework>
                <RestoreSources>{_folder["feed"]}</RestoreSources>
              </PropertyGroup>
              <ItemGroup><PackageReference Include="Acme.Client" Version="1.0.0" /></ItemGroup>
            </Project>
            """
        );
        var commit = await ExternalPrograms.CommitAsync(_folder[clone]);
        await File.AppendAllLinesAsync(_folder["list.csv"], [$"acme/{name},{commit},,App.csproj,"]);
    }

    public void AddRatings(params string[] rows) => File.AppendAllLines(_folder["ratings.csv"], rows);

    /// <summary>Writes an executable whose scan runs shell commands, in which <c>$repository</c> is the scanned one.</summary>
    public void WriteBuild(string name, string commands)
    {
        _folder.WithFile(
            name,
            $$"""
            #!/bin/sh
            [ "$1" = rules ] && exec echo '{ "rules": [{ "id": "SPOF1" }, { "id": "SPOF9" }] }'
            repository=$(basename "$PWD")
            echo "{{name}} $repository" >> '{{_folder["scans.log"]}}'
            {{commands}}
            """
        );
        File.SetUnixFileMode(_folder[name], UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public Task<(int Code, string Out, string Error)> RunAsync(params string[] arguments)
    {
        string[] options = ["--repos=clones", "--work=work", "--list=list.csv", "--ratings=ratings.csv", "--jobs=1"];
        var script = Checkout.GetPath("eng", "ecosystem");
        return ExternalPrograms.RunAsync(_folder.Root, ["python3", script, .. options, .. arguments]);
    }

    public void Dispose() => _folder.Dispose();
}
