# A job for GitLab CI. It requires the tool manifest from 'spof init'. Set DOTNET_SDK_IMAGE to an image with the .NET 10 SDK.
spof:
  image: $DOTNET_SDK_IMAGE
  variables:
    SCANNED: "."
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
    - code=0
    - >-
      dotnet spof scan "$SCANNED" ${CI_MERGE_REQUEST_DIFF_BASE_SHA:+"--since=git:${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"}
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
