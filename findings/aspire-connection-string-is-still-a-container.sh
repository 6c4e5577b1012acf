#!/usr/bin/env bash
# Aspire.Hosting 13.6.5, publish mode: a store marked with PublishAsConnectionString stays among the compute resources, which are what the
# environments for Compose, Kubernetes and Azure deploy. Who meant a cluster elsewhere gets one container. ExcludeFromManifest does take it out.
# Seen: "deployed: plain as-connection-string".
#
# Needs the .NET 10 SDK.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > Host.csproj <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><OutputType>Exe</OutputType><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
  <ItemGroup><PackageReference Include="Aspire.Hosting.Redis" Version="[13.6.5]" /></ItemGroup>
</Project>
XML
cat > Program.cs <<'CS'
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;

var builder = DistributedApplication.CreateBuilder(["--operation", "publish"]);
builder.AddRedis("plain");
builder.AddRedis("as-connection-string").PublishAsConnectionString();
builder.AddRedis("excluded").ExcludeFromManifest();
Console.WriteLine("deployed: " + string.Join(' ', new DistributedApplicationModel(builder.Resources).GetComputeResources().Select(r => r.Name)));
CS
dotnet build --packages "$work/packages" --output out >build.log 2>&1 || { cat build.log; exit 1; }

seen=$(dotnet out/Host.dll)
echo "Aspire.Hosting 13.6.5"
echo "$seen"
[ "$seen" = "deployed: plain as-connection-string" ] || { echo "This has changed."; exit 1; }
