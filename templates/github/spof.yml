name: spof
on:
  push:
    branches: [main, master]
  pull_request:
  merge_group:
permissions:
  contents: read
jobs:
  # This job can write comments and alerts. Do not add a step that runs code of the repository.
  scan:
    runs-on: ubuntu-latest
    permissions:
      actions: read
      contents: read
      pull-requests: write
      security-events: write
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 2, persist-credentials: false }
      - uses: OWNER/REPOSITORY@VERSION
        with:
          path: "."
