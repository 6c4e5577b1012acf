namespace Inventory;

/// <summary>Alerts the buyers as soon as a product is sold out.</summary>
public sealed class SoldOutWatch(Stock stock, ILogger<SoldOutWatch> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
        while (await timer.WaitForNextTickAsync(stop))
        {
            try
            {
                if (await stock.CountSoldOutAsync(stop) is > 0 and var count)
                    logger.LogWarning("{Count} products are sold out", count);
            }
            catch (Exception e) when (!stop.IsCancellationRequested)
            {
                logger.LogError(e, "The stock could not be checked");
            }
        }
    }
}
