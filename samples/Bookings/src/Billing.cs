namespace Bookings;

/// <summary>Issues one bill in each period.</summary>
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
                hotel.Bills.Add(new() { IssuedAt = DateTime.UtcNow });
                await hotel.SaveChangesAsync(stoppingToken);
            }
            catch (Exception error) when (error is not OperationCanceledException)
            {
                logger.LogError(error, "The bill was not issued.");
            }
        }
    }
}
