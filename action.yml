name: spof
description: Finds the single points of failure of a .NET system and reports what a pull request makes worse.
branding: { icon: zap-off, color: red }
inputs:
  path: { description: "The folder, solution or project to scan. Write %24 for a dollar sign, and %25 for a percent sign.", default: "." }
  restore: { description: "Whether to restore NuGet packages first. This runs the repository's MSBuild code, so use a read-only job, and turn off 'comment' and 'upload-sarif'.", default: "false" }
  scan: { description: "Whether to scan. With false, the action only publishes the artifact of an earlier job as a comment and to code scanning.", default: "true" }
  config: { description: "The configuration file. Default: spof.yml.", default: "" }
  fail-on: { description: "The lowest severity that fails the job: error, warning, note or none. Default: the setting in spof.yml.", default: "" }
  baseline: { description: "A baseline file, or a Git ref such as git:main. 'auto' uses the base of a pull request or merge group, or else the setting in spof.yml. 'none' uses no baseline.", default: auto }
  output-directory: { description: "The folder for the reports.", default: "${{ runner.temp }}/spof" }
  artifact-name: { description: "The name of the artifact with the reports. Leave it empty to skip the upload.", default: spof-report }
  upload-sarif: { description: "Whether to upload the findings to code scanning.", default: "true" }
  comment: { description: "Whether to comment on a pull request.", default: "true" }
  comment-when: { description: "When to comment: changed, worse or always.", default: changed }
  cache: { description: "Whether to keep the scan cache between runs. Only a push saves it.", default: "true" }
  version: { description: "The version of spof to install.", default: 0.1.0 }
  command: { description: "A command that runs an installed spof, such as 'dotnet spof'. It overrides 'version'.", default: "" }
  args: { description: "Additional options for 'spof scan', separated by spaces.", default: "" }
  token: { description: "The token that is used to write the comment.", default: "${{ github.token }}" }
outputs:
  sarif: { description: "The path of the SARIF file.", value: "${{ steps.scan.outputs.sarif }}" }
  html: { description: "The path of the HTML report.", value: "${{ steps.scan.outputs.html }}" }
  json: { description: "The path of the JSON result.", value: "${{ steps.scan.outputs.json }}" }
  spof-count: { description: "The number of errors and warnings that are not accepted.", value: "${{ steps.scan.outputs.spof-count }}" }
  new-count: { description: "The number of those errors and warnings that are not in the baseline.", value: "${{ steps.scan.outputs.new-count }}" }
  exit-code: { description: "The exit code of the scan.", value: "${{ steps.scan.outputs.exit-code }}" }
runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@v6
      if: inputs.scan == 'true' && inputs.command == ''
      with: { dotnet-version: 11.x }
    # The runner empties its temporary folder for each job, so a self-hosted runner keeps nothing from a pull request.
    - id: cache
      uses: actions/cache/restore@v5
      if: inputs.scan == 'true' && inputs.cache == 'true'
      with:
        path: ${{ runner.temp }}/spof-cache
        key: spof:${{ runner.os }}:${{ inputs.path }}:${{ github.sha }}
        restore-keys: "spof:${{ runner.os }}:${{ inputs.path }}:"
    - id: scan
      if: inputs.scan == 'true'
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/templates/github/scan.sh"
      env:
        SCANNED: ${{ inputs.path }}
        RESTORE_PACKAGES: ${{ inputs.restore }}
        COMMENT: ${{ inputs.comment }}
        UPLOAD_SARIF: ${{ inputs.upload-sarif }}
        SPOF_CACHE: ${{ runner.temp }}/spof-cache
        SPOF_CONFIG: ${{ inputs.config }}
        SPOF_FAIL_ON: ${{ inputs.fail-on }}
        SPOF_COMMENT_WHEN: ${{ inputs.comment-when }}
        BASELINE: ${{ inputs.baseline }}
        BASE_SHA: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha }}
        REPORTS: ${{ inputs.output-directory }}
        TOOL_VERSION: ${{ inputs.version }}
        TOOL_COMMAND: ${{ inputs.command }}
        MORE_OPTIONS: ${{ inputs.args }}
    # Only a push saves. Events such as pull_request_target and workflow_run can scan a pull request in the scope of the main branch.
    - uses: actions/cache/save@v5
      if: inputs.cache == 'true' && github.event_name == 'push' && steps.cache.outputs.cache-hit != 'true' && steps.scan.outputs.json != ''
      with:
        path: ${{ runner.temp }}/spof-cache
        key: ${{ steps.cache.outputs.cache-primary-key }}
    # The artifact is missing if the scan did not run, which its own job reports.
    - id: download
      uses: actions/download-artifact@v7
      if: inputs.scan != 'true'
      continue-on-error: true
      with:
        name: ${{ inputs.artifact-name }}
        path: ${{ inputs.output-directory }}
    # Code scanning is not available in every repository.
    - id: alerts
      uses: github/codeql-action/upload-sarif@v4
      if: inputs.upload-sarif == 'true' && (steps.scan.outputs.sarif != '' || steps.download.outcome == 'success')
      continue-on-error: true
      with:
        sarif_file: ${{ inputs.output-directory }}/spof.sarif
    - if: steps.alerts.outcome == 'failure'
      shell: bash
      run: |
        echo "::warning::spof could not upload its alerts. Turn on code scanning, and give the job 'security-events: write' and 'actions: read'. Or set 'upload-sarif' to false."
    # GitHub Enterprise Server does not support this action.
    - uses: actions/upload-artifact@v6
      if: inputs.artifact-name != '' && steps.scan.outputs.html != '' && (github.server_url == 'https://github.com' || endsWith(github.server_url, '.ghe.com'))
      with:
        name: ${{ inputs.artifact-name }}
        path: ${{ inputs.output-directory }}
    - if: inputs.comment == 'true' && github.event.pull_request.number && (steps.scan.outputs.json != '' || steps.download.outcome == 'success')
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/templates/github/comment.sh"
      env:
        REPORTS: ${{ inputs.output-directory }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
        TOKEN: ${{ inputs.token }}
    - if: inputs.scan == 'true'
      shell: bash
      run: exit "$CODE"
      env:
        CODE: ${{ steps.scan.outputs.exit-code }}
