using FixesUnderFailure;

// The first argument names the file of a scenario. Each scenario registers its services and maps the route "/run".
var builder = WebApplication.CreateBuilder();
var app = args[0] switch
{
    nameof(PostgresHostList) => PostgresHostList.CreateApp(builder),
    nameof(PostgresWithRetries) => PostgresWithRetries.CreateApp(builder),
    nameof(MariaContext) => MariaContext.CreateApp(builder),
    nameof(MariaDapper) => MariaDapper.CreateApp(builder),
    nameof(SqlServerContext) => SqlServerContext.CreateApp(builder),
    nameof(RedisInSettings) => RedisInSettings.CreateApp(builder),
    nameof(RedisFromDeployment) => RedisFromDeployment.CreateApp(builder),
    nameof(RedisWithSentinels) => RedisWithSentinels.CreateApp(builder),
    nameof(CartsInMemory) => CartsInMemory.CreateApp(builder),
    nameof(LocalKeys) => LocalKeys.CreateApp(builder),
    nameof(InternalService) => InternalService.CreateApp(builder),
    nameof(ThirdParty) => ThirdParty.CreateApp(builder),
    nameof(WithoutFallback) => WithoutFallback.CreateApp(builder),
    nameof(StaticClient) => StaticClient.CreateApp(builder),
    nameof(ClientsWithTimeouts) => ClientsWithTimeouts.CreateApp(builder),
    nameof(FixedAddress) => FixedAddress.CreateApp(builder),
    nameof(PollingLoop) => PollingLoop.CreateApp(builder),
    nameof(DroppedLoop) => DroppedLoop.CreateApp(builder),
    nameof(PollingTimer) => PollingTimer.CreateApp(builder),
    nameof(RefitFallback) => RefitFallback.CreateApp(builder),
    _ => throw new ArgumentException($"Unknown scenario '{args[0]}'."),
};

// The script reads the cause of a failure from the response.
app.UseDeveloperExceptionPage();
app.Run();
