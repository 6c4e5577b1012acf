#!/usr/bin/env bash
# The repository's code runs in a copy of the checkout, as a user without the variables and files of the job.
set -euo pipefail
options=()
stranger=61000
work=$(mktemp -d)
elevate=()
[ "$(id -u)" = 0 ] || elevate=(sudo --non-interactive)
trap '"${elevate[@]}" rm -rf "$work"' EXIT
cp -a . "$work/${PWD##*/}"
find "$work" -path '*/.git/*' -type f -name config -delete
"${elevate[@]}" chown -hR "$stranger:$stranger" "$work"
# These hold tokens. A group without permissions locks out only its own members.
for private in "$PWD" "$PWD.tmp" /scripts-* "${RUNNER_TEMP:-}" "${AGENT_TEMPDIRECTORY:-}" "${AGENT_HOMEDIRECTORY:-$work}"/{.credentials*,_diag}; do
  [ -e "$private" ] || continue
  "${elevate[@]}" chgrp "$stranger" "$private"
  "${elevate[@]}" chmod g= "$private"
done
# On a virtual machine, later steps get a token. So the tools are read-only there, and no process survives.
if "${elevate[@]}" unshare --mount true 2>/dev/null; then
  confine=(unshare --mount --pid --fork --mount-proc sh -ec "mount --rbind /tmp /tmp; mount --bind '$work' '$work'; mount -o remount,bind,ro /; exec \"\$@\"" -)
else
  confine=()
fi
# Add the variables that your build needs, such as a proxy, but no secret.
run_in() {
  "${elevate[@]}" "${confine[@]}" setpriv --reuid=$stranger --regid=$stranger --clear-groups --no-new-privs \
    env -i -C "$1" HOME="$work" PATH="$PATH" ${DOTNET_ROOT:+"DOTNET_ROOT=$DOTNET_ROOT"} "${@:2}" </dev/null 2>&1 | sed 's/##vso\[/##vso [/g'
}
run_in "$work" dotnet tool install SpofAnalyzers.Tool --version "$TOOL_VERSION" --tool-path .tool
# If the programs do not create their tables, do that here.
folder=${SCANNED//%24/\$}
run_in "$work/${PWD##*/}" "$work/.tool/spof" prove --path "${folder//%25/%}" --yes "${options[@]}"
