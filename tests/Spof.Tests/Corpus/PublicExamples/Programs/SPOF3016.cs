// These places were read before the rule was written. Where the registration was not in sight, the owner of a connection is taken for a singleton.
global using RabbitMQ.Client;

//# none | A consumer whose failure ends the process
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHostedService<Post>();
builder.Build().Run();

class Post : BackgroundService
{
    private readonly Lazy<Task<IConnection>> _line;
    public Post(ConnectionFactory broker) => _line = new(async () => await broker.CreateConnectionAsync());
    protected override async Task ExecuteAsync(CancellationToken end) => await (await _line.Value).CreateChannelAsync();
}

//# SPOF3016 | A sender that connects with its first message
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Post>();
builder.Build().Run();

class Post
{
    private readonly Lazy<Task<IConnection>> _line;
    public Post(ConnectionFactory broker) => _line = new(() => broker.CreateConnectionAsync());
    public async Task<IChannel> Open() => await (await _line.Value).CreateChannelAsync();
}

//# SPOF3016 | Recovery is on, which helps only after a first success
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Post>();
builder.Build().Run();

class Post
{
    private readonly Lazy<Task<IConnection>> _line;
    public Post(IConfiguration settings) =>
        _line = new(async () => await new ConnectionFactory { HostName = settings["Post"]!, AutomaticRecoveryEnabled = true }.CreateConnectionAsync());
    public async Task<IChannel> Open() => await (await _line.Value).CreateChannelAsync();
}

//# SPOF3016 | now none | A local of the start, kept for a health check
var builder = WebApplication.CreateBuilder(args);
var broker = new ConnectionFactory();
var line = new Lazy<Task<IConnection>>(() => broker.CreateConnectionAsync());
builder.Services.AddHealthChecks().AddAsyncCheck("post", async () => new((await line.Value).IsOpen ? (Microsoft.Extensions.Diagnostics.HealthChecks.HealthStatus)2 : 0));
builder.Build().Run();

//# SPOF3016 | A method of the class connects
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Post>();
builder.Build().Run();

class Post
{
    private readonly Lazy<Task<IConnection>> _line;
    public Post() => _line = new(Dial);
    public async Task<IChannel> Open() => await (await _line.Value).CreateChannelAsync();
    private async Task<IConnection> Dial() => await new ConnectionFactory().CreateConnectionAsync();
}

//# SPOF3016 | A pool of channels that connects on another thread
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Post>();
builder.Build().Run();

class Post
{
    private readonly Lazy<Task<IConnection>> _line;
    public Post(ConnectionFactory broker) => _line = new(() => Task.Run(() => broker.CreateConnectionAsync()), false);
    public async Task<IChannel> Open() => await (await _line.Value).CreateChannelAsync();
}

//# SPOF3016 | The mode that keeps exceptions is named
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Post>();
builder.Build().Run();

class Post
{
    private readonly Lazy<Task<IConnection>> _line;
    public Post(ConnectionFactory broker) => _line = new(() => broker.CreateConnectionAsync(), LazyThreadSafetyMode.ExecutionAndPublication);
    public async Task<IChannel> Open() => await (await _line.Value).CreateChannelAsync();
}

//# SPOF3016 | A bus that blocks until it is connected
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Post>();
builder.Build().Run();

class Post
{
    private readonly Lazy<IConnection> _line;
    public Post(ConnectionFactory broker) => _line = new(() => { var made = broker.CreateConnectionAsync().GetAwaiter().GetResult(); return made; });
    public IConnection Line => _line.Value;
}

//# SPOF3016 | A helper is handed the settings
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Post>();
builder.Build().Run();

class Post
{
    private readonly Lazy<IConnection> _line;
    public Post(IConfiguration settings) => _line = new(() => Dial(settings["Post"]!));
    public IConnection Line => _line.Value;
    private static IConnection Dial(string host) => new ConnectionFactory { HostName = host }.CreateConnectionAsync().Result;
}

//# none | A lazy value that only asks the container
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(services => new Lazy<IConnection>(() => services.GetRequiredService<IConnection>()));
builder.Build().Run();
