name: spof prove
on:
  push:
    branches: [main, master]
  pull_request:
  merge_group:
permissions:
  contents: read
jobs:
  # This job runs the repository's code. Give it no secret, and no permission that can write.
  prove:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # {services}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      # Add the version that a global.json selects.
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - shell: bash
        env:
          SCANNED: "."
          TOOL_VERSION: 0.1.0
        run: |
          # {script}
