# A job for GitLab CI. It requires the tool manifest from 'spof init'. Set DOTNET_SDK_IMAGE to an image with the .NET 10 SDK.
spof:
  image: $DOTNET_SDK_IMAGE
  variables:
    SCANNED: "."
    GIT_DEPTH: "0"
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - dotnet tool restore
    - >-
      dotnet spof scan "$SCANNED" ${CI_MERGE_REQUEST_DIFF_BASE_SHA:+"--baseline=git:${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"}
      -o gitlab=spof-report/code-quality.json -o junit=spof-report/junit.xml -o spof-report/spof.html
  artifacts:
    when: always
    expose_as: Single points of failure
    paths: [spof-report/spof.html]
    reports:
      codequality: spof-report/code-quality.json
      junit: spof-report/junit.xml
