# Scans many repositories on GitHub Actions. Run it in a repository with repos.txt, an optional org.yml and the tool manifest from 'spof init'.
# The workflow token cannot read other private repositories. Store a token that can in the secret FLEET_TOKEN.
name: spof fleet
on:
  schedule: [{ cron: "17 3 * * 1" }]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  scan:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix: { shard: [1, 2, 3, 4] }
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
          GH_TOKEN: ${{ secrets.FLEET_TOKEN || github.token }}
          GIT_CONFIG_COUNT: "1"
          GIT_CONFIG_KEY_0: credential.${{ github.server_url }}.helper
          GIT_CONFIG_VALUE_0: "!gh auth git-credential"
        run: |
          dotnet tool restore
          dotnet spof fleet scan --repos repos.txt --work work --shard "$SHARD"
      - uses: actions/upload-artifact@v6
        with:
          name: shard-${{ matrix.shard }}
          path: work
          overwrite: true
          # A repository name can start with a dot.
          include-hidden-files: true
  merge:
    needs: scan
    # If a shard fails, the report lists its repositories as not read.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v6
        with: { dotnet-version: 11.x }
      - uses: actions/download-artifact@v7
        with: { pattern: shard-*, path: work, merge-multiple: true }
      - run: |
          dotnet tool restore
          dotnet spof merge work -o spof-report/org.json -o spof-report/org.html -o text=- --fail-on none
      - uses: actions/upload-artifact@v6
        with: { name: spof-report, path: spof-report, overwrite: true }
