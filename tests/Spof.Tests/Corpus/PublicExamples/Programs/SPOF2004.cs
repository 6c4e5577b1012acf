global using Microsoft.EntityFrameworkCore;
global using Microsoft.EntityFrameworkCore.Infrastructure;
global using Microsoft.EntityFrameworkCore.Storage;
public class Item { public int Id { get; set; } public string Name { get; set; } = ""; }
public class Shop(DbContextOptions options) : DbContext(options) { public DbSet<Item> Items => Set<Item>(); }

//# SPOF2004 | A query in a transaction during startup
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Shop"), sql => sql.EnableRetryOnFailure()));
var app = builder.Build();
using var startup = app.Services.CreateScope();
var shop = startup.ServiceProvider.GetRequiredService<Shop>();
using (var work = await shop.Database.BeginTransactionAsync())
{
    Console.WriteLine(await shop.Items.FirstOrDefaultAsync(i => i.Name == "lamp"));
}
app.Run();

//# SPOF2004 | now none | A TransactionScope around a context that enables retries in OnConfiguring
using System.Transactions;
var app = WebApplication.CreateBuilder(args).Build();
app.MapGet("/offers", async (IConfiguration settings) =>
{
    using var work = new TransactionScope(TransactionScopeAsyncFlowOption.Enabled);
    using var db = new Procedures(settings.GetConnectionString("Shop")!);
    var offers = await db.Items.FromSqlRaw("EXEC ListOffers").ToListAsync();
    work.Complete();
    return offers;
});
app.Run();

class Procedures(string address) : DbContext
{
    public DbSet<Item> Items => Set<Item>();
    protected override void OnConfiguring(DbContextOptionsBuilder o) => o.UseSqlServer(address, sql => sql.EnableRetryOnFailure());
}

//# SPOF2004 | Retries were added to a service that runs a batch of operations in a transaction
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>((_, o) =>
{
    o.UseSqlServer(builder.Configuration.GetConnectionString("Shop"), sql =>
    {
        sql.UseCompatibilityLevel(130);
        sql.EnableRetryOnFailure();
    });
});
builder.Services.AddScoped<Batches>();
var app = builder.Build();
app.MapPost("/batch", (Item[] items, Batches batches) => batches.RunAsync(items));
app.Run();

class Batches(Shop db)
{
    public async Task RunAsync(Item[] items)
    {
        await using var work = await db.Database.BeginTransactionAsync();
        foreach (var item in items) { db.Add(item); await db.SaveChangesAsync(); }
        await work.CommitAsync();
    }
}

//# SPOF2004 | now none | A bulk save extension for any context, with retries in OnConfiguring
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Depot>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Shop")));
var app = builder.Build();
app.MapPost("/items", (Item[] items, Depot db) => { db.Items.AddRange(items); db.SaveAll(); });
app.Run();

class Depot(DbContextOptions<Depot> options) : DbContext(options)
{
    public DbSet<Item> Items => Set<Item>();
    protected override void OnConfiguring(DbContextOptionsBuilder o) => o.UseSqlServer(sql => sql.EnableRetryOnFailure());
}

static class Bulk
{
    public static void SaveAll(this DbContext db)
    {
        using var work = db.Database.BeginTransaction();
        db.SaveChanges();
        work.Commit();
    }
}

//# none | now SPOF2004 | A seeding transaction runs only raw SQL, which does not use the strategy
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure(4, TimeSpan.FromSeconds(3), null)));
var app = builder.Build();
using var startup = app.Services.CreateScope();
await Seeds.LoadAsync(startup.ServiceProvider.GetRequiredService<Shop>());
app.Run();

static class Seeds
{
    public static async Task LoadAsync(Shop shop)
    {
        using var work = await shop.Database.BeginTransactionAsync();
        foreach (var script in Directory.GetFiles("seeds")) await shop.Database.ExecuteSqlRawAsync(File.ReadAllText(script));
        await work.CommitAsync();
    }
}

