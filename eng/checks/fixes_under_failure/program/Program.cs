using FixesUnderFailure;

// The first argument names the file of a scenario. Each scenario registers its services and maps the route "/run".
var builder = WebApplication.CreateBuilder();
var app = args[0] switch
{
    nameof(PostgresHostList) => PostgresHostList.CreateApp(builder),
    nameof(PostgresHostListWithRetry) => PostgresHostListWithRetry.CreateApp(builder),
    nameof(PostgresOneHost) => PostgresOneHost.CreateApp(builder),
    nameof(RedisInSettings) => RedisInSettings.CreateApp(builder),
    nameof(RedisFromDeployment) => RedisFromDeployment.CreateApp(builder),
    nameof(RedisWithSentinels) => RedisWithSentinels.CreateApp(builder),
    nameof(CacheAside) => CacheAside.CreateApp(builder),
    nameof(CacheAsideAsString) => CacheAsideAsString.CreateApp(builder),
    nameof(CartsInMemory) => CartsInMemory.CreateApp(builder),
    nameof(WorkQueue) => WorkQueue.CreateApp(builder),
    nameof(InternalService) => InternalService.CreateApp(builder),
    nameof(ThirdParty) => ThirdParty.CreateApp(builder),
    _ => throw new ArgumentException($"Unknown scenario '{args[0]}'."),
};

// The script reads the cause of a failure from the response.
app.UseDeveloperExceptionPage();
app.Run();
