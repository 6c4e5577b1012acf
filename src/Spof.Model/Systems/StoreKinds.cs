namespace Spof.Model;

public static class StoreKinds
{
    /// <summary>True for kinds that hold state: never an entry point, and copies need evidence of replication to count.</summary>
    public static bool IsStore(this ComponentKind kind) =>
        kind
            is ComponentKind.Database
                or ComponentKind.Cache
                or ComponentKind.Broker
                or ComponentKind.ObjectStore
                or ComponentKind.SearchEngine
                or ComponentKind.Coordination
                or ComponentKind.SecretStore;

    /// <summary>True for a store whose data ends with its instance. What a cache holds can be read again.</summary>
    public static bool LosesItsData(this Component component) =>
        component is { HasLastingVolume: false, Kind: not ComponentKind.Cache } && component.Kind.IsStore();
}
