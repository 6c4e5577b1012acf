using Microsoft.EntityFrameworkCore;

namespace FixesUnderFailure;

/// <summary>Stores two rows for each order in one transaction, so that a lost, partial or repeated write shows.</summary>
public abstract class OrdersDb(DbContextOptions options) : DbContext(options)
{
    public async Task AddLinesAsync(int order)
    {
        Add(new Line { Number = order });
        await SaveChangesAsync();
        Add(new Line { Number = order });
        await SaveChangesAsync();
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder) =>
        modelBuilder.Entity<Line>().ToTable("order_lines").Property(line => line.Number).HasColumnName("number");
}

public class Line
{
    public int Id { get; set; }

    public int Number { get; set; }
}
