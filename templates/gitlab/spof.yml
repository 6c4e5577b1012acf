# A job for GitLab CI. Set DOTNET_SDK_IMAGE to an image with the .NET 11 SDK and Bash.
spof:
  image: $DOTNET_SDK_IMAGE
  # This stage always exists, and GitLab starts no pipeline for it alone. So the job only joins the pipelines that you have.
  stage: .post
  needs: []
  variables:
    # Write %24 for a dollar sign, and %25 for a percent sign.
    SCANNED: "."
    # The restore runs the repository's MSBuild code, as a user that cannot read the job's token.
    RESTORE_PACKAGES: "false"
    TOOL_VERSION: 0.1.0
    GIT_DEPTH: "0"
    SCAN_CACHE_KEY: spof-change-$CI_COMMIT_REF_SLUG
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      variables:
        SCAN_CACHE_KEY: spof-default-branch
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" || $CI_COMMIT_BRANCH
  # Keep "Use separate caches for protected branches" turned on, because a merge request can change these keys.
  cache:
    key: $SCAN_CACHE_KEY
    fallback_keys: [spof-default-branch]
    paths: [.spof-cache.tar]
    when: always
  script:
    # A branch pipeline does not know its merge request, so it compares with the default branch.
    - |
      base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
      if [ -n "$base" ]; then
        git cat-file -e "$base^{commit}" 2>/dev/null || git fetch --quiet --no-tags --depth=1 origin "$base"
      elif [ "$CI_COMMIT_BRANCH" != "$CI_DEFAULT_BRANCH" ]; then
        if [ -f .git/shallow ]; then git fetch --quiet --no-tags --unshallow origin; fi
        git fetch --quiet --no-tags origin "refs/heads/$CI_DEFAULT_BRANCH"
        base=$(git merge-base FETCH_HEAD "$CI_COMMIT_SHA")
      fi
    - |
      work=$(mktemp -d)
      copy=$PWD
      restore=
      run() { "$@"; }
      user=61000
      drop_privileges="setpriv --reuid=$user --regid=$user --clear-groups --no-new-privs"
      if [ "$RESTORE_PACKAGES" = true ] && $drop_privileges true; then
        restore=--restore
        copy=$work/checkout/${PWD##*/}
        mkdir -p "$copy"
        cp -a . "$copy"
        find "$copy/.git" -type f -name config -delete
        chown -hR "$user:$user" "$work"
        # These folders hold tokens. A group without permissions locks out only its own members.
        for folder in "$PWD" "$PWD.tmp" /scripts-*; do
          if [ -d "$folder" ]; then chgrp "$user" "$folder"; chmod g= "$folder"; fi
        done
        run() (
          for name in $(compgen -e); do
            case $name in
              # Add the variables that your nuget.config uses.
              PATH | DOTNET_ROOT | SPOF_* | NUGET_CERT_* | NuGetPackageSourceCredentials_* | SSL_CERT_* | *_proxy | *_PROXY) ;;
              *) export -n "$name" ;;
            esac
          done
          exec $drop_privileges env -C "$copy" HOME="$work" "$@" </dev/null
        )
      elif [ "$RESTORE_PACKAGES" = true ]; then
        echo "spof does not restore, because MSBuild could read the job's token. Use an image that has setpriv and runs as root."
      fi
    # The installation runs outside the checkout, whose global.json may select an older SDK. The feeds of the checkout come last.
    - |
      install_spof() {
        run sh -c 'cd "$0" && exec "$@"' "$work" \
          dotnet tool install SpofAnalyzers.Tool --version "$TOOL_VERSION" --tool-path tool --ignore-failed-sources "$@"
      }
      install_spof || install_spof --configfile "$(find "$copy" -maxdepth 1 -iname nuget.config)"
    # GitLab caches only files in the checkout, and spof uses only a cache outside it. A committed archive is not trusted.
    - export SPOF_CACHE="$work/cache"
    - run mkdir -m 700 "$SPOF_CACHE"
    - if [ -n "$(git ls-files --others .spof-cache.tar)" ]; then run tar -xf .spof-cache.tar -C "$SPOF_CACHE" || true; fi
    - scanned=${SCANNED//%24/\$}
    - code=0
    - >-
      run "$work/tool/spof" scan "${scanned//%25/%}" $restore ${base:+"--since=git:$base"}
      -o "gitlab=$work/code-quality.json" -o "junit=$work/junit.xml" -o "$work/spof.html" || code=$?
    - rm -rf .spof-cache.tar spof-report
    - mkdir spof-report
    - for file in code-quality.json junit.xml spof.html; do run cat "$work/$file" >"spof-report/$file" || rm "spof-report/$file"; done
    - run tar -cf - -C "$SPOF_CACHE" . >.spof-cache.tar
    - rm -rf "$work"
    - exit "$code"
  artifacts:
    when: always
    expose_as: Single points of failure
    paths: [spof-report/spof.html]
    reports:
      codequality: spof-report/code-quality.json
      junit: spof-report/junit.xml
