# Builds the release packages. Native AOT compiles on the target platform, so each platform has its own runner. A maintainer
# publishes them with eng/publish.
name: packages
on:
  push:
    tags: [v*]
  workflow_dispatch:
permissions:
  contents: read
env:
  # The links in warnings, reports and packages lead to this repository.
  RepositoryUrl: ${{ github.server_url }}/${{ github.repository }}
jobs:
  portable:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - run: dotnet pack -o artifacts/packages
      # The packages for musl stay, because the Native AOT builds for Linux require glibc.
      - run: rm artifacts/packages/SpofAnalyzers.Tool.{linux-x64,linux-arm64,osx,win}*
      - uses: actions/upload-artifact@v6
        with: { name: portable, path: artifacts/packages }
  vscode:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: npm run package --prefix src/spof-vscode
      - uses: actions/upload-artifact@v6
        with: { name: vscode, path: artifacts/vscode/*.vsix }
  machine-code:
    strategy:
      matrix:
        # A Native AOT binary does not run on a Linux version older than the one that built it.
        runner: [ubuntu-22.04, ubuntu-22.04-arm, macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - run: dotnet pack src/Spof.Tool -o artifacts/packages -p:Native=true
      - uses: actions/upload-artifact@v6
        with: { name: "${{ matrix.runner }}", path: artifacts/packages }
