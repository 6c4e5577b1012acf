using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace StateExamples;

public record Invoice(string Id);

public class ShopContext(DbContextOptions options) : DbContext(options)
{
    public DbSet<Invoice> Invoices => Set<Invoice>();
}

public class OrdersDb(DbContextOptions options) : ShopContext(options);

public class MigratedDb(DbContextOptions options) : DbContext(options);

[DbContext(typeof(MigratedDb))]
[Migration("20260101000000_CreateRooms")]
public class CreateRooms : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.Sql("CREATE TABLE rooms (name text)");
}

/// <summary>Takes long enough for the other instance to start, and for the script to kill this one.</summary>
[DbContext(typeof(MigratedDb))]
[Migration("20260102000000_AddFloor")]
public class AddFloor : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.Sql("SELECT pg_sleep(3); ALTER TABLE rooms ADD floor int");
}

[DbContext(typeof(MigratedDb))]
[Migration("20260103000000_AddGardenRoom")]
public class AddGardenRoom : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.Sql("INSERT INTO rooms VALUES ('Garden'); SELECT pg_sleep(0.5)", suppressTransaction: true);
}

[DbContext(typeof(MigratedDb))]
[Migration("20260104000000_AddPrice")]
public class AddPrice : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.Sql("ALTER TABLE rooms ADD price int");
}
