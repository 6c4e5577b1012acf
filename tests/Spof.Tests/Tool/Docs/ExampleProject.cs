using Spof.Tool.Tests.Fixing;
using SpofAnalyzers.Tests.Docs;

namespace Spof.Tool.Tests.Docs;

/// <summary>Makes a web project of the example on the page of a code rule.</summary>
internal static class ExampleProject
{
    /// <summary>Returns the files of the "Bad" or "Good" example, by their paths in the project.</summary>
    public static IReadOnlyDictionary<string, string> ReadFiles(string rule, string section) =>
        RuleExample
            .Read(
                Checkout.GetPath("docs", "rules", rule + ".md"),
                Checkout.GetPath("tests", "SpofAnalyzers.Tests", "Docs", "Examples"),
                section
            )
            .Files;

    /// <summary>Creates the project <c>Shop</c>, which references all bundled libraries.</summary>
    public static FixFolder Create(IReadOnlyDictionary<string, string> files)
    {
        var references = File.ReadLines(Path.Join(AppContext.BaseDirectory, "libraries", "index.txt"))
            .Select(line => $"""<PackageReference Include="{line.Split('\t')[0]}" />""")
            .ToHashSet();
        var packages = references.ToList();
        var folder = new FixFolder();
        foreach (var (path, text) in files)
        {
            if (Path.GetExtension(path) == ".library")
            {
                var name = Path.GetFileNameWithoutExtension(path);
                folder.Add($"{name}/Api.cs", text).Add($"{name}/{name}.csproj", CreateProject("Microsoft.NET.Sdk", packages));
                references.Add($"""<ProjectReference Include="../{name}/{name}.csproj" />""");
            }
            else
            {
                folder.Add($"Shop/{path}", text);
            }
        }

        return folder.Add("Shop/Shop.csproj", CreateProject("Microsoft.NET.Sdk.Web", references));
    }

    private static string CreateProject(string sdk, IEnumerable<string> references) =>
        $"""
            <Project Sdk="{sdk}">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
              </PropertyGroup>
              <ItemGroup>{string.Concat(references)}</ItemGroup>
            </Project>
            """;
}
