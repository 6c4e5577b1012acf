#!/usr/bin/env bash
# Scans many repositories with GNU parallel, then writes org.json and org.html. On a single machine, 'spof fleet scan --jobs' is enough.
#
#   fleet.sh [SHARDS [OPTION...]]      in a folder with repos.txt and an optional org.yml, with spof on the PATH
#   fleet.sh 32 --sshlogin one,two     on machines that share this folder
#
# Run it again to resume. Only changed, failed and unfinished repositories are scanned again.
set -euo pipefail

shards=${1:-8}

# Do not pass --resume to parallel. It checks only the job log and would skip a shard whose repositories have changed.
seq "$shards" | parallel --workdir "$PWD" --retries 2 --line-buffer --joblog shards.log "${@:2}" \
  spof fleet scan --repos repos.txt --work work --shard "{}/$shards" --jobs 1 --resume

spof merge work -o org.json -o org.html -o text=- --fail-on none
