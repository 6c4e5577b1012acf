namespace Spof.Benchmarks.Generation;

/// <summary>Generates database migrations, which make up most of the lines of many old products.</summary>
internal static class MigrationTemplates
{
    private const int Tables = 24;

    public static string CreateMigration(string area, int number) =>
        $$"""
            using System;
            using Microsoft.EntityFrameworkCore.Migrations;

            #nullable disable

            namespace Shop.{{area}}.Infrastructure.Migrations
            {
                /// <inheritdoc />
                public partial class Change{{number}} : Migration
                {
                    /// <inheritdoc />
                    protected override void Up(MigrationBuilder migrationBuilder)
                    {
            {{string.Join('\n', Enumerable.Range(0, Tables).Select(FormatTable))}}
                    }
                }
            }
            """;

    private static string FormatTable(int number) =>
        $$"""
                        migrationBuilder.CreateTable(
                            name: "Entities{{number}}",
                            columns: table => new
                            {
                                Id = table.Column<Guid>(type: "uuid", nullable: false),
                                Name = table.Column<string>(type: "text", nullable: false),
                                Remark = table.Column<string>(type: "text", nullable: true),
                                ChangedAt = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false),
                                IsClosed = table.Column<bool>(type: "boolean", nullable: false)
                            },
                            constraints: table =>
                            {
                                table.PrimaryKey("PK_Entities{{number}}", x => x.Id);
                            });

            """;
}
