# A job for GitLab CI. Set DOTNET_SDK_IMAGE to an image with the .NET 11 SDK, Bash and setpriv that runs as root.
spof-prove:
  image: $DOTNET_SDK_IMAGE
  stage: .post
  needs: []
  # The job runs the repository's code, so it takes no artifacts, cache or scripts from the rest of the pipeline.
  inherit: { default: [tags] }
  variables:
    SCANNED: "."
    TOOL_VERSION: 0.1.0
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" || $CI_COMMIT_BRANCH
  # {services}
  script:
    - |
      # {script}
