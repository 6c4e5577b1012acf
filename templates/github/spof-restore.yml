name: spof
on:
  push:
    branches: [main, master]
  pull_request:
  merge_group:
permissions:
  contents: read
jobs:
  # The restore runs the repository's MSBuild code. Give this job no permission or secret that can write.
  scan:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 2, persist-credentials: false }
      - uses: OWNER/REPOSITORY@VERSION
        with:
          path: "."
          restore: true
          comment: false
          upload-sarif: false
  # This job only publishes the reports. Do not add a step that runs code of the repository.
  report:
    needs: scan
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    permissions:
      actions: read
      contents: read
      pull-requests: write
      security-events: write
    steps:
      # Code scanning reads the files to track its alerts.
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: OWNER/REPOSITORY@VERSION
        with:
          scan: false
