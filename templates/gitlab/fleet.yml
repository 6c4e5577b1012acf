# Scans many repositories on GitLab CI. Run it in a repository with repos.txt, an optional org.yml and the tool manifest from 'spof init'.
# Set DOTNET_SDK_IMAGE to an image with the .NET 11 SDK. Configure a Git credential helper that can clone the listed repositories.
.spof-fleet:
  image: $DOTNET_SDK_IMAGE
  before_script:
    - dotnet tool restore

spof-scan:
  extends: .spof-fleet
  stage: build
  parallel: 4
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"
  retry: { max: 2, when: runner_system_failure }
  script:
    - dotnet spof fleet scan --repos repos.txt --work work --shard auto
  artifacts:
    paths: [work]
    expire_in: 1 week

# A later stage gets the artifacts of all shards. If a shard fails, the report lists its repositories as not read.
spof-merge:
  extends: .spof-fleet
  stage: test
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"
      when: always
  script:
    - dotnet spof merge work -o spof-report/org.json -o spof-report/org.html -o text=- --fail-on none
  artifacts:
    paths: [spof-report]
