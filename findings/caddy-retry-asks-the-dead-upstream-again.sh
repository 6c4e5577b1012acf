#!/usr/bin/env bash
# Caddy 2.11.2, reverse_proxy: a retry may go to the upstream that has just refused.
#
# With two upstreams, "lb_retries 1" reads as "then ask the other one". The policy chooses anew and knows nothing of the first try: by default (at random)
# a quarter of the requests fail while one upstream is down, and with a hash of the request half of them, however many retries there are.
# Seen of 400 requests: 102 and 179 failed; with "fail_duration" none.
#
# Needs micromamba and curl.
set -euo pipefail

work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait 2>/dev/null || true; rm -rf "$work"' EXIT
cd "$work"
micromamba create --yes --quiet --prefix "$work/env" --channel conda-forge caddy=2.11.2 >install.log 2>&1 || { cat install.log; exit 1; }

well=$((20000 + RANDOM % 10000)) dead=$((well + 1))
site() { printf ':%s {\nreverse_proxy 127.0.0.1:%s 127.0.0.1:%s {\n%b\n}\n}\n' $((dead + $1)) "$dead" "$well" "$2"; }
{
  printf '{\nadmin off\ndefault_bind 127.0.0.1\n}\n:%s {\nrespond well\n}\n' "$well"
  site 1 'lb_retries 1'
  site 2 'lb_retries 3\nlb_policy uri_hash'
  site 3 'lb_retries 1\nfail_duration 30s'
} > Caddyfile
XDG_DATA_HOME=$work XDG_CONFIG_HOME=$work env/bin/caddy run >caddy.log 2>&1 &
for _ in $(seq 30); do grep -q 'serving initial configuration' caddy.log && break; sleep 1; done

expect() {
  failed=$(curl --silent --max-time 20 --write-out '\n%{http_code}\n' "http://127.0.0.1:$((dead + $1))/[1-400]" | awk '$0 == 200 { n++ } END { print 400 - n }')
  echo "$2: $failed of 400 requests fail"
  [ "$failed" -ge "$3" ] && [ "$failed" -le "$4" ] || { echo "that has changed: it was between $3 and $4"; exit 1; }
}
expect 1 'one retry' 55 145
expect 2 'three retries, chosen by a hash of the address' 145 255
expect 3 'one retry, failures remembered' 0 0
