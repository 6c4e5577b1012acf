# Many repositories on Azure Pipelines, from one that holds repos.txt, perhaps org.yml, and the tool manifest that 'spof init' writes.
# Git must be able to clone what is listed: give it a credential helper.
# The schema of Azure, as check-jsonschema 0.35 has it, takes numbers and true only in quotes.
trigger: none
pr: none
schedules:
  - cron: "17 3 * * 1"
    branches: { include: [main] }
    # Else it runs only after a change to this repository.
    always: "true"
pool: { vmImage: ubuntu-latest }
jobs:
  - job: scan
    strategy: { parallel: "4" }
    steps:
      - task: UseDotNet@2
        inputs: { version: 10.x }
      - bash: |
          set -eu
          dotnet tool restore
          dotnet spof fleet scan --repos repos.txt --work work --shard auto
      - publish: work
        artifact: shard-$(System.JobPositionInPhase)
  - job: merge
    dependsOn: scan
    # The repositories of a shard that failed are gaps in the report.
    condition: succeededOrFailed()
    steps:
      - task: UseDotNet@2
        inputs: { version: 10.x }
      - download: current
      - bash: |
          set -eu
          dotnet tool restore
          dotnet spof merge "$PIPELINE_WORKSPACE"/shard-* -o spof-report/org.json -o spof-report/org.html -o text=- --fail-on none
          for file in "$PWD"/spof-report/*; do echo "##vso[artifact.upload artifactname=spof-report]$file"; done
