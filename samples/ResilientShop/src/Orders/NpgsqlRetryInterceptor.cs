using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Storage;
using Npgsql;
using Polly;

namespace Orders;

/// <summary>Waits for the database during a failover. Only the opening is retried, so no command is repeated.</summary>
internal sealed class NpgsqlRetryInterceptor : DbConnectionInterceptor
{
    private static readonly ResiliencePropertyKey<DbContext?> Owner = new(nameof(Owner));
    private static readonly ResiliencePropertyKey<DateTime> Deadline = new(nameof(Deadline));
    private static readonly ResiliencePipeline<InterceptionResult> Pipeline = new ResiliencePipelineBuilder<InterceptionResult>()
        // EF Core then opens the connection itself, because it must see an error of the server, such as a missing database.
        .AddFallback(
            new()
            {
                ShouldHandle = new PredicateBuilder<InterceptionResult>().Handle<PostgresException>(),
                FallbackAction = _ => default,
            }
        )
        .AddRetry(
            new()
            {
                ShouldHandle = attempt =>
                    ValueTask.FromResult(
                        DateTime.UtcNow < attempt.Context.Properties.GetValue(Deadline, default)
                            && (
                                ExecutionStrategy.Current is null
                                || attempt.Outcome.Exception is not DbException { IsTransient: true }
                            )
                            && attempt.Outcome.Exception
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
            CreateContext(eventData.Context, CancellationToken.None)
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
            CreateContext(eventData.Context, cancellationToken)
        );

    private static ResilienceContext CreateContext(DbContext? owner, CancellationToken cancellationToken)
    {
        var context = ResilienceContextPool.Shared.Get(cancellationToken);
        context.Properties.Set(Owner, owner);
        context.Properties.Set(Deadline, DateTime.UtcNow.AddSeconds(5));
        return context;
    }
}
