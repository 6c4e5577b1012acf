#!/usr/bin/env bash
# ICSharpCode.Decompiler 11.2.0, on code from the .NET 10 SDK: an async iterator of int or string is decompiled to "yield return".
# One of long stays a state machine, and no error is reported. A tool that reads the output finds no calls in that method.
# Seen: "Ints=True Strings=True Longs=False errors=0".
#
# Needs the .NET 10 SDK.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > Probe.csproj <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><OutputType>Exe</OutputType><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
  <ItemGroup><PackageReference Include="ICSharpCode.Decompiler" Version="[11.2.0.10050]" /></ItemGroup>
</Project>
XML
cat > Program.cs <<'CS'
using ICSharpCode.Decompiler;
using ICSharpCode.Decompiler.CSharp;

var decompiler = new CSharpDecompiler(typeof(Ints).Assembly.Location, new DecompilerSettings());
foreach (var name in new[] { "Ints", "Strings", "Longs" })
{
    Console.Write($"{name}={decompiler.DecompileTypeAsString(new(name)).Contains("yield return")} ");
}

Console.WriteLine($"errors={decompiler.Errors.Count}");

class Ints { public async IAsyncEnumerable<int> Read(Task<int> item) { yield return await item; } }
class Strings { public async IAsyncEnumerable<string> Read(Task<string> item) { yield return await item; } }
class Longs { public async IAsyncEnumerable<long> Read(Task<long> item) { yield return await item; } }
CS
dotnet build --configuration Release --packages "$work/packages" --output out >build.log 2>&1 || { cat build.log; exit 1; }

seen=$(dotnet out/Probe.dll)
echo "ICSharpCode.Decompiler 11.2.0"
echo "$seen"
[ "$seen" = "Ints=True Strings=True Longs=False errors=0" ] || { echo "This has changed."; exit 1; }
