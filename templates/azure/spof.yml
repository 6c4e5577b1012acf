# A job for Azure Pipelines. It is separate, because installing the SDK hides the agent's own .NET from all later steps.
parameters:
  # Write %24 for a dollar sign, and %25 for a percent sign.
  - name: path
    default: "."
  - name: args
    default: ""
  # The restore runs the repository's MSBuild code, as a user that cannot read the job's token. It requires Linux and sudo.
  - name: restore
    type: boolean
    default: false
  - name: version
    default: 0.1.0
  # Each scanned folder needs a job with its own name.
  - name: job
    default: spof
jobs:
  - job: ${{ parameters.job }}
    steps:
      - checkout: self
        fetchDepth: 2
      - task: UseDotNet@2
        inputs: { version: 11.x }
      # A pull request can read the cache of its target branch, but Azure Pipelines lets it write only its own. The agent empties its
      # temporary folder for each job, so a self-hosted agent keeps nothing from a pull request.
      - task: Cache@2
        displayName: Cache for spof
        inputs:
          path: $(Agent.TempDirectory)/spof-cache
          key: spof | "$(Agent.OS)" | "${{ parameters.job }}" | "$(Build.SourceVersion)"
          restoreKeys: spof | "$(Agent.OS)" | "${{ parameters.job }}"
      - displayName: Single points of failure
        env:
          SPOF_CACHE: $(Agent.TempDirectory)/spof-cache
          SCANNED: ${{ parameters.path }}
          RESTORE_PACKAGES: ${{ lower(parameters.restore) }}
          MORE_OPTIONS: ${{ parameters.args }}
          TOOL_VERSION: ${{ parameters.version }}
        bash: |
          set -euo pipefail
          read -ra options <<<"--nologo $MORE_OPTIONS"
          # A pull request build checks out the merge commit. Its first parent is the base.
          if [ "$BUILD_REASON" = PullRequest ]; then
            base=$(git cat-file -p HEAD | awk '$1 == "parent" && !found++ { print $2 }')
            git cat-file -e "$base^{commit}" 2>/dev/null || GIT_TERMINAL_PROMPT=0 git fetch --quiet --no-tags --depth=1 origin "$base" || true
            options+=("--since=git:$base")
          fi
          reports=$AGENT_TEMPDIRECTORY/spof
          work=$(mktemp -d)
          copy=$PWD
          mkdir -p "$reports" "$SPOF_CACHE"
          mkdir -m 700 "$work/cache"
          if [ -f "$SPOF_CACHE/cache.tar" ]; then cp "$SPOF_CACHE/cache.tar" "$work"; fi
          as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo --non-interactive "$@"; fi; }
          if [ "$RESTORE_PACKAGES" = true ] && as_root unshare --mount true; then
            options+=(--restore)
            user=61000
            copy=$work/checkout/${PWD##*/}
            mkdir -p "$copy"
            cp -a . "$copy"
            find "$copy/.git" -type f -name config -delete
            # Add the variables that your nuget.config uses.
            export -p | grep -iE '^declare -x (PATH|DOTNET_ROOT|(SPOF|NUGET_CERT|NuGetPackageSourceCredentials|SSL_CERT)_\w+|\w+_PROXY)=' >"$work/variables"
            as_root chown -hR "$user:$user" "$work"
            trap 'as_root rm -rf "$work"' EXIT
            # Later tasks receive the token. So the agent's files are hidden, its programs are read-only, and no process survives.
            hide_agent() {
              mount --bind /tmp /tmp
              mount -o remount,bind,ro /
              for path; do
                if [ -d "$path" ]; then mount -t tmpfs -o ro none "$path"; elif [ -f "$path" ]; then mount --bind /dev/null "$path"; fi
              done
            }
            printf -v hidden '%q ' "$PWD" "$AGENT_TEMPDIRECTORY" "$AGENT_WORKFOLDER/_tasks" "$AGENT_HOMEDIRECTORY"/{.credentials*,_diag}
            run() {
              as_root unshare --mount --pid --fork --mount-proc bash -ec "$(declare -f hide_agent); hide_agent $hidden"'; exec "$@"' - \
                setpriv --reuid=$user --regid=$user --clear-groups --no-new-privs env -i -C "$copy" HOME="$work" \
                bash -c '. ~/variables; SPOF_CACHE=~/cache exec "$@"' - "$@" </dev/null
            }
          else
            [ "$RESTORE_PACKAGES" != true ] || echo "##vso[task.logissue type=warning]spof does not restore, because MSBuild could read the job's token. Use a Linux agent with sudo."
            trap 'rm -rf "$work"' EXIT
            run() { SPOF_CACHE=$work/cache "$@"; }
          fi
          # The scan may log issues and set its result, but must not send other commands to the agent.
          filter_commands() { sed -E 's/##vso\[/##vso [/g; s/^##vso \[task.(logissue|complete) /##vso[task.\1 /'; }
          run tar -xf "$work/cache.tar" -C "$work/cache" 2>/dev/null || true
          # The installation runs outside the checkout, whose global.json may select an older SDK. The feeds of the checkout come last.
          install_spof() {
            run sh -c 'cd "$0" && exec "$@"' "$work" \
              dotnet tool install SpofAnalyzers.Tool --version "$TOOL_VERSION" --tool-path tool --ignore-failed-sources "$@" 2>&1 | filter_commands
          }
          install_spof || install_spof --configfile "$(find "$copy" -maxdepth 1 -iname nuget.config)"
          scanned=${SCANNED//%24/\$}
          code=0
          run "$work/tool/spof" scan "${scanned//%25/%}" "${options[@]}" -o azure=- -o "$work/spof.sarif" -o "$work/spof.html" -o "$work/spof.md" 2>&1 | filter_commands || code=$?
          for file in spof.sarif spof.html spof.md; do run cat "$work/$file" >"$reports/$file" 2>/dev/null || rm "$reports/$file"; done
          run tar -cf - -C "$work/cache" . >"$SPOF_CACHE/cache.tar" 2>/dev/null
          if [ -f "$reports/spof.md" ]; then
            echo "##vso[task.uploadsummary]$reports/spof.md"
            echo "##vso[artifact.upload artifactname=CodeAnalysisLogs]$reports/spof.sarif"
            echo "##vso[artifact.upload artifactname=spof-report]$reports/spof.html"
          fi
          exit "$code"
