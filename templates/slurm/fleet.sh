#!/usr/bin/env bash
# Scans many repositories on Slurm. A job array scans them, and a dependent job writes org.json and org.html.
#
#   fleet.sh [SHARDS]      in a folder that all nodes share, with repos.txt and an optional org.yml; spof must be on the PATH of all nodes
#
# Submit it again to resume. Only changed, failed and unfinished repositories are scanned again. Set the partition, account and time with the SBATCH_* variables.
set -euo pipefail

# Slurm 22.05 does not create the log folder. Without it, the job fails silently.
mkdir -p logs

# If a node fails, its shard restarts on another node and resumes with the unfinished repository.
scan=$(sbatch --parsable --job-name=spof-scan --array="1-${1:-8}" --cpus-per-task=1 --mem-per-cpu=4G --requeue --output=logs/scan-%A-%a.log --open-mode=append \
  --wrap 'spof fleet scan --repos repos.txt --work work --shard auto --jobs "$SLURM_CPUS_PER_TASK" --resume')

# Merge only if all shards succeed, because a failed shard leaves outdated fragments. Otherwise cancel the merge, which Slurm 22.05 would keep waiting forever.
sbatch --job-name=spof-merge --dependency="afterok:${scan%;*}" --kill-on-invalid-dep=yes --mem=4G --requeue --output=logs/merge-%j.log \
  --wrap 'spof merge work -o org.json -o org.html -o text=- --fail-on none'
