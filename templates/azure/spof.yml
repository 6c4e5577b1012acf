# Steps for Azure Pipelines. They require the tool manifest from 'spof init'.
parameters:
  - name: path
    default: "."
  - name: args
    default: ""
  # The restore runs the repository's MSBuild code. Use these steps in a job of their own, without secrets or service connections.
  - name: restore
    type: boolean
    default: true
steps:
  - task: UseDotNet@2
    inputs: { version: 10.x }
  # A pull request can read the cache of its target branch, but Azure Pipelines lets it write only its own. The agent empties its
  # temporary folder for each job, so a self-hosted agent keeps nothing from a pull request.
  - task: Cache@2
    displayName: Cache for spof
    inputs:
      path: $(Agent.TempDirectory)/spof-cache
      key: spof | "$(Agent.OS)" | "${{ parameters.path }}" | "$(Build.SourceVersion)"
      restoreKeys: spof | "$(Agent.OS)" | "${{ parameters.path }}"
  - displayName: Single points of failure
    env:
      SPOF_CACHE: $(Agent.TempDirectory)/spof-cache
      SCANNED: ${{ parameters.path }}
      RESTORE_PACKAGES: ${{ lower(parameters.restore) }}
      MORE_OPTIONS: ${{ parameters.args }}
    bash: |
      set -eu
      read -ra options <<<"--nologo $MORE_OPTIONS"
      # A pull request build checks out the merge commit. Its first parent is the base.
      if [ "$BUILD_REASON" = PullRequest ]; then
        base=$(git cat-file -p HEAD | awk '$1 == "parent" && !found++ { print $2 }')
        git cat-file -e "$base^{commit}" 2>/dev/null || echo "##vso[task.logissue type=warning]The base commit of this pull request is missing. Check out with fetchDepth 2."
        options+=("--since=git:$base")
      fi
      if [ "$RESTORE_PACKAGES" = true ]; then
        if [ -n "${SYSTEM_ACCESSTOKEN:-}" ] || git config --get-regexp '^http\..*extraheader$' >/dev/null; then
          echo "##vso[task.logissue type=warning]spof does not restore, because MSBuild could read the job's token. Remove persistCredentials and SYSTEM_ACCESSTOKEN."
        else
          options+=(--restore)
        fi
      fi
      reports=$AGENT_TEMPDIRECTORY/spof
      mkdir -p "$reports" "$SPOF_CACHE"
      dotnet tool restore
      code=0
      dotnet spof scan "$SCANNED" "${options[@]}" -o azure=- -o "$reports/spof.sarif" -o "$reports/spof.html" -o "$reports/spof.md" || code=$?
      if [ -f "$reports/spof.md" ]; then
        echo "##vso[task.uploadsummary]$reports/spof.md"
        echo "##vso[artifact.upload artifactname=CodeAnalysisLogs]$reports/spof.sarif"
        echo "##vso[artifact.upload artifactname=spof-report]$reports/spof.html"
      fi
      exit "$code"
