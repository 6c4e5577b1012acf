namespace Spof.Model;

/// <summary>Reads the properties of a finding. A value is null or false if the rule does not set it.</summary>
public static class FindingProperties
{
    extension(ImmutableSortedDictionary<string, string> properties)
    {
        /// <summary>The name of the client: its type, its registered name or its class.</summary>
        public string? ClientName => properties.GetValueOrDefault(FindingKeys.ClientName);

        /// <summary>The class that implements a typed client, if it is registered by interface.</summary>
        public string? ClientClass => properties.GetValueOrDefault(FindingKeys.ClientClass);

        /// <summary>The host name or IP address of the server.</summary>
        public string? Host => properties.GetValueOrDefault(FindingKeys.Host);

        /// <summary>The key of the setting that holds the address.</summary>
        public string? ConfigurationKey => properties.GetValueOrDefault(FindingKeys.ConfigurationKey);

        /// <summary>The words that describe a called service that is not a third party.</summary>
        public string? ServiceDescription => properties.GetValueOrDefault(FindingKeys.ServiceDescription);

        /// <summary>The purpose of a known third party, such as payments.</summary>
        public string? VendorCategory => properties.GetValueOrDefault(FindingKeys.VendorCategory);

        /// <summary>The protocol or kind of the dependency, such as "http" or "database".</summary>
        public string? DependencyKind => properties.GetValueOrDefault(FindingKeys.DependencyKind);

        /// <summary>True if the finding is about a database.</summary>
        public bool IsDatabase => properties.DependencyKind == "database";

        /// <summary>True for a queue whose type the broker selects.</summary>
        public bool HasDefaultQueueType => properties.ContainsKey(FindingKeys.HasDefaultQueueType);

        /// <summary>True for a cache, a work queue or a circuit of which each instance can have its own.</summary>
        public bool WorksOnEachInstance => properties.ContainsKey(FindingKeys.WorksOnEachInstance);

        /// <summary>The ID of the project that contains the code.</summary>
        public string? ProjectId => properties.GetValueOrDefault(FindingKeys.ProjectId);

        /// <summary>The name of a queue or topic.</summary>
        public string? Destination => properties.GetValueOrDefault(FindingKeys.Destination);

        /// <summary>The type that the code declares for a queue.</summary>
        public string? QueueType => properties.GetValueOrDefault(FindingKeys.QueueType);

        /// <summary>What a volatile store holds, such as "scheduled jobs".</summary>
        public string? LostContent => properties.GetValueOrDefault(FindingKeys.LostContent);

        /// <summary>True if <c>LostContent</c> is an ID that must differ between instances.</summary>
        public bool IsInstanceId => properties.ContainsKey(FindingKeys.IsInstanceId);

        /// <summary>True if the harm of several instances is rare or small, so that they do not raise the severity.</summary>
        public bool IsMinorWithReplicas => properties.ContainsKey(FindingKeys.IsMinorWithReplicas);

        /// <summary>True if the client calls a third party.</summary>
        public bool CallsThirdParty => properties.ContainsKey(FindingKeys.CallsThirdParty);

        /// <summary>True for a host name that only a new build can change.</summary>
        public bool IsHardCoded => properties.ContainsKey(FindingKeys.IsHardCoded);

        /// <summary>True if one failed call ends the process.</summary>
        public bool EndsProcess => properties.ContainsKey(FindingKeys.EndsProcess);

        /// <summary>True if a refused connection of a known client ends the process. A policy may prevent a timeout.</summary>
        public bool EndsProcessOnRefusal => properties.GetValueOrDefault(FindingKeys.EndsProcess) == "failure";

        /// <summary>True if a timeout causes the outcome of a finding, and a refused connection does not.</summary>
        public bool NeedsTimeout => properties.ContainsKey(FindingKeys.NeedsTimeout);

        /// <summary>The full name of the exception that the fallback of a client does not catch; null if there is none.</summary>
        public string? MissedException => properties.GetValueOrDefault(FindingKeys.MissedException);

        /// <summary>True in a console program or a library that no server loads. A build does not analyze that code.</summary>
        public bool IsOutsideServer => properties.ContainsKey(FindingKeys.IsOutsideServer);

        /// <summary>True for a finding at the call of a library's setup method, which can register several clients.</summary>
        public bool IsRegisteredByLibrary => properties.ContainsKey(FindingKeys.IsRegisteredByLibrary);

        /// <summary>True if the state consists of connections or callbacks, which no store can share.</summary>
        public bool HoldsConnections => properties.ContainsKey(FindingKeys.HoldsConnections);

        /// <summary>True for state in a class that a setting selects instead of another.</summary>
        public bool IsAlternative => properties.ContainsKey(FindingKeys.IsAlternative);

        /// <summary>True if no code creates or registers the class that contains the finding.</summary>
        public bool IsInUnusedClass => properties.ContainsKey(FindingKeys.IsInUnusedClass);

        /// <summary>True if no cookie, token or form is known to use the Data Protection keys.</summary>
        public bool HasNoKnownKeyUse => properties.ContainsKey(FindingKeys.HasNoKnownKeyUse);

        /// <summary>True if Data Protection stores its keys in the default location.</summary>
        public bool UsesDefaultKeys => properties.ContainsKey(FindingKeys.UsesDefaultKeys);

        /// <summary>True if all requests of an HTTP client are safe to repeat.</summary>
        public bool OnlyReads => properties.GetValueOrDefault(FindingKeys.OnlyReads) == "true";

        /// <summary>The replica count of the component, such as "1" or "2 to 4".</summary>
        public string? Instances => properties.GetValueOrDefault(FindingKeys.Instances);

        /// <summary>The kind of the setting without which the failure would have no effect.</summary>
        public string? Cause => properties.GetValueOrDefault(Finding.CauseProperty);

        /// <summary>The name of the cluster, if the component is a member that its callers address directly.</summary>
        public string? Cluster => properties.GetValueOrDefault(Finding.ClusterProperty);

        /// <summary>The function of the component that fails.</summary>
        public ComponentKind? ComponentKind =>
            Enum.TryParse<ComponentKind>(properties.GetValueOrDefault(FindingKeys.ComponentKind), out var kind) ? kind : null;

        /// <summary>The most critical tier that a failure affects, from 0 (most critical) to 3.</summary>
        public int? Tier => int.TryParse(properties.GetValueOrDefault(FindingKeys.Tier), out var tier) ? tier : null;
    }
}
