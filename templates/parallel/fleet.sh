#!/usr/bin/env bash
# Many repositories with GNU parallel: shards scan them, then org.json and org.html are written. One machine needs only 'spof fleet scan --jobs'.
#
#   fleet.sh [SHARDS [OPTION...]]      in a folder with repos.txt and perhaps org.yml, with spof on the PATH
#   fleet.sh 32 --sshlogin one,two     on machines that share this folder
#
# Run it again to resume: only what has changed, failed or was lost is scanned.
set -euo pipefail

shards=${1:-8}

# No --resume for parallel: it goes by the job log alone, and would pass over a shard whose repositories have changed.
seq "$shards" | parallel --workdir "$PWD" --retries 2 --line-buffer --joblog shards.log "${@:2}" \
  spof fleet scan --repos repos.txt --work work --shard "{}/$shards" --jobs 1 --resume

spof merge work -o org.json -o org.html -o text=- --fail-on none
