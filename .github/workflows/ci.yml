# Checks the formatting and runs the tests on Linux, and the unit tests on Windows and macOS. The slowest tests run after a merge.
name: ci
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      # .ci/lint needs the history to find the new files.
      - uses: actions/checkout@v5
        with: { fetch-depth: 0 }
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      # .ci/run uses micromamba to install Helm, Kustomize, OpenTofu and the linters.
      - uses: mamba-org/setup-micromamba@v2
      # .ci/run installs system packages only as root. The runner already has Chromium, jq and curl.
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends graphviz
      - run: .ci/run
  long-tests:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - run: eng/long-tests
  unit-tests:
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-latest, macos-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - run: dotnet test --filter-not-trait Category=EndToEnd
