#!/usr/bin/env bash
# Many repositories on Slurm: a job array scans them, and a job that waits for it writes org.json and org.html.
#
#   fleet.sh [SHARDS]      in a folder that all nodes share, with repos.txt and perhaps org.yml; spof is on the PATH of all
#
# Submit it again to resume: only what has changed, failed or was lost is scanned. Partition, account and time come from SBATCH_PARTITION and its like.
set -euo pipefail

# Slurm 22.05 makes no folder for a log: the job fails without a word.
mkdir -p logs

# The shard of a lost node starts again on another, and goes on with the repository that it had in hand.
scan=$(sbatch --parsable --job-name=spof-scan --array="1-${1:-8}" --cpus-per-task=1 --mem-per-cpu=4G --requeue --output=logs/scan-%A-%a.log --open-mode=append \
  --wrap 'spof fleet scan --repos repos.txt --work work --shard auto --jobs "$SLURM_CPUS_PER_TASK" --resume')

# Only after all shards: one that gave up leaves the fragments of an earlier run. Then the merge is cancelled; by itself Slurm 22.05 lets it wait for ever.
sbatch --job-name=spof-merge --dependency="afterok:${scan%;*}" --kill-on-invalid-dep=yes --mem=4G --requeue --output=logs/merge-%j.log \
  --wrap 'spof merge work -o org.json -o org.html -o text=- --fail-on none'
