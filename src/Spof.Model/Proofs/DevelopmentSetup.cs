namespace Spof.Model;

/// <summary>An AppHost or Compose project with which developers run the programs on their machines.</summary>
/// <param name="Path">Its main file.</param>
/// <param name="Services">Its programs and containers.</param>
public sealed record DevelopmentSetup(string Path, ImmutableArray<DevelopmentService> Services)
{
    /// <summary>True if a known server has a fixed port on this machine.</summary>
    public bool PublishesServer => Services.Any(service => service is { Product: not null, PublishedPorts.IsEmpty: false });
}

/// <summary>A program or container of a <see cref="DevelopmentSetup"/>. Its values may be secrets, so no output may show them.</summary>
public sealed class DevelopmentService
{
    /// <summary>The names by which the other services reach it, its own name first.</summary>
    public required ImmutableArray<string> HostNames { get; init; }

    /// <summary>The image that it runs; null if it is only built.</summary>
    public string? Image { get; init; }

    /// <summary>The product whose clients it serves, such as "PostgreSQL"; null if it is no known server.</summary>
    public string? Product { get; init; }

    /// <summary>The value with which another service connects to it; null if that is unknown.</summary>
    public string? ConnectionString { get; init; }

    /// <summary>The port on this machine, by the port in the container.</summary>
    public ImmutableDictionary<int, int> PublishedPorts { get; init; } = [];

    /// <summary>The assembly names of the program that it may run.</summary>
    public ImmutableArray<string> Assemblies { get; init; } = [];

    /// <summary>The project files that it may run.</summary>
    public ImmutableArray<string> ProjectFiles { get; init; } = [];

    /// <summary>True if other services wait until it has finished.</summary>
    public bool IsJob { get; init; }

    /// <summary>Its environment variables whose values are known.</summary>
    public ImmutableArray<(string Key, string Value)> Variables { get; init; } = [];
}
