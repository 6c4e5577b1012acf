using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests.Packages;

/// <summary>Compiles packages, and analyzes web programs that reference them.</summary>
internal sealed class PackagedProgram : IDisposable
{
    /// <summary>The line of <c>Program.cs</c> in which the setup code starts.</summary>
    public const int SetupLine = 2;

    private const string Usings = """
        using System;
        using System.Collections.Generic;
        using System.Net.Http;
        using System.Threading.Tasks;
        using Microsoft.AspNetCore.Builder;
        using Microsoft.AspNetCore.DataProtection;
        using Microsoft.AspNetCore.Http;
        using Microsoft.Extensions.Caching.Distributed;
        using Microsoft.Extensions.Configuration;
        using Microsoft.Extensions.DependencyInjection;
        using Microsoft.Extensions.Hosting;

        """;

    private static readonly MetadataReference[] Libraries =
    [
        .. File.ReadLines(Path.Join(AppContext.BaseDirectory, "refs.txt")).Select(path => MetadataReference.CreateFromFile(path)),
    ];

    private readonly Dictionary<string, MetadataReference> _packages = [];

    public Repository Repository { get; } = new();

    public OptimizationLevel Optimization { get; init; } = OptimizationLevel.Release;

    public string GetAssemblyPath(string id, string version = "1.0.0") =>
        Path.Join(Repository.Packages, id.ToLowerInvariant(), version, "lib", "net11.0", id + ".dll");

    /// <summary>Adds a package, which can use the earlier ones.</summary>
    public PackagedProgram AddPackage(string id, string source, string version = "1.0.0")
    {
        _packages.Remove(id);
        using var image = new MemoryStream();
        var options = new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, optimizationLevel: Optimization);
        var result = CSharpCompilation
            .Create(id, [CSharpSyntaxTree.ParseText(Usings + source)], [.. Libraries, .. _packages.Values], options)
            .Emit(image);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error)));
        var path = GetAssemblyPath(id, version);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, image.ToArray());
        _packages[id] = MetadataReference.CreateFromImage(image.ToArray());
        return this;
    }

    /// <summary>Adds a program that references one version of all packages.</summary>
    public PackagedProgram AddProgram(string setup, string routes, string name = "Web", string version = "1.0.0")
    {
        var references = _packages.Keys.Select(id => $"<PackageReference Include='{id}' Version='{version}' />");
        var project = $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup>
                <PackageReference Include="Microsoft.Extensions.Http.Resilience" Version="10.11.0" />
                <PackageReference Include="Microsoft.Extensions.Caching.StackExchangeRedis" Version="10.0.14" />
                {string.Concat(references)}
              </ItemGroup>
            </Project>
            """;
        var program =
            $"var builder = WebApplication.CreateBuilder(args);\n{setup}\nvar app = builder.Build();\n{routes}\napp.Run();";
        Repository.AddFile($"{name}/{name}.csproj", project).AddFile($"{name}/Program.cs", program);
        return this;
    }

    public async Task<CodeModel> ReadAsync(string? cache = null)
    {
        var model = await Repository.ReadAsync(cache: cache, cancellationToken: TestContext.Current.CancellationToken);
        Assert.DoesNotContain(model.Gaps, gap => gap.IsError);
        return model;
    }

    public void Dispose() => Repository.Dispose();
}

internal static class PackagedProgramResults
{
    /// <summary>Describes the dependencies of an entry point, as in "Hard api.mill.com", or returns "unknown" or "local".</summary>
    public static string Describe(this CodeModel model, string entryName)
    {
        var entry = model.Projects.SelectMany(project => project.Entries).Single(candidate => candidate.Name == entryName);
        var dependencies = model.Projects.SelectMany(project => project.Dependencies);
        var needs =
            from need in entry.Needs
            let dependency = dependencies.First(candidate => candidate.Id == need.Dependency)
            select $"{need.Level} {dependency.Address.Key ?? dependency.Address.Endpoints.FirstOrDefault()?.Host ?? dependency.Name}";
        return string.Join(", ", needs.Distinct().DefaultIfEmpty(entry.Unknowns.IsEmpty ? "local" : "unknown"));
    }
}
