global using System.Data;
global using Microsoft.Data.SqlClient;
global using Microsoft.EntityFrameworkCore;

public class Ticket { public int Id { get; set; } public bool Open { get; set; } public DateTime Due { get; set; } }
public class Desk(DbContextOptions<Desk> options) : DbContext(options) { public DbSet<Ticket> Tickets => Set<Ticket>(); }

//# SPOF3007 SPOF3001 | A proxy for a file checker turns off the timeout and passes no token
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new Checker(builder.Configuration["CheckerHost"]!));
var app = builder.Build();
app.MapPost("/check/{name}", (string name, Checker checker) => checker.CheckAsync(name));
app.Run();

class Checker
{
    private readonly HttpClient http;
    private readonly string host;
    public Checker(string host)
    {
        this.host = host;
        http = new HttpClient(new HttpClientHandler());
        http.Timeout = Timeout.InfiniteTimeSpan;
    }
    public async Task<bool> CheckAsync(string name)
    {
        var answer = await http.PostAsync("https://" + host + "/check", JsonContent.Create(new { name }));
        return answer.IsSuccessStatusCode;
    }
}

//# none | The client timeout is off because the standard resilience handler has the limits
var builder = WebApplication.CreateBuilder(args);
var attempt = TimeSpan.FromSeconds(Math.Max(1, builder.Configuration.GetValue<int>("Advisor:Seconds")));
builder.Services.AddHttpClient<Advisor>(http =>
    {
        http.BaseAddress = new Uri(builder.Configuration["Advisor:Url"]!);
        http.Timeout = Timeout.InfiniteTimeSpan;
    })
    .AddStandardResilienceHandler(o => o.AttemptTimeout.Timeout = attempt);
var app = builder.Build();
app.MapGet("/advice", (Advisor advisor) => advisor.AskAsync());
app.Run();

class Advisor(HttpClient http)
{
    public Task<string> AskAsync() => http.GetStringAsync("advice");
}

//# SPOF2003 SPOF3007 | now SPOF2003 | The constructor of a context removes the command timeout for every query
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Sales>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Sales")));
var app = builder.Build();
app.MapGet("/tickets", (Sales sales) => sales.Tickets.ToListAsync());
app.Run();

public class Sales : DbContext
{
    public Sales(DbContextOptions<Sales> options) : base(options)
    {
        this.Database.SetCommandTimeout(0);
    }
    public DbSet<Ticket> Tickets => Set<Ticket>();
}

//# SPOF2003 | The command timeout is lifted for migrations on request and then put back
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Desk")));
var app = builder.Build();
if (args.Contains("--upgrade"))
{
    using var scope = app.Services.CreateScope();
    var desk = scope.ServiceProvider.GetRequiredService<Desk>();
    desk.Database.SetCommandTimeout(0);
    await desk.Database.MigrateAsync();
    desk.Database.SetCommandTimeout(30);
}
app.MapGet("/tickets", (Desk desk) => desk.Tickets.ToListAsync());
app.Run();

//# SPOF3007 | The registration of the context has retries and a command timeout of zero
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddStorage(builder.Configuration);
var app = builder.Build();
app.MapGet("/tickets", (Desk desk) => desk.Tickets.ToListAsync());
app.Run();

static class Storage
{
    public static IServiceCollection AddStorage(this IServiceCollection services, IConfiguration configuration) =>
        services.AddDbContext<Desk>(o => o.UseSqlServer(configuration.GetConnectionString("Desk"), sql =>
        {
            sql.CommandTimeout(0);
            sql.EnableRetryOnFailure(4);
        }));
}

//# SPOF2003 | The command timeout is zero only in development
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Desk"), sql =>
{
    if (builder.Environment.IsDevelopment())
    {
        sql.CommandTimeout(0);
    }
}));
var app = builder.Build();
app.MapGet("/tickets", (Desk desk) => desk.Tickets.ToListAsync());
app.Run();

//# none | The command timeout is zero in the migration mode and thirty seconds otherwise
var builder = WebApplication.CreateBuilder(args);
var migrationRun = args.Contains("--migrate-only");
builder.Services.AddDbContext<Desk>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Desk"), pg =>
{
    if (migrationRun)
    {
        pg.CommandTimeout(0);
        return;
    }
    pg.EnableRetryOnFailure(4);
    pg.CommandTimeout(30);
}));
var app = builder.Build();
if (migrationRun)
{
    using var scope = app.Services.CreateScope();
    await scope.ServiceProvider.GetRequiredService<Desk>().Database.MigrateAsync();
    return;
}
app.MapGet("/tickets", (Desk desk) => desk.Tickets.ToListAsync());
app.Run();

//# SPOF2003 SPOF3007 | now SPOF2003 | A stored procedure that fills a drop-down list may run for ever
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Lookups>();
var app = builder.Build();
app.MapGet("/regions", (Lookups lookups) => lookups.Regions());
app.Run();

class Lookups(IConfiguration configuration)
{
    public List<string?> Regions()
    {
        using var connection = new SqlConnection(configuration.GetConnectionString("Shop"));
        using var command = new SqlCommand("ListRegions", connection);
        command.CommandTimeout = 0;
        command.CommandType = CommandType.StoredProcedure;
        using var adapter = new SqlDataAdapter(command);
        var table = new DataTable();
        adapter.Fill(table);
        return table.Rows.Cast<DataRow>().Select(row => row[0].ToString()).ToList();
    }
}

//# SPOF2003 | An administrator restores a database with no command timeout
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Recovery>();
var app = builder.Build();
app.MapPost("/admin/restore", (string file, Recovery recovery) => recovery.RunAsync(file)).RequireAuthorization();
app.Run();

class Recovery(IConfiguration configuration)
{
    public async Task RunAsync(string file)
    {
        await using var connection = new SqlConnection(configuration.GetConnectionString("Master"));
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = "RESTORE DATABASE [Shop] FROM DISK = @file WITH REPLACE";
        command.CommandTimeout = 0;
        command.Parameters.AddWithValue("@file", file);
        await command.ExecuteNonQueryAsync(CancellationToken.None);
    }
}

//# SPOF2003 SPOF3007 | now SPOF2003 | A repository lifts the command timeout before any raw statement
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddScoped<TicketRepository>();
var app = builder.Build();
app.MapPost("/tickets/close", (TicketRepository tickets) => tickets.RunAsync("UPDATE Tickets SET [Open] = 0 WHERE Due < GETUTCDATE()"));
app.Run();

class TicketRepository(Desk desk)
{
    internal async Task<int> RunAsync(string statement)
    {
        desk.Database.SetCommandTimeout(0);
        desk.ChangeTracker.AutoDetectChangesEnabled = false;
        return await desk.Database.ExecuteSqlRawAsync(statement);
    }
}
