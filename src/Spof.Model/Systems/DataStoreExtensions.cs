namespace Spof.Model;

public static class DataStoreExtensions
{
    /// <summary>
    /// Returns true for kinds that hold state. A store is never an entry point, and its instances count as redundant only if
    /// there is evidence of replication.
    /// </summary>
    public static bool IsStore(this ComponentKind kind) =>
        kind
            is ComponentKind.Database
                or ComponentKind.Cache
                or ComponentKind.Broker
                or ComponentKind.ObjectStore
                or ComponentKind.SearchEngine
                or ComponentKind.Coordination
                or ComponentKind.SecretStore;

    /// <summary>Returns true for a store without a persistent volume. Caches are excluded: their data can be reloaded.</summary>
    public static bool IsEphemeralStore(this Component component) =>
        component is { HasPersistentVolume: false, Kind: not ComponentKind.Cache } && component.Kind.IsStore();
}
