using Harbor.Worker.Billing;
using Microsoft.EntityFrameworkCore;
using Quartz;

namespace Harbor.Worker.Schedules;

[DisallowConcurrentExecution]
public sealed class MonthEndJob(BillingContext billing, ILogger<MonthEndJob> logger) : IJob
{
    public async ValueTask Execute(IJobExecutionContext context, CancellationToken cancellationToken) =>
        logger.LogInformation(
            "{Count} invoices were sent",
            await billing.Invoices.CountAsync(i => i.SentAt != null, cancellationToken)
        );
}
