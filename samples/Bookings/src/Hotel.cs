using Microsoft.EntityFrameworkCore;

namespace Bookings;

public sealed class Hotel(DbContextOptions<Hotel> options) : DbContext(options)
{
    public DbSet<Room> Rooms => Set<Room>();

    public DbSet<Bill> Bills => Set<Bill>();
}

public sealed class Room
{
    public int Id { get; set; }

    public required string Name { get; set; }
}

public sealed class Bill
{
    public long Id { get; set; }

    public DateTime IssuedAt { get; set; }
}
