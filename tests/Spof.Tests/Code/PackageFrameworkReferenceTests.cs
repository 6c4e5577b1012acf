using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

public sealed class PackageFrameworkReferenceTests
{
    [Theory]
    [InlineData("net6.0", true)]
    [InlineData("net12.0", false)]
    public void A_library_gets_the_framework_reference_of_its_package(string group, bool compiles)
    {
        using var repository = new Repository()
            .AddFile(
                "A.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
                  <ItemGroup><PackageReference Include="Acme.Web" Version="1.0.0" /></ItemGroup>
                </Project>
                """
            )
            .AddFile("A.cs", "record A(System.Net.Http.IHttpClientFactory Clients);")
            .AddPackage("Acme.Web", "1.0.0", "public class Web;")
            .AddPackageFile(
                "acme.web/1.0.0/acme.web.nuspec",
                $"""
                <package><metadata><frameworkReferences>
                  <group targetFramework="{group}"><frameworkReference name="Microsoft.AspNetCore.App" /></group>
                </frameworkReferences></metadata></package>
                """
            );

        Assert.Equal(compiles, repository.Compile("A.csproj").GetErrors().IsEmpty);
    }
}
