# Many repositories on GitLab CI, from one that holds repos.txt, perhaps org.yml, and the tool manifest that 'spof init' writes.
# Name an image with the .NET 10 SDK in the variable DOTNET_SDK_IMAGE. Git must be able to clone what is listed: give it a credential helper.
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

# A later stage gets the artifacts of all shards. The repositories of one that failed are gaps in the report.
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
