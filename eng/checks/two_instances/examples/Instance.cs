using Npgsql;

namespace StateExamples;

/// <summary>Identifies this process, and records its work in a table that the script reads.</summary>
public static class Instance
{
    public static readonly TimeSpan JobPeriod = TimeSpan.FromSeconds(2);

    public static string Name => Path.GetFileName(Environment.CurrentDirectory);

    public static string Database => $"{Environment.GetEnvironmentVariable("ConnectionStrings__Orders")};Application Name={Name}";

    public static async Task RecordAsync(string work)
    {
        await using var connection = new NpgsqlConnection(Database);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand("INSERT INTO runs VALUES ($1, $2)", connection);
        command.Parameters.AddWithValue(work);
        command.Parameters.AddWithValue(Name);
        await command.ExecuteNonQueryAsync();
    }
}
