"""Lists the outcome that each example and code fix promises, for a server that refuses connections and for a silent one."""
import typing

from .topologies import (
    start_broker, start_broker_cluster, start_grpc_pair, start_http, start_http_pair, start_http_with_dns, start_postgres,
    start_postgres_pair, start_postgres_with_dns, start_proxy, start_redis, start_replica_set, start_sentinels,
)


class Claim(typing.NamedTuple):
    """All times are in seconds."""

    rule: str
    program: str
    topology: typing.Callable
    outage: int = 0  # The time until the script restarts the server, promotes a standby or moves a DNS name.
    recovery: int | None = None  # Calls that start this long after the outage must succeed. By default, all calls must.
    wait: int | None = None  # No call can take longer.
    watch: int = 20  # The calls continue for this long after the recovery.
    at_startup: bool = False  # The server fails before the program starts.


EXAMPLES = {
    "good-grpc": Claim("SPOF1007", "Http.BalanceGrpc", start_grpc_pair, outage=30, recovery=45),
    "good-host-list": Claim("SPOF2001", "Postgres.ReadHostList", start_postgres_pair, outage=5, recovery=15, watch=45),
    "good-target-role": Claim("SPOF2002", "Postgres.TargetPrimary", start_postgres_pair, outage=5, recovery=15, watch=45),
    "good-data-source": Claim("SPOF2002", "Postgres.UseDataSource", start_postgres_pair, outage=5, recovery=15, watch=45),
    # A query that is running when the server fails is not repeated.
    "good-retry": Claim("SPOF2003", "Postgres.WaitForDatabase", start_postgres, outage=3, recovery=-2),
    "good-replica-set": Claim("SPOF2007", "Mongo.ListMembers", start_replica_set, recovery=30, wait=40),
    "good-redis-late": Claim("SPOF2008", "Redis.ConnectLater", start_redis, outage=10, recovery=15, at_startup=True),
    "good-sentinel": Claim("SPOF2009", "Redis.UseSentinel", start_sentinels, recovery=30),
    "good-broker-recovery": Claim("SPOF2014", "Rabbit.RecoverConnection", start_broker, outage=20, recovery=10),
    "good-quorum-queue": Claim("SPOF2015", "Rabbit.UseQuorumQueue", start_broker_cluster, recovery=30),
    "good-hybrid-cache": Claim("SPOF2018", "Redis.UseHybridCache", start_redis, outage=30, wait=15),
    "good-pending": Claim("SPOF3001", "Http.ReturnPending", start_http, outage=35, wait=12),
    "good-charge-later": Claim("SPOF3002", "Http.ChargeLater", start_http, outage=35, wait=32),
    "good-standard-handler": Claim("SPOF3003", "Http.UseStandardHandler", start_http, outage=3, recovery=10),
    "good-default-handler": Claim("SPOF3004", "Http.UseDefaultHandler", start_http, outage=3, recovery=10),
    "good-discovery": Claim("SPOF3005", "Http.DiscoverProxy", start_proxy, recovery=35, watch=40),
    "good-dns": Claim("SPOF3006", "Http.RenewConnections", start_http_with_dns, outage=5, recovery=120),
    "good-timeout": Claim("SPOF3007", "Http.SetTimeout", start_http, outage=20, recovery=2, wait=7),
    "good-handler-timeout": Claim("SPOF3007", "Http.UseHandlerTimeout", start_http, outage=35, recovery=10, wait=32),
    "good-limited-retries": Claim("SPOF3010", "Http.LimitRetries", start_http, outage=50, recovery=2, wait=40),
    "good-first-use": Claim("SPOF3016", "Rabbit.ConnectOnFirstUse", start_broker, outage=50, recovery=2, wait=40, at_startup=True),
    "good-consumer": Claim("SPOF3018", "Rabbit.ConnectInLoop", start_broker, outage=40, recovery=10, at_startup=True),
    "good-separate-breakers": Claim("SPOF3019", "Http.SeparateBreakers", start_http_pair, watch=40),
    "good-liveness": Claim("SPOF5003", "Postgres.FilterChecks", start_postgres, outage=20, wait=2),
    "good-worker": Claim("SPOF5009", "Http.CatchInWorker", start_http, outage=20),
    "good-probe": Claim("SPOF7009", "Postgres.SkipChecks", start_postgres, outage=20, wait=2),
    "good-proxy": Claim("SPOF7012", "Http.CallWithoutRetries", start_proxy, recovery=15),
    "good-inner-timeout": Claim("SPOF7021", "Postgres.FitInOuterTimeout", start_postgres, outage=40, recovery=10, wait=10),
    "good-chain-timeout": Claim("SPOF7022", "Http.LimitChain", start_http, outage=20, recovery=2, wait=12),
    "good-early-fallback": Claim("SPOF7023", "Http.FailEarly", start_http, outage=20, recovery=2, wait=4),
    "good-listener": Claim("SPOF7024", "Postgres.KeepListening", start_postgres_with_dns, outage=5, recovery=45),
}
FIXES = {
    "fixed-redis-late": Claim("SPOF2008", "RedisInSettings", start_redis, outage=10, recovery=15, at_startup=True),
    "fixed-service": Claim("SPOF3001", "InternalService", start_http, outage=3, recovery=10),
}
ALL = {**EXAMPLES, **FIXES}
