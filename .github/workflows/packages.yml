# The packages of a release. Machine code is compiled on the system that it is for, so that each has a runner; a person pushes them.
name: packages
on:
  push:
    tags: [v*]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  portable:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: 10.x }
      - run: dotnet pack -o artifacts/packages
      - run: rm artifacts/packages/SpofAnalyzers.Tool.{linux,osx,win}-*
      - uses: actions/upload-artifact@v4
        with: { name: portable, path: artifacts/packages }
  machine-code:
    strategy:
      matrix:
        # Machine code runs on no older Linux than the one that made it.
        runner: [ubuntu-22.04, ubuntu-22.04-arm, macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: 10.x }
      - run: dotnet pack src/Spof.Tool -o artifacts/packages -p:Native=true
      - uses: actions/upload-artifact@v4
        with: { name: "${{ matrix.runner }}", path: artifacts/packages }
