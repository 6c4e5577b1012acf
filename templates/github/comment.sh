#!/usr/bin/env bash
# Keeps the one comment of a pull request up to date. None is made while there is nothing to say.
set -euo pipefail

mark=$(head -n 1 "$REPORTS/summary.md")
issues=$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues
api() { curl --silent --show-error --fail --max-time 60 --header "Authorization: Bearer $TOKEN" --header 'Accept: application/vnd.github+json' "$@"; }
# A fork gets no token that may write.
give_up() { echo "::notice::spof could not comment; the summary of this job has the same."; exit 0; }

# Anybody can begin a comment with the mark. The token of a workflow is that of a bot, and has no user.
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
  body=$mark$'\nSingle points of failure: what this comment said no longer holds, and there is nothing new.'
fi

send() { printf %s "$body" | jq --raw-input --slurp '{ body: . }' | api --request "$1" --data-binary @- --output /dev/null "$2" || give_up; }
if [ -z "$earlier" ]; then
  send POST "$issues/$PULL_REQUEST/comments"
elif [ "$(jq -r .body <<<"$earlier")" != "$body" ]; then
  send PATCH "$issues/comments/$(jq .id <<<"$earlier")"
fi
