#!/usr/bin/env bash
# The scan step of action.yml. It always succeeds, so the reports are uploaded. The last step of the action returns the exit code.
set -euo pipefail

# The installation runs outside the checkout, whose global.json may select an older SDK. The feeds of the checkout come last.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
install_spof() { (cd "$work" && dotnet tool install SpofAnalyzers.Tool --version "$TOOL_VERSION" --tool-path . --ignore-failed-sources "$@"); }
if [ -n "${TOOL_COMMAND:-}" ]; then
  read -ra tool <<<"$TOOL_COMMAND"
else
  tool=("$work/spof")
  install_spof || install_spof --configfile "$(find "$PWD" -maxdepth 1 -iname nuget.config)" || true
fi

scanned=${SCANNED//%24/\$}
read -ra options <<<"--sarif-titles finding ${MORE_OPTIONS:-}"

# A step cannot see the permissions of its job, so these checks only find the usual signs of a token that can write.
if [ "$RESTORE_PACKAGES" = true ]; then
  if [ "$COMMENT" = true ] || [ "$UPLOAD_SARIF" = true ]; then
    echo "::warning::spof does not restore in a job that publishes the results. Turn off 'comment' and 'upload-sarif'."
  elif [[ ! ${GITHUB_EVENT_NAME:-} =~ ^(push|pull_request|merge_group|schedule|workflow_dispatch)$ ]]; then
    echo "::warning::spof does not restore for this event, because it can run a pull request in the scope of the default branch."
  else
    options+=(--restore)
  fi
fi

base=$BASELINE
if [ "$base" = auto ]; then
  base=${BASE_SHA:-}
  # A pull request run checks out the merge commit. Its first parent can be newer than the base in the event.
  if [ -n "$base" ] && [[ ${GITHUB_REF:-} == refs/pull/*/merge ]] && [ "$(git rev-parse --verify HEAD)" = "${GITHUB_SHA:-}" ]; then
    base=$(git cat-file -p HEAD | awk '$1 == "parent" && !found++ { print $2 }')
  fi
  if [ -n "$base" ] && ! git cat-file -e "$base^{commit}" 2>/dev/null; then
    git fetch --quiet --no-tags --depth=1 origin "$base" || true
  fi
  # With this prefix, a file in the pull request cannot take the place of the commit.
  base=${base:+git:$base}
fi
case $base in
  '') ;;
  none) options+=(--ignore-baseline) ;;
  *) options+=("--since=$base") ;;
esac

mkdir -p "$REPORTS"
rm -f "$REPORTS/spof.json"
code=0
"${tool[@]}" scan "${scanned//%25/%}" "${options[@]}" -o github=- -o "$REPORTS/spof.sarif" -o "$REPORTS/spof.html" -o "$REPORTS/spof.json" \
  -o "$REPORTS/summary.md" -o "comment=$REPORTS/comment.md" || code=$?

# Without a result file, the scan did not run. The exit code cannot show that, because another command may also exit with 1.
if [ ! -f "$REPORTS/spof.json" ]; then
  echo "exit-code=2" >>"$GITHUB_OUTPUT"
  exit 0
fi

cat "$REPORTS/summary.md" >>"$GITHUB_STEP_SUMMARY"
{
  echo "exit-code=$code"
  for format in sarif html json; do echo "$format=$REPORTS/spof.$format"; done
  jq -r '[.findings[] | select(.targetRole == "analyzed" and (.level == "error" or .level == "warning") and .acceptance.state != "accepted")]
    | "spof-count=\(length)", "new-count=\(map(select(.isInBaseline | not)) | length)"' "$REPORTS/spof.json"
} >>"$GITHUB_OUTPUT"
