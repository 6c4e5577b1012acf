global using Microsoft.EntityFrameworkCore;
global using Microsoft.EntityFrameworkCore.Design;
global using Microsoft.Data.SqlClient;
public class Course { public int Id { get; set; } }

//# SPOF2003 | What scaffolding writes into a context, for the developer's machine
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Courses>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Courses")));
builder.Build().Run();

public class Courses(DbContextOptions<Courses> options) : DbContext(options)
{
    protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder)
    {
        if (!optionsBuilder.IsConfigured)
        {
            optionsBuilder.UseSqlServer("server=LAPTOP-85JP501Q;database=Courses;uid=sa;pwd=x");
        }
    }
}

//# SPOF1001 SPOF2003 | A managed database in the code that scaffolding has written
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Invoices>();
builder.Build().Run();

public class Invoices : DbContext
{
    protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) => optionsBuilder.UseSqlServer(
        "Server=tcp:az-sql-common.database.windows.net,1433;Initial Catalog=invoices;Encrypt=True;Connection Timeout=30;Authentication=Active Directory Default");
}

//# none | A developer's SQL Express in a context
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Documents>();
builder.Build().Run();

public class Documents : DbContext
{
    protected override void OnConfiguring(DbContextOptionsBuilder optionsBuilder) =>
        optionsBuilder.UseSqlServer("Server=HOME-PC/SQLEXPRESS;Database=Documents;Trusted_Connection=True;");
}

//# none | PostgreSQL on the same machine, in the code
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Tokens>(options =>
{
    options.UseNpgsql("Host=localhost;Database=Tokens;Username=postgres;Password=x");
});
builder.Build().Run();

class Tokens(DbContextOptions<Tokens> options) : DbContext(options);

//# SPOF2003 | A context for the design-time tools
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Jobs>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Jobs")));
builder.Build().Run();

public class Jobs(DbContextOptions<Jobs> options) : DbContext(options);

public class JobsForTools : IDesignTimeDbContextFactory<Jobs>
{
    public Jobs CreateDbContext(string[] args) =>
        new(new DbContextOptionsBuilder<Jobs>().UseSqlServer("Server=sql03.harbour.com;Database=Jobs;User Id=sa;Password=x").Options);
}

//# SPOF1002 SPOF2001 SPOF2003 | A server of the data centre by its address
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Parcels>(options => options.UseSqlServer("Data Source=172.16.34.153;Initial Catalog=Parcels;User ID=sa;Password=x;Connect Timeout=30"));
builder.Build().Run();

class Parcels(DbContextOptions<Parcels> options) : DbContext(options);

//# SPOF2001 SPOF2003 | A numbered server in the settings of production
//settings appsettings.Production.json { "ConnectionStrings": { "Default": "Server=prodsql01.harbour.local;Database=Harbour;User Id=app;Password=x;TrustServerCertificate=True" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Harbour>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Default")));
builder.Build().Run();

class Harbour(DbContextOptions<Harbour> options) : DbContext(options);

//# SPOF2001 | The settings name the machine's address; a repository opens the connection itself
//settings appsettings.json { "ConnectionStrings": { "Default": "Server=10.20.1.14;Database=Stock;User Id=app;Password=x" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Stock>();
builder.Build().Run();

class Stock(IConfiguration configuration)
{
    private readonly string _text = configuration.GetConnectionString("Default")!;

    public async Task<int> CountAsync()
    {
        await using var connection = new SqlConnection(_text);
        await connection.OpenAsync();
        await using var command = new SqlCommand("select count(*) from Stock", connection);
        return (int)(await command.ExecuteScalarAsync())!;
    }
}

//# SPOF2003 | The database container of a compose file by its name
//settings appsettings.json { "ConnectionStrings": { "Orders": "Host=orders-db;Port=5432;Database=orders;Username=app;Password=x" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Orders>(options => options.UseNpgsql(builder.Configuration.GetConnectionString("Orders")));
builder.Build().Run();

class Orders(DbContextOptions<Orders> options) : DbContext(options);

//# SPOF2003 | Placeholders that the deployment replaces
//settings appsettings.Production.json { "ConnectionStrings": { "Default": "Server=<your-server>;Database=Clinic;User Id=<user>;Password=<password>" } }
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Clinic>(options => options.UseSqlServer(builder.Configuration.GetConnectionString("Default")));
builder.Build().Run();

class Clinic(DbContextOptions<Clinic> options) : DbContext(options);

//# SPOF2003 | Both nodes are named, and the primary is asked for
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(options => options.UseNpgsql(builder.Configuration["Db"] ?? "Host=db-a.harbour.com,db-b.harbour.com;Database=shop;Target Session Attributes=primary;Timeout=5"));
builder.Build().Run();

class Shop(DbContextOptions<Shop> options) : DbContext(options);

//# SPOF2001 SPOF1001 | A hosted MySQL account with the provider's server name in the code
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Guests>();
builder.Build().Run();

class Guests
{
    private const string Text = "Server=mysql5045.hostingcentre.net;Database=db_guests;Uid=guests;Pwd=x";

    public async Task<bool> CanOpenAsync()
    {
        await using var connection = new MySqlConnector.MySqlConnection(Text);
        await connection.OpenAsync();
        return true;
    }
}
