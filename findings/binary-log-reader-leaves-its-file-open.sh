#!/usr/bin/env bash
# MSBuild.StructuredLogger 2.3.269: BinLogReader.ReadRecords(path) leaves the log open after a complete enumeration.
# The file closes when the caller casts the returned IEnumerable to IDisposable and disposes it. Until then, it cannot be opened
# for exclusive use.
#
# Output seen:
#   after the enumeration: locked
#   after Dispose: free
#
# It needs the .NET 10 SDK.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
export NUGET_PACKAGES=$folder/.packages

cat > Reader.csproj <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>net10.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="MSBuild.StructuredLogger" Version="[2.3.269]" />
  </ItemGroup>
</Project>
XML
cat > Program.cs <<'CS'
var records = new Microsoft.Build.Logging.StructuredLogger.BinLogReader().ReadRecords("msbuild.binlog");
foreach (var _ in records) { }
Console.WriteLine($"after the enumeration: {GetState()}");
((IDisposable)records).Dispose();
Console.WriteLine($"after Dispose: {GetState()}");

static string GetState()
{
    try
    {
        using var file = File.Open("msbuild.binlog", FileMode.Open, FileAccess.Write, FileShare.None);
        return "free";
    }
    catch (IOException)
    {
        return "locked";
    }
}
CS

dotnet build -bl --output out --verbosity quiet >&2
seen=$(dotnet out/Reader.dll)
echo "$seen"
[ "$seen" = 'after the enumeration: locked
after Dispose: free' ]
