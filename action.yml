name: spof
description: Finds the single points of failure of a .NET system, and tells a pull request what it makes worse.
branding: { icon: zap-off, color: red }
inputs:
  path: { description: "Folder, solution or project.", default: "." }
  config: { description: "Configuration file; spof.yml by default.", default: "" }
  fail-on: { description: "error, warning, note or none; as spof.yml says by default.", default: "" }
  baseline: { description: "A file or a git ref; auto is the base of a pull request, and else what spof.yml says; none is none at all.", default: auto }
  output-directory: { description: "Where the reports are written.", default: "${{ runner.temp }}/spof" }
  artifact-name: { description: "Name of the artifact with the reports; empty for none.", default: spof-report }
  upload-sarif: { description: "Whether code scanning gets the findings.", default: "true" }
  comment: { description: "Whether a pull request gets a comment.", default: "true" }
  comment-when: { description: "changed, worse or always.", default: changed }
  version: { description: "Of the tool.", default: 0.1.0 }
  command: { description: "Runs a tool that is installed already, such as 'dotnet spof', in place of that version.", default: "" }
  args: { description: "More options of 'spof scan', with blanks between them.", default: "" }
  token: { description: "Writes the comment.", default: "${{ github.token }}" }
outputs:
  sarif: { description: "Path of the SARIF file.", value: "${{ steps.scan.outputs.sarif }}" }
  html: { description: "Path of the page.", value: "${{ steps.scan.outputs.html }}" }
  json: { description: "Path of the result.", value: "${{ steps.scan.outputs.json }}" }
  spof-count: { description: "Errors and warnings that nobody has accepted.", value: "${{ steps.scan.outputs.spof-count }}" }
  new-count: { description: "Those of them that the baseline does not have.", value: "${{ steps.scan.outputs.new-count }}" }
  exit-code: { description: "Of the scan.", value: "${{ steps.scan.outputs.exit-code }}" }
runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@v5
      if: inputs.command == ''
      with: { dotnet-version: 10.x }
    - id: scan
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/templates/github/scan.sh"
      env:
        SCANNED: ${{ inputs.path }}
        SPOF_CONFIG: ${{ inputs.config }}
        SPOF_FAIL_ON: ${{ inputs.fail-on }}
        SPOF_COMMENT_WHEN: ${{ inputs.comment-when }}
        BASELINE: ${{ inputs.baseline }}
        BASE_SHA: ${{ github.event.pull_request.base.sha }}
        REPORTS: ${{ inputs.output-directory }}
        TOOL_VERSION: ${{ inputs.version }}
        TOOL_COMMAND: ${{ inputs.command }}
        MORE_OPTIONS: ${{ inputs.args }}
    # Not every repository may use code scanning.
    - uses: github/codeql-action/upload-sarif@v4
      if: inputs.upload-sarif == 'true' && steps.scan.outputs.sarif != ''
      continue-on-error: true
      with:
        sarif_file: ${{ steps.scan.outputs.sarif }}
    - uses: actions/upload-artifact@v4
      if: inputs.artifact-name != '' && steps.scan.outputs.html != ''
      with:
        name: ${{ inputs.artifact-name }}
        path: ${{ inputs.output-directory }}
    - if: inputs.comment == 'true' && github.event.pull_request.number && steps.scan.outputs.json != ''
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/templates/github/comment.sh"
      env:
        REPORTS: ${{ inputs.output-directory }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
        TOKEN: ${{ inputs.token }}
    - shell: bash
      run: exit "$CODE"
      env:
        CODE: ${{ steps.scan.outputs.exit-code }}
