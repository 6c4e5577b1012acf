global using Hangfire;
global using Quartz;

//# SPOF4006 | Mails and their later delivery in the memory of a set-up class
public class Startup
{
    public void ConfigureServices(IServiceCollection services)
    {
        services.AddHangfire(configuration => configuration
            .SetDataCompatibilityLevel(CompatibilityLevel.Version_170)
            .UseSimpleAssemblyNameTypeSerializer()
            .UseRecommendedSerializerSettings()
            .UseMemoryStorage());
        services.AddHangfireServer();
        services.AddControllers();
    }

    public void Configure(IApplicationBuilder app) => app.UseRouting().UseEndpoints(endpoints => endpoints.MapControllers());
}

public static class Program
{
    public static void Main(string[] args) => Host.CreateDefaultBuilder(args).ConfigureWebHostDefaults(web => web.UseStartup<Startup>()).Build().Run();
}

//# none | The settings choose the storage; memory is the last resort
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHangfire(config =>
{
    var type = (builder.Configuration["Jobs:StorageType"] ?? "memory").ToLowerInvariant();
    var storage = builder.Configuration["Jobs:Storage"]!;
    if ("mssql".Equals(type))
    {
        config.UseSqlServerStorage(storage);
    }
    else
    {
        config.UseMemoryStorage();
    }
});
builder.Build().Run();

//# none | Without a connection string there is only memory
var builder = WebApplication.CreateBuilder(args);
JobSetup.Add(builder.Services, builder.Configuration.GetConnectionString("Jobs"));
builder.Build().Run();

static class JobSetup
{
    public static IServiceCollection Add(IServiceCollection services, string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            services.AddHangfire(config =>
            {
                config.UseMemoryStorage();
            });
        }
        else
        {
            services.AddHangfire(config =>
            {
                config.UseSqlServerStorage(text);
            });
        }

        return services;
    }
}

//# SPOF4006 | A shop checks its open deliveries by jobs in memory
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHangfire(config =>
{
    config.UseMemoryStorage();
});
builder.Services.AddHangfireServer();
builder.Services.AddScoped<DeliveryCheck>();
builder.Build().Run();

public class DeliveryCheck
{
    public Task RunAsync() => Task.CompletedTask;
}

//# SPOF4006 | Users start jobs that are kept in memory
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHangfire(it => it.UseInMemoryStorage());
builder.Services.AddHangfireServer();
var app = builder.Build();
app.MapPost("/reports", (IBackgroundJobClient jobs) => jobs.Enqueue<Reports>(r => r.WriteAsync()));
app.Run();

public class Reports
{
    public Task WriteAsync() => Task.CompletedTask;
}

//# none | Only recurring jobs that each start declares anew: a crawler's schedule
var builder = WebApplication.CreateBuilder(args);
// The recurring job is registered below on every start, so the schedule comes back although the storage is in memory.
builder.Services.AddHangfire(config => config.UseMemoryStorage());
builder.Services.AddHangfireServer();
var app = builder.Build();
RecurringJob.AddOrUpdate<Crawler>("crawl", c => c.RunAsync(), "0 3 * * *");
app.Run();

public class Crawler
{
    public Task RunAsync() => Task.CompletedTask;
}

//# SPOF4006 | Quartz is told to use its memory store
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddQuartz(q =>
{
    q.UseInMemoryStore();
    q.AddJob<Invoices>(j => j.WithIdentity("invoices"));
});
builder.Build().Run();

public abstract class Invoices : IJob
{
    public abstract ValueTask Execute(IJobExecutionContext context, CancellationToken token);
}

//# none | A comment mentions the memory storage
var builder = WebApplication.CreateBuilder(args);
//builder.Services.AddHangfire(config => config.UseMemoryStorage());
builder.Services.AddHangfire(config => config.UseSqlServerStorage(builder.Configuration.GetConnectionString("Jobs")!));
builder.Build().Run();

//# none | Memory on the developer's machine
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHangfire(config =>
{
    if (builder.Environment.IsDevelopment())
        config.UseInMemoryStorage();
    else
        config.UseSqlServerStorage(builder.Configuration.GetConnectionString("Jobs")!);
});
builder.Build().Run();

//# SPOF4006 | A web site for mail filters chains all its services
var builder = WebApplication.CreateBuilder(args);
builder.Services
    .AddScoped<Filters>()
    .AddHangfire(hangfire => hangfire.SetDataCompatibilityLevel(CompatibilityLevel.Version_170).UseSimpleAssemblyNameTypeSerializer().UseMemoryStorage());
builder.Services.AddControllersWithViews();
builder.Build().Run();

public class Filters;
