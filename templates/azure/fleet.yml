# Scans many repositories on Azure Pipelines. Run it in a repository with repos.txt, an optional org.yml and the tool manifest from 'spof init'.
# Configure a Git credential helper that can clone the listed repositories.
# Numbers and booleans are quoted, because the Azure Pipelines schema of check-jsonschema 0.35 requires it.
trigger: none
pr: none
schedules:
  - cron: "17 3 * * 1"
    branches: { include: [main] }
    # Without this, the pipeline runs only if this repository has changed.
    always: "true"
pool: { vmImage: ubuntu-latest }
jobs:
  - job: scan
    strategy: { parallel: "4" }
    steps:
      - task: UseDotNet@2
        inputs: { version: 11.x }
      - bash: |
          set -eu
          dotnet tool restore
          dotnet spof fleet scan --repos repos.txt --work work --shard auto
      - publish: work
        artifact: shard-$(System.JobPositionInPhase)
  - job: merge
    dependsOn: scan
    # If a shard fails, the report lists its repositories as not read.
    condition: succeededOrFailed()
    steps:
      - task: UseDotNet@2
        inputs: { version: 11.x }
      - download: current
      - bash: |
          set -eu
          dotnet tool restore
          dotnet spof merge "$PIPELINE_WORKSPACE"/shard-* -o spof-report/org.json -o spof-report/org.html -o text=- --fail-on none
          for file in "$PWD"/spof-report/*; do echo "##vso[artifact.upload artifactname=spof-report]$file"; done
