global using Microsoft.EntityFrameworkCore;
global using Microsoft.Data.SqlClient;
global using Npgsql;

//# none | The string that Visual Studio copies: every option, all of them off
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Games>();
builder.Build().Run();

public class Games
{
    private readonly string _text = "Data Source=(localdb)\\MSSQLLocalDB;Initial Catalog=Mines;Integrated Security=True;Connect Timeout=30;Encrypt=False;TrustServerCertificate=False;ApplicationIntent=ReadWrite;MultiSubnetFailover=False";

    public void Open()
    {
        using var connection = new SqlConnection(_text);
        connection.Open();
    }
}

//# SPOF1001 SPOF2003 | The same copied options for a managed server
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Messages>(options => options.UseSqlServer(
    @"Data Source=webchat.database.windows.net;Initial Catalog=Chat;User ID=app;Password=x;Connect Timeout=30;Encrypt=True;ApplicationIntent=ReadWrite;MultiSubnetFailover=False"));
builder.Build().Run();

class Messages(DbContextOptions<Messages> options) : DbContext(options);

//# SPOF2003 | A listener of an availability group
//settings appsettings.json { "ConnectionStrings": { "Default": "Server=ag-listener.harbour.com;Database=App;Integrated Security=true;MultiSubnetFailover=True;" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<App>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Default")));
builder.Build().Run();

class App(DbContextOptions<App> options) : DbContext(options);

//# SPOF2003 | A developer's server with the option of a listener
//settings appsettings.json { "ConnectionStrings": { "Default": "Server=localhost;Database=App;User Id=sa;Password=x;TrustServerCertificate=True;MultiSubnetFailover=True;" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<App>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Default")));
builder.Build().Run();

class App(DbContextOptions<App> options) : DbContext(options);

//# SPOF2003 | Mirror partner, as the documentation has it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<App>(options => options.UseSqlServer(builder.Configuration["Db"] ?? "Server=Partner_A; Failover Partner=Partner_B; Database=AdventureWorks"));
builder.Build().Run();

class App(DbContextOptions<App> options) : DbContext(options);

//# SPOF2002 SPOF2003 | A mirror partner without the database that the driver asks for
//settings appsettings.json { "ConnectionStrings": { "Archive": "Server=sqlprod01;Failover Partner=sqlprod02;Integrated Security=true" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped(_ => new SqlConnection(builder.Configuration.GetConnectionString("Archive")));
builder.Build().Run();

//# SPOF2002 SPOF2003 | Mirror partner and read-only intent in one string
//settings appsettings.json { "ConnectionStrings": { "Reports": "Server=sqlprod01;Failover Partner=sqlprod02;Database=Sales;ApplicationIntent=ReadOnly;Integrated Security=true" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Reports>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Reports")));
builder.Build().Run();

class Reports(DbContextOptions<Reports> options) : DbContext(options);

//# SPOF2002 SPOF2003 | One PostgreSQL host of which the primary is asked for
//settings appsettings.json { "ConnectionStrings": { "Main": "Host=pg-cluster;Port=5000;Database=app;Username=app;Password=x;Target Session Attributes=read-write" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddNpgsqlDataSource(builder.Configuration.GetConnectionString("Main")!);
builder.Build().Run();

//# SPOF2003 | Three PostgreSQL hosts behind poolers, the writable one is asked for
var builder = WebApplication.CreateBuilder(args);
var text = "Host=10.0.0.11,10.0.0.12,10.0.0.13;" +
    "Port=6432;" +
    "Database=app;" +
    "Username=app;" +
    "Target Session Attributes=read-write;" +
    "Load Balance Hosts=true;" +
    "Maximum Pool Size=20;";
builder.Services.AddDbContext<App>(options => options.UseNpgsql(text));
builder.Build().Run();

class App(DbContextOptions<App> options) : DbContext(options);

//# SPOF2003 | A multi-host source that asks for the role with each connection
var builder = WebApplication.CreateBuilder(args);
var source = new NpgsqlDataSourceBuilder(builder.Configuration.GetConnectionString("Main") ?? "Host=pg1,pg2,pg3;Database=app").BuildMultiHost();
builder.Services.AddSingleton(source.WithTargetSession(TargetSessionAttributes.Primary));
builder.Build().Run();

//# SPOF2002 SPOF2003 | The old client is given the spelling of the new one
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Ledger>();
builder.Build().Run();

class Ledger
{
    public void Open()
    {
        using var connection = new System.Data.SqlClient.SqlConnection("Server=ledger-ag;Database=Ledger;Integrated Security=true;Multi Subnet Failover=True");
        connection.Open();
    }
}
