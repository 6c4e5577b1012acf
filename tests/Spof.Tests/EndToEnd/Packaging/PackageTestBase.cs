namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>The base class of the tests that need the packed analyzers.</summary>
public abstract class PackageTestBase(PackedPackage package) : IAsyncLifetime
{
    protected PackedPackage Package { get; } = package;

    public ValueTask InitializeAsync() => new(Package.PackAsync());

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return default;
    }
}
