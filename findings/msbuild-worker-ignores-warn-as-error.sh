#!/usr/bin/env bash
# MSBuild of .NET SDK 10.0.401: a task on a worker node is not told of the -warnAsError switch. IBuildEngine8 answers false there
# and true in the main process, although both builds fail. In a parallel build, the node of a project therefore decides whether a
# task fails, and whether the steps after it mark the project as up to date.
#
# Output seen:
#   main: True, worker: False
#
# It needs the .NET 10 SDK.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

cat > check.proj <<'XML'
<Project>
  <UsingTask TaskName="Check" TaskFactory="RoslynCodeTaskFactory" AssemblyFile="$(MSBuildToolsPath)/Microsoft.Build.Tasks.Core.dll">
    <Task>
      <Code Type="Fragment" Language="cs">
        Log.LogWarning(null, "CHECK001", null, null, 0, 0, 0, 0, "A warning.");
        Log.LogMessage(MessageImportance.High, "answer=" + ((IBuildEngine8)BuildEngine).ShouldTreatWarningAsError("CHECK001"));
      </Code>
    </Task>
  </UsingTask>
  <Target Name="Build"><Check /></Target>
</Project>
XML

# The argument is 1 to run the project on a worker node. The build must fail.
get_answer() {
  if MSBUILDNOINPROCNODE=$1 dotnet msbuild check.proj -warnAsError:CHECK001 -terminalLogger:off -nodeReuse:false > log; then
    echo passed
  fi
  sed -n 's/.*answer=//p' log
}

seen="main: $(get_answer 0), worker: $(get_answer 1)"
echo "$seen"
[ "$seen" = 'main: True, worker: False' ]
