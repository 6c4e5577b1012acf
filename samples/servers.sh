# Starts PostgreSQL, Redis and RabbitMQ on loopback, and stops them when the calling script ends. Source this file.
# Set WITHOUT_RABBITMQ=1 to save the seconds that it needs to start.

checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
servers=$checkout/artifacts/tools/servers
[ -x "$servers/bin/rabbitmq-server" ] || "$checkout/samples/install-servers" >&2 || exit 2
export PATH=$servers/bin:$PATH PGHOST=127.0.0.1 PGPORT=15432 PGUSER=postgres
data=$(mktemp -d)

# PostgreSQL does not run as root. The other user must be able to read the checkout.
as_user=()
if [ "$(id -u)" = 0 ]; then
  chown nobody "$data"
  as_user=(setpriv --reuid nobody --clear-groups)
fi

stop_servers() {
  kill $(jobs -p) 2>/dev/null || true
  wait
  rm -rf "$data"
}
trap stop_servers EXIT

wait_for_port() {
  for _ in $(seq 1200); do
    (: <"/dev/tcp/127.0.0.1/$1") 2>/dev/null && return
    sleep 0.1
  done
  echo "No server listens on port $1." >&2
  tail "$data"/*.log >&2
  exit 2
}

(cd "$data" && "${as_user[@]}" initdb --auth=trust --username=postgres --no-sync postgres >/dev/null)
(cd "$data" && exec "${as_user[@]}" postgres -D postgres -h 127.0.0.1 -k '' -F) >"$data/postgres.log" 2>&1 &

redis-server --bind 127.0.0.1 --port 16379 --dir "$data" --save '' \
  --user reader on '>not-a-real-password-3' '~*' '&*' '+@all' '-@write' >"$data/redis.log" &

if [ -z "${WITHOUT_RABBITMQ:-}" ]; then
  ERL_EPMD_ADDRESS=127.0.0.1 epmd -port 14369 &
  HOME=$data ERL_EPMD_PORT=14369 RABBITMQ_NODENAME=spof@localhost RABBITMQ_NODE_IP_ADDRESS=127.0.0.1 RABBITMQ_NODE_PORT=15673 \
    RABBITMQ_DIST_PORT=15674 RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-kernel inet_dist_use_interface {127,0,0,1}' \
    RABBITMQ_MNESIA_BASE=$data/rabbitmq RABBITMQ_LOG_BASE=$data RABBITMQ_ENABLED_PLUGINS_FILE=$data/plugins \
    rabbitmq-server >"$data/rabbitmq.log" 2>&1 &
  wait_for_port 15673
fi

for port in 15432 16379; do wait_for_port $port; done
until pg_isready --quiet; do sleep 0.1; done