//# none | An extension empties the tables inside the strategy of a derived context
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop, PgShop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure(4)));
var app = builder.Build();
app.MapDelete("/items", (Shop db) => db.EmptyAsync());
app.Run();

class PgShop(DbContextOptions<PgShop> options) : Shop(options);

static class Resets
{
    public static async Task EmptyAsync(this Shop db)
    {
        var retries = db.Database.CreateExecutionStrategy();
        await retries.ExecuteAsync(async () =>
        {
            await using var work = await db.Database.BeginTransactionAsync();
            await db.Items.ExecuteDeleteAsync();
            await work.CommitAsync();
        });
    }
}

//# none | A pipeline step calls the context's own begin method inside the strategy
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Sales>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Shop"), sql => sql.EnableRetryOnFailure(8)));
builder.Services.AddScoped<Step>();
var app = builder.Build();
app.MapPost("/items", (Item item, Sales db, Step step) => step.RunAsync(() => { db.Add(item); return db.SaveChangesAsync(); }));
app.Run();

class Sales(DbContextOptions<Sales> options) : Shop(options)
{
    public Task<IDbContextTransaction> StartAsync() => Database.BeginTransactionAsync();
}

class Step(Sales db)
{
    public Task RunAsync(Func<Task> inner) => db.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
    {
        await using var work = await db.StartAsync();
        await inner();
        await work.CommitAsync();
    });
}

//# none | A synchronous begin through an interface inside an asynchronous strategy
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<IStore, Store>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Shop"), sql => sql.EnableRetryOnFailure(4)));
builder.Services.AddScoped<Step>();
var app = builder.Build();
app.MapGet("/count", (Store db, Step step) => step.RunAsync(() => db.Items.CountAsync()));
app.Run();

interface IStore { DatabaseFacade Database { get; } }
class Store(DbContextOptions<Store> options) : Shop(options), IStore;

class Step(IStore store)
{
    public Task<T> RunAsync<T>(Func<Task<T>> inner) => store.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
    {
        await using var work = store.Database.BeginTransaction(System.Data.IsolationLevel.ReadCommitted);
        var answer = await inner();
        await work.CommitAsync();
        return answer;
    });
}

//# none | The strategy's block joins the current transaction or begins one
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure(4)));
var app = builder.Build();
app.MapPost("/items", (Item item, Shop db) => db.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
{
    var joined = db.Database.CurrentTransaction != null;
    var work = db.Database.CurrentTransaction ?? await db.Database.BeginTransactionAsync();
    db.Add(item);
    await db.SaveChangesAsync();
    if (!joined) await work.CommitAsync();
}));
app.Run();

//# SPOF2003 | A unit of work on a context without retries
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop")));
builder.Services.AddScoped<Work>();
var app = builder.Build();
app.MapPost("/items", async (Item item, Shop db, Work work) =>
{
    await work.StartAsync();
    db.Add(item);
    await db.SaveChangesAsync();
    await work.FinishAsync();
});
app.Run();

class Work(Shop db)
{
    public async Task StartAsync() => await db.Database.BeginTransactionAsync();
    public async Task FinishAsync() => await db.Database.CommitTransactionAsync();
}

//# SPOF2003 | One branch skips the strategy, but the context has no retries
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.MigrationsHistoryTable("history")));
var app = builder.Build();
app.MapPost("/upgrades", async (string name, bool direct, Shop db) =>
{
    if (direct)
    {
        await using var entry = await db.Database.BeginTransactionAsync();
        await NoteAsync(db, name);
        await entry.CommitAsync();
        return;
    }
    await db.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
    {
        await using var work = await db.Database.BeginTransactionAsync();
        await NoteAsync(db, name);
        await work.CommitAsync();
    });
});
app.Run();

static Task NoteAsync(Shop db, string name) { db.Add(new Item { Name = name }); return db.SaveChangesAsync(); }
