global using Microsoft.EntityFrameworkCore;
global using Microsoft.EntityFrameworkCore.Design;
global using Npgsql.EntityFrameworkCore.PostgreSQL;
public class Item { public int Id { get; set; } public string Name { get; set; } = ""; }
public class Shop(DbContextOptions<Shop> options) : DbContext(options) { public DbSet<Item> Items => Set<Item>(); }

//# SPOF2003 | PostgreSQL with a required connection string and no retries
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o =>
    o.UseNpgsql(builder.Configuration.GetConnectionString("Shop") ?? throw new InvalidOperationException("No database is set.")));
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.MapPost("/items", (Item item, Shop db) => { db.Items.Add(item); return db.SaveChangesAsync(); });
app.Run();

//# SPOF2003 | A pooled SQL Server context in a Startup class
var builder = WebApplication.CreateBuilder(args);
new Startup(builder.Configuration).ConfigureServices(builder.Services);
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.Run();

class Startup(IConfiguration settings)
{
    public void ConfigureServices(IServiceCollection services)
    {
        services.AddDbContextPool<Shop>(o => o.UseSqlServer(settings.GetConnectionString("Shop")));
    }
}

//# SPOF2003 | An options extension chains logging and the provider without retries
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.WithPostgres(builder.Configuration));
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.Run();

static class ShopOptions
{
    public static DbContextOptionsBuilder WithPostgres(this DbContextOptionsBuilder o, IConfiguration settings)
    {
        return o.LogTo(Console.WriteLine).EnableSensitiveDataLogging().UseNpgsql(settings.GetConnectionString(nameof(Shop)));
    }
}

//# SPOF2003 | Production takes its connection string from a variable and has no retries
var builder = WebApplication.CreateBuilder(args);
var database = builder.Configuration.GetConnectionString("Shop");
if (builder.Environment.IsProduction())
{
    var hosted = Environment.GetEnvironmentVariable("SHOP_DATABASE");
    if (!string.IsNullOrEmpty(hosted)) database = hosted;
}
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(database));
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.Run();

//# SPOF2003 | A context assembles its connection string from options in OnConfiguring
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(builder.Configuration.GetSection("Store").Get<StoreOptions>()!);
builder.Services.AddDbContext<Fleet>();
var app = builder.Build();
app.MapGet("/items", (Fleet db) => db.Items.ToListAsync());
app.Run();

record StoreOptions(string Host, string? Database, string User, string Secret);

class Fleet(StoreOptions store) : DbContext
{
    public DbSet<Item> Items => Set<Item>();
    protected override void OnConfiguring(DbContextOptionsBuilder o)
    {
        var parts = new Npgsql.NpgsqlConnectionStringBuilder { Database = store.Database ?? "fleet", Host = store.Host, Username = store.User, Password = store.Secret };
        o.UseNpgsql(parts.ConnectionString);
    }
}

//# none | Retries chained after the migrations assembly in a registration helper
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShop(builder.Configuration.GetConnectionString("Shop")!);
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.Run();

static class Registration
{
    public static void AddShop(this IServiceCollection services, string database) =>
        services.AddDbContext<Shop>(o => o.UseNpgsql(database, pg =>
        {
            pg.MigrationsAssembly("Shop.Schema").EnableRetryOnFailure();
        }));
}

//# none | A pooled context names the retrying execution strategy itself
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContextPool<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg =>
{
    pg.MigrationsAssembly(builder.Environment.ApplicationName);
    pg.ExecutionStrategy(dependencies => new NpgsqlRetryingExecutionStrategy(dependencies));
}));
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.Run();

//# none | A context factory on SQL Server with retries
var builder = WebApplication.CreateBuilder(args);
var database = builder.Configuration.GetConnectionString("Cloud");
if (string.IsNullOrWhiteSpace(database)) throw new InvalidOperationException("No database is set.");
builder.Services.AddDbContextFactory<Shop>(o => o.UseSqlServer(database, sql => sql.EnableRetryOnFailure()));
var app = builder.Build();
app.MapGet("/items", async (IDbContextFactory<Shop> contexts) =>
{
    await using var db = await contexts.CreateDbContextAsync();
    return await db.Items.ToListAsync();
});
app.Run();

//# none | A context fixed to PostgreSQL on the same machine, where nothing fails over
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Practice>();
var app = builder.Build();
app.MapGet("/items", (Practice db) => db.Items.ToListAsync());
app.Run();

class Practice : DbContext
{
    public DbSet<Item> Items => Set<Item>();
    protected override void OnConfiguring(DbContextOptionsBuilder o)
    {
        o.UseNpgsql("Host=localhost;Database=practice;Username=me;Password=x");
    }
}

//# none | Retries with a count and a delay for a context behind a base type
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddFlags(builder.Configuration.GetConnectionString("Flags")!);
var app = builder.Build();
app.MapGet("/items", (Flags db) => db.Items.ToListAsync());
app.Run();

abstract class Flags(DbContextOptions options) : DbContext(options) { public DbSet<Item> Items => Set<Item>(); }
class PostgresFlags(DbContextOptions<PostgresFlags> options) : Flags(options);

static class Registration
{
    public static IServiceCollection AddFlags(this IServiceCollection services, string database) =>
        services.AddDbContext<Flags, PostgresFlags>(o =>
        {
            o.UseNpgsql(database, pg => { pg.EnableRetryOnFailure(maxRetryCount: 4, maxRetryDelay: TimeSpan.FromSeconds(8), errorCodesToAdd: null); });
            o.EnableDetailedErrors(false);
        });
}
