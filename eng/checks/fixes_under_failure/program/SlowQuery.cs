using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>A query that runs long enough for the script to stop the server in the middle of it.</summary>
public static class SlowQuery
{
    public static Task<string> RunAsync(DbContext db) =>
        db
            .Database.SqlQuery<string>(
                $"""SELECT CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'ok' END AS "Value" FROM pg_sleep(2)"""
            )
            .SingleAsync();
}
