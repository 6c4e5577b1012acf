using Microsoft.EntityFrameworkCore;

namespace Bookings;

/// <summary>Issues one bill in each period. The period is its key, so it does not matter how many instances run.</summary>
public sealed class Billing(IServiceScopeFactory scopes, IConfiguration configuration, ILogger<Billing> logger)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(configuration.GetValue<TimeSpan>("BillingPeriod"));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await using var scope = scopes.CreateAsyncScope();
                var hotel = scope.ServiceProvider.GetRequiredService<Hotel>();
                var period = DateTime.UtcNow.Ticks / timer.Period.Ticks;
                await hotel.Database.ExecuteSqlAsync(
                    $"""INSERT INTO "Bills" VALUES ({period}, now()) ON CONFLICT DO NOTHING""",
                    stoppingToken
                );
            }
            catch (Exception error) when (error is not OperationCanceledException)
            {
                logger.LogError(error, "The bill was not issued.");
            }
        }
    }
}
