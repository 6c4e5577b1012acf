namespace Spof.Code.Tests.Packages;

/// <summary>A buffered query, such as one of Dapper 2.1, fails at the call although it returns a sequence.</summary>
public sealed class BufferedQueryTests
{
    [Theory]
    [InlineData("", "Soft db.acme.io")]
    [InlineData(", buffered: false", "Hard db.acme.io")]
    public async Task A_catch_around_the_call_handles_only_a_buffered_query(string argument, string expected)
    {
        using var program = new PackagedProgram()
            .AddPackage(
                "Rows",
                """
                public static class Mapper
                {
                    public static IEnumerable<int> Query(this System.Data.IDbConnection db, string sql, bool buffered = true) => [];
                }
                """
            )
            .AddProgram(
                """var db = new Npgsql.NpgsqlConnection("Host=db.acme.io");""",
                $$"""
                app.MapGet("/", () =>
                {
                    IEnumerable<int> rows = [];
                    try { rows = db.Query("SELECT 1"{{argument}}); } catch (Exception) { }
                    return rows.Count();
                });
                """
            );
        program.Repository.AddFile(
            "Web/Directory.Build.props",
            """<Project><ItemGroup><PackageReference Include="Npgsql" Version="10.0.3" /></ItemGroup></Project>"""
        );

        Assert.Equal(expected, (await program.ReadAsync()).Describe("GET /"));
    }
}
