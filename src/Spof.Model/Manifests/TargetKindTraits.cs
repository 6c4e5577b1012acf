namespace Spof.Model;

/// <summary>
/// Describes how each kind of deployment behaves. Other code tests these traits instead of comparing a
/// <see cref="TargetKind"/> directly, so supporting a new kind requires a change only here.
/// </summary>
public static class TargetKindTraits
{
    extension(TargetKind kind)
    {
        /// <summary>True if deployment files describe the target; false if it consists only of projects.</summary>
        public bool HasManifests => kind != TargetKind.Code;

        /// <summary>True for infrastructure as code, which creates cloud resources.</summary>
        public bool IsCloud => kind is TargetKind.Terraform or TargetKind.CloudFormation or TargetKind.Arm;

        /// <summary>True if the workloads run in a Kubernetes cluster, with its DNS names, namespaces and pods.</summary>
        public bool RunsInCluster => kind == TargetKind.Kubernetes;

        /// <summary>True if developers commonly run this kind of target on their own machine.</summary>
        public bool RunsLocally => kind is TargetKind.Compose or TargetKind.Aspire;

        /// <summary>True if all instances run on one host, so that they cannot be spread.</summary>
        public bool IsSingleHost => kind == TargetKind.Compose;

        /// <summary>True if a service name resolves to the addresses of its instances, without a load balancer.</summary>
        public bool HasRoundRobinDns => kind == TargetKind.Compose;

        /// <summary>True if the target injects every address that its programs use.</summary>
        public bool SuppliesAllAddresses => kind == TargetKind.Aspire;

        /// <summary>True if the target only generates the files that are deployed, as an Aspire AppHost does.</summary>
        public bool IsApplicationModel => kind == TargetKind.Aspire;

        /// <summary>True if a workload has no health probe unless the target declares one.</summary>
        public bool DeclaresAllProbes => kind is TargetKind.Aspire or TargetKind.Kubernetes;
    }
}
