#!/usr/bin/env bash
# Microsoft.CodeAnalysis.Workspaces.MSBuild 5.12.0, the workspace of dotnet format: adding a document to an SDK-style project also
# writes a Compile item. The SDK already includes the file, so the next build fails. A code fix cannot add a file in this host.
#
# Output seen:
#   NETSDK1022
#
# It needs the .NET 10 SDK.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir "$folder/check"
cd "$folder/check"
export NUGET_PACKAGES=$folder/packages

cat > Check.csproj <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>net10.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="Microsoft.CodeAnalysis.Workspaces.MSBuild" Version="[5.12.0]" />
    <PackageReference Include="Microsoft.CodeAnalysis.CSharp.Workspaces" Version="[5.12.0]" />
  </ItemGroup>
</Project>
XML
cat > Program.cs <<'CS'
using var workspace = Microsoft.CodeAnalysis.MSBuild.MSBuildWorkspace.Create();
var project = await workspace.OpenProjectAsync("../Library/Library.csproj");
workspace.TryApplyChanges(project.AddDocument("Added.cs", "class Added;").Project.Solution);
CS

dotnet new classlib --output ../Library >&2
dotnet build --output out --verbosity quiet >&2
seen=$(dotnet out/Check.dll && (dotnet build ../Library || true) | grep -o 'NETSDK1022' | sort -u)
echo "$seen"
[ "$seen" = 'NETSDK1022' ]
