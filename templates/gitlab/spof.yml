# A job for GitLab CI. It requires the tool manifest from 'spof init'. Set DOTNET_SDK_IMAGE to an image with the .NET 10 SDK.
spof:
  image: $DOTNET_SDK_IMAGE
  variables:
    SCANNED: "."
    # The restore runs the repository's MSBuild code, and GitLab cannot hide the job's token and variables from it completely.
    # Limit their permissions, or set this to "false".
    RESTORE_PACKAGES: "true"
    GIT_DEPTH: "0"
    SCAN_CACHE_KEY: spof-merge-request-$CI_MERGE_REQUEST_IID
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      variables:
        SCAN_CACHE_KEY: spof-default-branch
  # Keep "Use separate caches for protected branches" turned on, because a merge request can change these keys.
  cache:
    key: $SCAN_CACHE_KEY
    fallback_keys: [spof-default-branch]
    paths: [.spof-cache.tar]
    when: always
  script:
    - dotnet tool restore
    # GitLab caches only files in the checkout, and spof uses only a cache outside it. A committed archive is not trusted.
    - export SPOF_CACHE="$(mktemp -d)"
    - if [ -n "$(git ls-files --others .spof-cache.tar)" ]; then tar -xf .spof-cache.tar -C "$SPOF_CACHE" || true; fi
    - rm -rf .spof-cache.tar
    - restore=
    - if [ "$RESTORE_PACKAGES" = true ]; then restore=--restore; fi
    - code=0
    - >-
      env -u CI_JOB_TOKEN -u CI_REPOSITORY_URL -u CI_REGISTRY_PASSWORD -u CI_DEPENDENCY_PROXY_PASSWORD -u CI_DEPLOY_PASSWORD
      dotnet spof scan "$SCANNED" $restore ${CI_MERGE_REQUEST_DIFF_BASE_SHA:+"--since=git:${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"}
      -o gitlab=spof-report/code-quality.json -o junit=spof-report/junit.xml -o spof-report/spof.html || code=$?
    - tar -cf .spof-cache.tar -C "$SPOF_CACHE" .
    - rm -rf "$SPOF_CACHE"
    - exit "$code"
  artifacts:
    when: always
    expose_as: Single points of failure
    paths: [spof-report/spof.html]
    reports:
      codequality: spof-report/code-quality.json
      junit: spof-report/junit.xml
