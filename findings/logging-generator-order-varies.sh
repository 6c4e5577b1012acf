#!/usr/bin/env bash
# Microsoft.Extensions.Logging.Abstractions 10.0.12: the LoggerMessage generator writes the classes of a project in another order in each
# compilation. A deterministic build of unchanged source therefore gives another assembly, and a cache that hashes generated code misses.
# Seen: "same lines, different order".
#
# Needs the .NET 10 SDK.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > Logs.csproj <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><TargetFramework>net10.0</TargetFramework><EmitCompilerGeneratedFiles>true</EmitCompilerGeneratedFiles></PropertyGroup>
  <ItemGroup><PackageReference Include="Microsoft.Extensions.Logging.Abstractions" Version="[10.0.12]" /></ItemGroup>
</Project>
XML
for number in $(seq 12); do
  cat > "Log$number.cs" <<CS
using Microsoft.Extensions.Logging;
namespace Area$number;
static partial class Log { [LoggerMessage(1, LogLevel.Information, "Started")] public static partial void Started(ILogger logger); }
CS
done
for run in 1 2 3; do
  dotnet build --packages "$work/packages" --no-incremental >build.log 2>&1 || { cat build.log; exit 1; }
  generated=$(find obj -name LoggerMessage.g.cs)
  cksum < "$generated" >> texts
  sort "$generated" | cksum >> lines
  cksum < obj/Debug/net10.0/Logs.dll >> assemblies
done

count() { sort -u "$1" | wc -l; }
seen="another result"
if [ "$(count lines)" -eq 1 ] && [ "$(count texts)" -gt 1 ] && [ "$(count assemblies)" -gt 1 ]; then seen="same lines, different order"; fi
echo "Microsoft.Extensions.Logging.Abstractions 10.0.12"
echo "$seen"
[ "$seen" = "same lines, different order" ] || { echo "This has changed."; exit 1; }
