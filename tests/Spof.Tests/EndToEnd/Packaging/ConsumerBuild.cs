namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>One solution of small projects that use the package, outside of the checkout, restored and built once for all tests.</summary>
public sealed class ConsumerBuild(PackedPackage package) : IAsyncLifetime
{
    /// <summary>The project that <c>dotnet new</c> created.</summary>
    public const string New = "New";

    private readonly string _root = Directory.CreateTempSubdirectory("spof-consumers-").FullName;

    public string Root => _root;

    /// <summary>A separate package folder, so that packages from earlier tests are not reused.</summary>
    public string Packages => Path.Combine(_root, "packages");

    /// <summary>The output of the build.</summary>
    public string Output { get; private set; } = "";

    public int ExitCode { get; private set; }

    /// <summary>Returns the diagnostics that the compiler reported in a project.</summary>
    internal IReadOnlyList<ReportedDiagnostic> GetDiagnostics(string project) =>
        ReportedDiagnostic.Read(Path.Combine(_root, project, "log.sarif"));

    /// <summary>Returns the severity that a rule was reported with, or null if the rule was not reported.</summary>
    internal string? GetSeverity(string project, string rule) =>
        GetDiagnostics(project).Where(r => r.Id == rule && !r.IsSuppressed).Select(r => r.Level).Distinct().SingleOrDefault();

    internal bool IsBuilt(string project) =>
        File.Exists(Path.Combine(_root, project, "bin", "Debug", "net11.0", project + ".dll"));

    public async ValueTask InitializeAsync()
    {
        await package.PackAsync();
        Write(
            "nuget.config",
            $"""
            <configuration>
              <packageSources>
                <add key="packed" value="{package.Feed}" />
              </packageSources>
            </configuration>
            """
        );
        Write(".editorconfig", "root = true\n");
        Write("Directory.Build.targets", "<Project />");
        Write("Directory.Packages.props", "<Project />");
        Write(
            "Directory.Build.props",
            $"""
            <Project>
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <UseAppHost>false</UseAppHost>
                <EnableNETAnalyzers>false</EnableNETAnalyzers>
                <ErrorLog>$(MSBuildProjectDirectory)/log.sarif,version=2.1</ErrorLog>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="SpofAnalyzers" Version="{package.Version}" PrivateAssets="all" />
                <PackageReference Include="SpofAnalyzers.Annotations" Version="{package.Version}" PrivateAssets="all" Condition="'$(MSBuildProjectName)' == 'Accepting'" />
              </ItemGroup>
            </Project>
            """
        );
        CatalogPackage.Write(package.Feed);
        Write("spof.catalog.json", """{ "thirdPartyHosts": { "partner-pay.internal": "partner" } }""");
        foreach (var consumer in Consumers.All)
        {
            consumer.Write(_root);
        }

        var made = await DotNet.RunAsync(_root, Packages, "new", "web", "--name", New, "--no-restore");
        Assert.True(made.ExitCode == 0, made.Output);
        Write(
            Path.Combine(New, "Directory.Build.props"),
            """
            <Project><Import Project="../Directory.Build.props" /><PropertyGroup><TreatWarningsAsErrors>true</TreatWarningsAsErrors></PropertyGroup></Project>
            """
        );

        Write(
            "Consumers.slnx",
            "<Solution>\n"
                + string.Concat(
                    Consumers.All.Select(c => c.Name).Append(New).Select(name => $"  <Project Path=\"{name}/{name}.csproj\" />\n")
                )
                + "</Solution>\n"
        );
        (ExitCode, Output) = await DotNet.RunAsync(_root, Packages, "build", "Consumers.slnx", "-c", "Debug", "-m:2");
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_root, recursive: true);
        return default;
    }

    private void Write(string name, string text) => File.WriteAllText(Path.Combine(_root, name), text);
}

/// <summary>The classes that share the built solution.</summary>
[CollectionDefinition(nameof(ConsumerBuild))]
public sealed class ConsumerBuildCollection : ICollectionFixture<ConsumerBuild>;
