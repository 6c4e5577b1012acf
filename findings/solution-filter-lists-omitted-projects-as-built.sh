#!/usr/bin/env bash
# MSBuild of the .NET SDK 10.0.401: in the build of a solution filter, CurrentSolutionConfigurationContents marks a project
# that the filter omits with BuildProjectInSolution="True", and SolutionFilterName is empty in the projects.
# A target that uses these properties cannot tell that the omitted project will not be built.
#
# Output seen:
#   built=Kept filter=[] solution=All.slnx
#   Omitted.csproj" BuildProjectInSolution="True"
#
# It needs only that SDK, which global.json pins.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

echo '{ "sdk": { "version": "10.0.401", "rollForward": "disable" } }' > global.json
for name in Kept Omitted; do
  cat > $name.csproj <<'XML'
<Project>
  <Target Name="Build">
    <Message Importance="high" Text="built=$(MSBuildProjectName) filter=[$(SolutionFilterName)] solution=$(SolutionFileName)" />
    <Message Importance="high" Text="$(CurrentSolutionConfigurationContents)" />
  </Target>
</Project>
XML
done
echo '<Solution><Project Path="Kept.csproj" /><Project Path="Omitted.csproj" /></Solution>' > All.slnx
echo '{ "solution": { "path": "All.slnx", "projects": ["Kept.csproj"] } }' > Part.slnf

seen=$(dotnet msbuild Part.slnf -tl:off | grep -oE 'built=.*|Omitted.csproj" BuildProjectInSolution="\w+"')
echo "$seen"
[ "$seen" = 'built=Kept filter=[] solution=All.slnx
Omitted.csproj" BuildProjectInSolution="True"' ]
