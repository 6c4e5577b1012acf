# A pipeline for Azure Pipelines. It runs the repository's code, so give it no secret variable and no service connection.
trigger: [main, master]
# {resources}
jobs:
  - job: prove
    pool: { vmImage: ubuntu-latest }
    # {services}
    steps:
      - checkout: self
        persistCredentials: false
      # Repeat this task for the version that a global.json selects.
      - task: UseDotNet@2
        inputs: { version: 11.x }
      - displayName: spof prove
        env:
          SCANNED: "."
          TOOL_VERSION: 0.1.0
        bash: |
          # {script}
