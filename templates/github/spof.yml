name: spof
on:
  push:
    branches: [main, master]
  pull_request:
permissions:
  contents: read
  pull-requests: write
  security-events: write
jobs:
  scan:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: OWNER/REPOSITORY@VERSION
        with:
          path: "."
