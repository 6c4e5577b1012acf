namespace Spof.Benchmarks.Generation;

/// <summary>Generates project, solution and property files.</summary>
internal static class BuildTemplates
{
    public const string Properties = """
        <Project>
          <PropertyGroup>
            <TargetFramework>net11.0</TargetFramework>
            <Nullable>enable</Nullable>
            <ImplicitUsings>enable</ImplicitUsings>
            <NoWarn>$(NoWarn);NU1603;NU1608</NoWarn>
          </PropertyGroup>
        </Project>
        """;

    public const string NoTargets = "<Project />";

    /// <param name="analyzers">The ID and version of the analyzer packages that every project references.</param>
    public static string CreatePackageProps(IEnumerable<(string Id, string Version)> analyzers) =>
        $"""
            <Project>
              <PropertyGroup>
                <ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally>
              </PropertyGroup>
              <ItemGroup>
                <PackageVersion Include="Microsoft.Extensions.Http.Resilience" Version="11.1.0" />
                <PackageVersion Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="11.0.0" />
                <PackageVersion Include="StackExchange.Redis" Version="4.0.39" />
            {string.Join(
                '\n',
                analyzers.Select(a => $"""    <GlobalPackageReference Include="{a.Id}" Version="{a.Version}" />""")
            )}
              </ItemGroup>
            </Project>
            """;

    public const string SharedWebLibrary = """
        <Project Sdk="Microsoft.NET.Sdk">
          <ItemGroup>
            <FrameworkReference Include="Microsoft.AspNetCore.App" />
            <PackageReference Include="Microsoft.Extensions.Http.Resilience" />
          </ItemGroup>
        </Project>
        """;

    public static string CreateLibraryProject(IEnumerable<string> references) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <ItemGroup>
            {FormatReferences(references)}
              </ItemGroup>
            </Project>
            """;

    public static string CreateInfrastructureProject(IEnumerable<string> references) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <ItemGroup>
                <FrameworkReference Include="Microsoft.AspNetCore.App" />
                <PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" />
                <PackageReference Include="StackExchange.Redis" />
            {FormatReferences(references)}
              </ItemGroup>
            </Project>
            """;

    public static string CreateWebServiceProject(IEnumerable<string> references) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <ItemGroup>
            {FormatReferences(references)}
              </ItemGroup>
            </Project>
            """;

    public static string CreateSolution(IEnumerable<string> projects) =>
        $"""
            <Solution>
            {string.Join('\n', projects.Select(p => $"""  <Project Path="{p}" />"""))}
            </Solution>
            """;

    private static string FormatReferences(IEnumerable<string> names) =>
        string.Join('\n', names.Select(n => $"""    <ProjectReference Include="../{n}/{n}.csproj" />"""));
}
