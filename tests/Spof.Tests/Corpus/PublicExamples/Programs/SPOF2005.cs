global using Microsoft.EntityFrameworkCore;
global using Microsoft.EntityFrameworkCore.Design;
global using Microsoft.Data.Sqlite;
public class Item { public int Id { get; set; } public string Name { get; set; } = ""; }
public class Shop(DbContextOptions<Shop> options) : DbContext(options) { public DbSet<Item> Items => Set<Item>(); }

//# SPOF2005 | A web API writes to a SQLite file named in the code
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o =>
{
    o.UseSqlite("Data Source = herd.db");
});
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.MapPost("/items", (Item item, Shop db) => { db.Items.Add(item); return db.SaveChangesAsync(); });
app.Run();

//# SPOF2005 | A SQLite file with a shared cache in OnConfiguring
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<School>();
var app = builder.Build();
app.MapPost("/items", (Item item, School db) => { db.Items.Add(item); return db.SaveChangesAsync(); });
app.Run();

class School : DbContext
{
    public DbSet<Item> Items => Set<Item>();
    protected override void OnConfiguring(DbContextOptionsBuilder o) => o.UseSqlite("DataSource=school.db;Cache=Shared");
}

//# SPOF2005 | SQLite from the configuration, created at startup
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseSqlite(builder.Configuration.GetConnectionString("Shop")));
var app = builder.Build();
using (var scope = app.Services.CreateScope())
{
    scope.ServiceProvider.GetRequiredService<Shop>().Database.EnsureCreated();
}
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.MapPost("/items", (Item item, Shop db) => { db.Items.Add(item); return db.SaveChangesAsync(); });
app.Run();

//# SPOF2005 | A SQLite file in the content root when no connection string is set
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMembers(builder.Configuration, builder.Environment);
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.MapPost("/items", (Item item, Shop db) => { db.Items.Add(item); return db.SaveChangesAsync(); });
app.Run();

static class Registration
{
    public static IServiceCollection AddMembers(this IServiceCollection services, IConfiguration settings, IHostEnvironment host)
    {
        var database = settings.GetConnectionString("Members") ?? settings.GetConnectionString("Main");
        if (string.IsNullOrWhiteSpace(database))
        {
            var file = Path.Combine(host.ContentRootPath, "members.db");
            database = $"Data Source={file}";
        }
        return services.AddDbContext<Shop>(o => o.UseSqlite(database));
    }
}

//# SPOF2005 | A test for Development guards only the logging, not SQLite
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o =>
{
    if (builder.Environment.IsDevelopment())
    {
        o.EnableSensitiveDataLogging();
    }
    o.UseSqlite(builder.Configuration.GetConnectionString("Animals"));
});
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.MapPost("/items", (Item item, Shop db) => { db.Items.Add(item); return db.SaveChangesAsync(); });
app.Run();

//# none | A scoped connection to a read-only SQLite file
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped(_ =>
{
    SqliteConnection lookup = new("Data Source=places.db;Mode=ReadOnly");
    lookup.Open();
    return lookup;
});
var app = builder.Build();
app.MapGet("/count", (SqliteConnection lookup) =>
{
    using var query = lookup.CreateCommand();
    query.CommandText = "select count(*) from places";
    return query.ExecuteScalar();
});
app.Run();

//# none | A SQLite file only in a design-time factory
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.Run();

public class ToolingFactory : IDesignTimeDbContextFactory<Shop>
{
    public Shop CreateDbContext(string[] args)
    {
        var o = new DbContextOptionsBuilder<Shop>();
        const string fallback = "Data Source=Local/tooling.db";
        o.UseSqlite(args.Length == 1 ? args[0] : fallback);
        return new Shop(o.Options);
    }
}

//# none | A test harness opens SQLite in memory
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.Run();

static class Harness
{
    public static async Task<Shop> CreateAsync()
    {
        var memory = new SqliteConnection("Data Source=:memory:");
        await memory.OpenAsync();
        var db = new Shop(new DbContextOptionsBuilder<Shop>().UseSqlite(memory).Options);
        await db.Database.EnsureCreatedAsync();
        return db;
    }
}

//# none | A reader of a file format that is SQLite inside
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.MapGet("/layers", (IConfiguration settings) =>
{
    using var map = new MapFile(settings["MapFile"]!);
    return map.CountLayers();
});
app.Run();

sealed class MapFile : IDisposable
{
    private readonly SqliteConnection _file;
    public MapFile(string path)
    {
        _file = new SqliteConnection($"Data Source={path}");
        _file.Open();
    }
    public object? CountLayers() => new SqliteCommand("select count(*) from layers", _file).ExecuteScalar();
    public void Dispose() => _file.Dispose();
}

//# none | SQLite in a branch of the preprocessor that is not compiled
var builder = WebApplication.CreateBuilder(args);
#if !EMBEDDED
builder.Services.AddDbContext<Shop>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Shop"), sql => sql.EnableRetryOnFailure()));
#else
builder.Services.AddDbContext<Shop>(o => o.UseSqlite(builder.Configuration.GetConnectionString("ShopFile")));
#endif
var app = builder.Build();
app.MapGet("/items", (Shop db) => db.Items.ToListAsync());
app.MapPost("/items", (Item item, Shop db) => { db.Items.Add(item); return db.SaveChangesAsync(); });
app.Run();
