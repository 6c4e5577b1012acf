using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Npgsql;
using Polly;

namespace Orders;

/// <summary>Waits for the database during a failover. Only the opening is retried, so no command is repeated.</summary>
internal sealed class NpgsqlRetryInterceptor : DbConnectionInterceptor
{
    private static readonly ResiliencePropertyKey<DbContext?> Owner = new(nameof(Owner));
    private static readonly ResiliencePipeline<InterceptionResult> Pipeline = new ResiliencePipelineBuilder<InterceptionResult>()
        // EF Core then opens the connection itself, and reports any error. Otherwise, CanConnect would always return true.
        .AddFallback(new() { FallbackAction = _ => Outcome.FromResultAsValueTask(default(InterceptionResult)) })
        .AddRetry(
            new()
            {
                ShouldHandle = attempt =>
                    ValueTask.FromResult(
                        attempt.Outcome.Exception
                            is System.Net.Sockets.SocketException
                                or NpgsqlException
                                and not PostgresException { IsTransient: false }
                                and not { InnerException: TimeoutException }
                    ),
                Delay = TimeSpan.FromSeconds(1),
                MaxRetryAttempts = 5,
                OnRetry = retry =>
                {
                    var logger = retry
                        .Context.Properties.GetValue(Owner, null)
                        ?.GetService<ILoggerFactory>()
                        .CreateLogger<NpgsqlRetryInterceptor>();
                    logger?.LogWarning(retry.Outcome.Exception, "Retrying the database connection in {Delay}.", retry.RetryDelay);
                    return default;
                },
            }
        )
        .Build();

    public override InterceptionResult ConnectionOpening(
        DbConnection connection,
        ConnectionEventData eventData,
        InterceptionResult result
    ) =>
        Pipeline.Execute(
            _ =>
            {
                connection.Open();
                connection.Close();
                return result;
            },
            CreateContext(eventData, CancellationToken.None)
        );

    public override ValueTask<InterceptionResult> ConnectionOpeningAsync(
        DbConnection connection,
        ConnectionEventData eventData,
        InterceptionResult result,
        CancellationToken cancellationToken = default
    ) =>
        Pipeline.ExecuteAsync(
            async _ =>
            {
                await connection.OpenAsync(cancellationToken);
                await connection.CloseAsync();
                return result;
            },
            CreateContext(eventData, cancellationToken)
        );

    private static ResilienceContext CreateContext(ConnectionEventData eventData, CancellationToken cancellationToken)
    {
        var context = ResilienceContextPool.Shared.Get(cancellationToken);
        context.Properties.Set(Owner, eventData.Context);
        return context;
    }
}
