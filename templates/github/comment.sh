#!/usr/bin/env bash
# Creates or updates the single spof comment of a pull request. It creates no comment if there is nothing to report.
set -euo pipefail

mark=$(head -n 1 "$REPORTS/summary.md")
issues=$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues
api() { curl --silent --show-error --fail --max-time 60 --header "Authorization: Bearer $TOKEN" --header 'Accept: application/vnd.github+json' "$@"; }
# A pull request from a fork gets a read-only token.
give_up() { echo "::notice::spof could not comment on the pull request. See the job summary for the results."; exit 0; }

# The reports can come from a job that ran the repository's code. Another marker could select the comment of another bot.
[[ $mark == '<!-- spof:'*' -->' ]] || give_up

# Anyone can start a comment with the marker, so check the author too. A workflow token belongs to a bot and has no user.
me=$(api "$GITHUB_API_URL/user" 2>/dev/null | jq -r .login) || me=
earlier=
for ((page = 1; page <= 30; page++)); do
  comments=$(api "$issues/$PULL_REQUEST/comments?per_page=100&page=$page") || give_up
  earlier=$(jq -c --arg mark "$mark" --arg me "$me" 'first(.[] | select((.body | startswith($mark)) and (.user.type == "Bot" or .user.login == $me)))' <<<"$comments")
  if [ -n "$earlier" ] || [ "$(jq length <<<"$comments")" -lt 100 ]; then break; fi
done

body=$(cat "$REPORTS/comment.md")
if [ -z "$body" ]; then
  [ -n "$earlier" ] || exit 0
  body=$mark$'\nSingle points of failure: the earlier findings of this comment no longer apply, and there are no new ones.'
fi

send() { printf %s "$body" | jq --raw-input --slurp '{ body: . }' | api --request "$1" --data-binary @- --output /dev/null "$2" || give_up; }
if [ -z "$earlier" ]; then
  send POST "$issues/$PULL_REQUEST/comments"
elif [ "$(jq -r .body <<<"$earlier")" != "$body" ]; then
  send PATCH "$issues/comments/$(jq .id <<<"$earlier")"
fi
