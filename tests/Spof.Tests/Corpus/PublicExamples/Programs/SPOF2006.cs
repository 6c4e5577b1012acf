global using Microsoft.EntityFrameworkCore;
public class Board { public int Id { get; set; } }

//# SPOF2006 | The only database of a web API
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddDbContext<Boards>(options =>
{
    options.UseInMemoryDatabase("Boards");
});
builder.Build().Run();

class Boards(DbContextOptions<Boards> options) : DbContext(options);

//# SPOF2006 | The same in a set-up class
public class Startup
{
    public void ConfigureServices(IServiceCollection services)
    {
        services.AddDbContext<Devices>(options => options.UseInMemoryDatabase("DeviceItems"));
        services.AddControllers();
    }

    public void Configure(IApplicationBuilder app) => app.UseRouting().UseEndpoints(endpoints => endpoints.MapControllers());
}

class Devices(DbContextOptions<Devices> options) : DbContext(options);

public static class Program
{
    public static void Main(string[] args) => Host.CreateDefaultBuilder(args).ConfigureWebHostDefaults(web => web.UseStartup<Startup>()).Build().Run();
}

//# SPOF2003 | Only while nobody has given a connection string
var builder = WebApplication.CreateBuilder(args);
var text = builder.Configuration.GetConnectionString("Default");
builder.Services.AddDbContext<Tables>(options =>
{
    if (!string.IsNullOrEmpty(text))
    {
        options.UseNpgsql(text);
    }
    else
    {
        options.UseInMemoryDatabase("Tables");
    }
});
builder.Build().Run();

class Tables(DbContextOptions<Tables> options) : DbContext(options);

//# SPOF2003 | A setting decides between two methods
var builder = WebApplication.CreateBuilder(args);
Stores.Register(builder.Services, builder.Configuration);
builder.Build().Run();

static class Stores
{
    public static void Register(IServiceCollection services, IConfiguration configuration)
    {
        if (configuration.GetValue<bool>("UseInMemoryDB"))
            InMemory(services);
        else
            Postgres(services, configuration);
    }

    private static void Postgres(IServiceCollection services, IConfiguration configuration) =>
        services.AddDbContext<Boards>(options => options.UseNpgsql(configuration.GetConnectionString("Boards")));

    private static void InMemory(IServiceCollection services) =>
        services.AddDbContext<Boards>(options => options.UseInMemoryDatabase("InMemoryDb").LogTo(Console.WriteLine));
}

class Boards(DbContextOptions<Boards> options) : DbContext(options);

//# SPOF2003 | Where the context was not configured from outside
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Menus>(options => options.UseNpgsql(builder.Configuration.GetConnectionString("Menus")));
builder.Build().Run();

class Menus : DbContext
{
    public Menus() { }

    public Menus(DbContextOptions options) : base(options) { }

    protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder)
    {
        if (!optionsBuilder.IsConfigured)
        {
            optionsBuilder.UseInMemoryDatabase("Default");
        }
    }
}

//# SPOF2003 | A context for tests beside the real one
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Records>();
builder.Build().Run();

class Records : DbContext
{
    protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(Environment.GetEnvironmentVariable("RECORDS"));
}

class TestingRecords : Records
{
    protected override void OnConfiguring(DbContextOptionsBuilder options)
    {
        options.UseInMemoryDatabase("Records");
        base.OnConfiguring(options);
    }
}

//# SPOF2006 | The platforms of a tutorial that has become a service, fed from a broker
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Commands>(options => options.UseInMemoryDatabase("InMem"));
builder.Services.AddScoped<Platforms>();
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

class Commands(DbContextOptions<Commands> options) : DbContext(options);

class Platforms(Commands commands)
{
    public int Count => commands.ChangeTracker.Entries().Count();
}

//# SPOF2003 | Production has SQL Server, the developer's machine has memory
var builder = WebApplication.CreateBuilder(args);
if (builder.Environment.IsProduction())
{
    builder.Services.AddDbContext<Platforms>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Platforms")));
}
else
{
    builder.Services.AddDbContext<Platforms>(options => options.UseInMemoryDatabase("InMem"));
}

builder.Build().Run();

class Platforms(DbContextOptions<Platforms> options) : DbContext(options);

//# SPOF2003 | The line is commented out
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Choices>(options =>
    //options.UseInMemoryDatabase("DefaultConnection")
    options.UseNpgsql(builder.Configuration.GetConnectionString("DefaultConnection")));
builder.Build().Run();

class Choices(DbContextOptions<Choices> options) : DbContext(options);

//# SPOF2006 | Registered by an extension method that the program calls
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddStore();
builder.Build().Run();

static class StoreSetup
{
    public static IServiceCollection AddStore(this IServiceCollection services)
    {
        services.AddDbContext<Drones>(opt => opt.UseInMemoryDatabase("DroneDb"));
        return services;
    }
}

class Drones(DbContextOptions<Drones> options) : DbContext(options);
