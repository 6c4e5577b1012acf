# Describes each catalog check: its kind, the problem that a failed check indicates, the default fix, and the equivalent checks
# of other scanners.

concept "paas.instance-count" {
  kind    = "SingleCloudInstance"
  problem = "runs one instance"
  peers   = "checkov:CKV_AZURE_212 psrule-azure:Azure.AppService.PlanInstanceCount psrule-azure:Azure.ContainerApp.MinReplicas"
}

concept "asg.min-size" {
  kind    = "SingleCloudInstance"
  problem = "may run one machine"
  peers   = "prowler:vm_scaleset_not_empty cloudsploit:aws/autoscaling/emptyASG"
}

concept "db.replica-count" {
  kind    = "SingleCloudInstance"
  problem = "has no standby"
  peers   = "aprl:094400a5-f112-408d-a334-afd68873ff0f aprl:2ab85a67-26be-4ed2-a0bb-101b2513ec63"
}

concept "cache.sku" {
  kind    = "SingleCloudInstance"
  problem = "is one node"
  peers   = "checkov:CKV_AZURE_230"
}

concept "search.data-nodes" {
  kind    = "SingleCloudInstance"
  problem = "is one node"
  peers   = "prowler:opensearch_service_domains_fault_tolerant_data_nodes aws-config-packs:OPENSEARCH_DATA_NODE_FAULT_TOLERANCE"
}

concept "search.replicas" {
  kind    = "SingleCloudInstance"
  problem = "has one replica"
  peers   = "checkov:CKV_AZURE_208 checkov:CKV_AZURE_209 psrule-azure:Azure.Search.IndexSLA psrule-azure:Azure.Search.QuerySLA"
}

concept "search.dedicated-masters" {
  kind    = "SingleCloudInstance"
  problem = "has two nodes and no dedicated masters, so losing either node breaks the quorum"
  peers   = "cdk-nag:OpenSearchDedicatedMasterNode checkov:CKV2_AWS_59 checkov:CKV_AWS_318"
}

concept "k8s.nodepool-min-nodes" {
  kind    = "SingleCloudInstance"
  problem = "may run one node"
  peers   = "psrule-azure:Azure.AKS.MinNodeCount psrule-azure:Azure.AKS.MinUserPoolNodes"
}

concept "net.min-instances" {
  kind    = "SingleCloudInstance"
  problem = "runs one instance"
  peers   = "psrule-azure:Azure.AppGw.MinInstance psrule-azure:Azure.VNET.BastionSubnet"
}

concept "vm.standalone" {
  kind    = "SingleCloudInstance"
  problem = "is a single machine with no standby"
  peers   = "psrule-azure:Azure.VM.Standalone"
}

concept "lb.backend-count" {
  kind    = "SingleCloudInstance"
  problem = "sends requests to a single backend"
  fix     = "Run at least two instances behind it."
  peers   = "aprl:6d82d042-6d61-ad49-86f0-6a5455398081 cloudsploit:aws/elb/elbNoInstances"
}

concept "dns.redundancy" {
  kind    = "SingleCloudInstance"
  problem = "has only one DNS server"
  fix     = "Add a second DNS server in another zone, unless the address belongs to a redundant resolver."
  peers   = "checkov:CKV_AZURE_182 checkov:CKV_AZURE_183 psrule-azure:Azure.NIC.UniqueDns psrule-azure:Azure.VNET.LocalDNS psrule-azure:Azure.VNET.SingleDNS"
}

concept "db.multi-az" {
  kind    = "SingleCloudZone"
  problem = "has no standby in another zone"
  peers   = "cdk-nag:NeptuneClusterMultiAZ cdk-nag:RDSMultiAZSupport cfn-lint:E3692 checkov:CKV_AWS_157 checkov:CKV_AZURE_229 psrule-azure:Azure.Cosmos.AvailabilityZone psrule-azure:Azure.Cosmos.MongoAvailabilityZone psrule-azure:Azure.MICassandra.AvailabilityZone psrule-azure:Azure.MySQL.ZoneRedundantHA psrule-azure:Azure.PostgreSQL.ZoneRedundantHA"
}

concept "cache.multi-az" {
  kind    = "SingleCloudZone"
  problem = "is not replicated across zones"
  peers   = "cdk-nag:ElastiCacheRedisClusterMultiAZ psrule-azure:Azure.Redis.AvailabilityZone psrule-azure:Azure.RedisEnterprise.Zones"
}

concept "broker.multi-az" {
  kind    = "SingleCloudZone"
  problem = "has no standby in another zone"
  fix     = "Choose a zone-redundant configuration."
  peers   = "checkov:CKV_AZURE_228 psrule-azure:Azure.EventHub.AvailabilityZone"
}

concept "search.zone-awareness" {
  kind    = "SingleCloudZone"
  problem = "has all nodes in one zone"
  peers   = "cdk-nag:OpenSearchZoneAwareness"
}

concept "storage.redundancy" {
  kind    = "SingleCloudZone"
  problem = "keeps all replicas of its region in one zone"
  peers   = "checkov:CKV_AZURE_206 psrule-azure:Azure.Storage.UseReplication"
}

concept "fs.multi-az" {
  kind    = "SingleCloudZone"
  problem = "is in one zone"
  peers   = "prowler:efs_multi_az_enabled prowler:fsx_windows_file_system_multi_az_enabled"
}

concept "disk.redundancy" {
  kind    = "SingleCloudZone"
  problem = "is in one zone"
  peers   = "aprl:0943aa90-e3db-4c61-aef1-782b6a6a3881 aprl:21fb841b-ba70-1f4e-a460-1f72fb41aa51"
}

concept "paas.zone-redundancy" {
  kind    = "SingleCloudZone"
  problem = "is not zone redundant"
  peers   = "checkov:CKV_AZURE_225 checkov:CKV_AZURE_231 psrule-azure:Azure.ASE.AvailabilityZone psrule-azure:Azure.AppService.AvailabilityZone psrule-azure:Azure.ContainerApp.AvailabilityZone psrule-azure:Azure.Grafana.AvailabilityZone"
}

concept "asg.multi-az" {
  kind    = "SingleCloudZone"
  problem = "is not spread over zones"
  peers   = "psrule-azure:Azure.VMSS.AvailabilityZone psrule-azure:Azure.VMSS.ZoneBalance"
}

concept "vpc.multi-az" {
  kind    = "SingleCloudZone"
  problem = "has subnets in only one zone"
  peers   = "prowler:vpc_subnet_different_az cloudsploit:aws/ec2/multipleSubnets"
}

concept "fn.multi-az" {
  kind    = "SingleCloudZone"
  problem = "has subnets in only one zone"
  peers   = "prowler:awslambda_function_vpc_multi_az aws-config-packs:LAMBDA_VPC_MULTI_AZ_CHECK"
}

concept "vm.zone" {
  kind    = "SingleCloudZone"
  problem = "has no zone set, so it may share one with the other machines in its pool"
  peers   = "aprl:1b8a3051-dfd4-4780-bfb7-446296774029 aprl:2bd0be95-a825-6f47-a8c6-3db1fb5eb387"
}

concept "k8s.nodepool-zones" {
  kind    = "SingleCloudZone"
  problem = "has nodes that are not spread over zones"
  peers   = "psrule-azure:Azure.AKS.AvailabilityZone"
}

concept "lb.multi-az" {
  kind    = "SingleCloudZone"
  problem = "is not spread over zones"
  peers   = "cdk-nag:ELBCrossZoneLoadBalancingEnabled cfn-lint:E3680 psrule-azure:Azure.LB.AvailabilityZone"
}

concept "net.zone-redundancy" {
  kind    = "SingleCloudZone"
  problem = "is not spread over zones"
  peers   = "psrule-azure:Azure.AppGw.AvailabilityZone psrule-azure:Azure.Firewall.AvailabilityZone psrule-azure:Azure.PublicIP.AvailabilityZone psrule-azure:Azure.VNG.ERAvailabilityZoneSKU psrule-azure:Azure.VNG.VPNAvailabilityZoneSKU"
}

concept "vpc.endpoint-multi-az" {
  kind    = "SingleCloudZone"
  problem = "is in one zone"
  peers   = "prowler:vpc_endpoint_multi_az_enabled"
}

concept "cache.auto-failover" {
  kind    = "StandbyWithoutFailover"
  problem = "has no replica with automatic failover"
  fix     = "Enable automatic failover. A replica may lack the latest writes."
  peers   = "cfn-lint:E3026 checkov:CKV2_AWS_50"
}

concept "dns.failover" {
  kind    = "StandbyWithoutFailover"
  problem = "has several records but no health check, so DNS keeps returning a failed endpoint"
  fix     = "Add a health check to the records, or let aliases evaluate the health of their target."
  peers   = "cfn-lint:E3661"
}

concept "cdn.health-probe" {
  kind    = "StandbyWithoutFailover"
  problem = "has several origins and no health probe"
  fix     = "Add a health probe to each origin group. Every point of presence calls it, so keep the endpoint cheap."
  peers   = "psrule-azure:Azure.FrontDoor.Probe psrule-azure:Azure.FrontDoor.ProbeMethod psrule-azure:Azure.FrontDoor.ProbePath"
}

concept "nat.per-az" {
  kind    = "SingleNetworkPath"
  problem = "reaches the internet through a NAT gateway in one zone"
  fix     = "Run a NAT gateway in each zone, or a regional one. Each gateway is billed hourly."
  peers   = "cloudsploit:aws/ec2/natMultiAz"
}

concept "cdn.origin-failover" {
  kind    = "SingleNetworkPath"
  problem = "has no second origin to fail over to"
  fix     = "Add a second origin, in another region."
  peers   = "checkov:CKV_AWS_310"
}

concept "glb.endpoints" {
  kind    = "SingleNetworkPath"
  problem = "has fewer than two endpoints"
  fix     = "Add an endpoint in another region."
  peers   = "psrule-azure:Azure.TrafficManager.Endpoints"
}

concept "vpn.redundancy" {
  kind    = "SingleNetworkPath"
  problem = "terminates on one active device"
  fix     = "Add a second connection to another device, or make the gateway active-active."
  peers   = "psrule-azure:Azure.VNG.VPNActiveActive"
}

concept "circuit.redundancy" {
  kind    = "SingleNetworkPath"
  problem = "connects at only one peering location"
  fix     = "Add a circuit at another location, or a VPN as a fallback."
  peers   = "prowler:directconnect_connection_redundancy prowler:directconnect_virtual_interface_redundancy"
}

concept "lb.cross-zone" {
  kind    = "SingleNetworkPath"
  problem = "sends requests only to backends in the zone that received them"
  fix     = "Enable cross-zone load balancing. Traffic between zones may be billed."
  peers   = "checkov:CKV_AWS_138 checkov:CKV_AWS_152"
}

concept "vm.availability-set" {
  kind    = "SingleNetworkPath"
  problem = "may share a host with the other machines in its pool"
  fix     = "Put the machines into different zones, or into one availability set."
  peers   = "psrule-azure:Azure.VM.ASAlignment psrule-azure:Azure.VM.ASDistributeTraffic psrule-azure:Azure.VM.ASMinMembers"
}

concept "db.multi-region" {
  kind    = "SingleCloudRegion"
  problem = "is in one region"
  fix     = "Add a second region. Replication between regions can lose the latest writes."
  peers   = "aprl:43663217-a1d3-844b-80ea-571a2ce37c6c aprl:9ce78192-74a0-104c-b5bb-9a443f941649"
}

concept "db.auto-failover" {
  kind    = "SingleCloudRegion"
  problem = "fails over to its second region only manually"
  fix     = "Rehearse the failover, or enable automatic failover. An automatic failover can lose the latest writes without your approval."
  peers   = "prowler:cosmosdb_account_automatic_failover_enabled aprl:0f838324-ffe3-4b8a-b7a2-d983be8f9fa9"
}

concept "storage.replication" {
  kind    = "SingleCloudRegion"
  problem = "is not replicated to another region"
  fix     = "Replicate it. Clients must be configured to read from the replica."
  peers   = "cdk-nag:S3BucketReplicationEnabled checkov:CKV_AWS_144"
}

concept "broker.geo" {
  kind    = "SingleCloudRegion"
  problem = "is in one region"
  fix     = "Enable geo-replication, which requires the Premium tier."
  peers   = "psrule-azure:Azure.ServiceBus.GeoReplica"
}

concept "config.redundancy" {
  kind    = "SingleCloudRegion"
  problem = "has no replica in another region"
  fix     = "Add a replica, and let clients discover it."
  peers   = "psrule-azure:Azure.AppConfig.GeoReplica psrule-azure:Azure.AppConfig.SKU"
}

concept "registry.redundancy" {
  kind    = "SingleCloudRegion"
  problem = "has no replica in another region"
  fix     = "Add a replication, which requires the Premium tier."
  peers   = "checkov:CKV_AZURE_165 checkov:CKV_AZURE_233 psrule-azure:Azure.ACR.GeoReplica psrule-azure:Azure.ACR.MinSku"
}

concept "api.multi-region" {
  kind    = "SingleCloudRegion"
  problem = "is in one region"
  fix     = "Add a location with its own backends. This requires the Premium tier."
  peers   = "psrule-azure:Azure.APIM.AvailabilityZone psrule-azure:Azure.APIM.MultiRegion psrule-azure:Azure.APIM.MultiRegionGateway"
}

concept "paas.multi-region" {
  kind    = "SingleCloudRegion"
  problem = "is in one region"
  fix     = "Deploy it in a second region, and let callers fail over to it."
  peers   = "aprl:042c034e-2b85-4c1d-bf9a-65c75a6b43e9 aprl:081fc8a4-b2d9-405b-b351-334e621016f5"
}

concept "identity.redundancy" {
  kind    = "SingleCloudRegion"
  problem = "has one replica set"
  fix     = "Add a replica set in another region."
  peers   = "psrule-azure:Azure.EntraDS.MinReplicas psrule-azure:Azure.EntraDS.SKU"
}

concept "paas.health-check" {
  kind    = "UndetectedFailure"
  problem = "has no health check, so an instance that hangs still receives requests"
  fix     = "Set a health check endpoint that checks only the process. If it checks a database, all instances become unhealthy together."
  peers   = "checkov:CKV_AZURE_213 psrule-azure:Azure.AppService.WebProbe psrule-azure:Azure.AppService.WebProbePath psrule-azure:Azure.ContainerApp.HealthProbe"
}

concept "wl.container-healthcheck" {
  kind    = "UndetectedFailure"
  problem = "has no health check, so a hang is not detected"
  fix     = "Add a container health check that checks only the process."
  peers   = "checkov:CKV_DOCKER_2 kics:698ed579-b239-4f8f-a388-baa4bcb13ef8"
}

concept "lb.health-check" {
  kind    = "UndetectedFailure"
  problem = "has backends without their own health check"
  fix     = "Set a health check endpoint that shows whether an instance can serve requests and does not call other systems."
  peers   = "cfn-lint:E3684 checkov:CKV_AWS_261 checkov:CKV_NCP_1 psrule-azure:Azure.LB.Probe"
}

concept "asg.health-check" {
  kind    = "UndetectedFailure"
  problem = "does not replace a machine whose application fails, because its health check type tests only the machine"
  fix     = "Use the application's health check. Give a new machine a grace period to start."
  peers   = "cdk-nag:AutoScalingGroupELBHealthCheckRequired cdk-nag:AutoScalingGroupHealthCheck cfn-lint:E3056 checkov:CKV2_AWS_15 checkov:CKV_NCP_18"
}

concept "asg.auto-repair" {
  kind    = "UndetectedFailure"
  problem = "does not replace an unhealthy machine"
  fix     = "Enable automatic repairs, with a grace period for a new machine to start."
  peers   = "psrule-azure:Azure.VMSS.AutoInstanceRepairs"
}

concept "asg.lb-attached" {
  kind    = "UndetectedFailure"
  problem = "is not behind a load balancer"
  fix     = "Attach it to a load balancer, unless it only processes work from a queue."
  peers   = "prowler:compute_instance_group_load_balancer_attached prowler:vm_scaleset_associated_with_load_balancer"
}

concept "k8s.node-auto-repair" {
  kind    = "UndetectedFailure"
  problem = "does not replace an unhealthy node"
  fix     = "Enable automatic repair for its node pools."
  peers   = "checkov:CKV_ALI_31 checkov:CKV_GCP_9"
}

concept "paas.auto-heal" {
  kind    = "UndetectedFailure"
  problem = "does not restart an unhealthy instance"
  fix     = "Add a health check or auto-heal rules."
  peers   = "aprl:c6c4b962-5af4-447a-9d74-7b9c53a5dff5"
}

concept "paas.always-on" {
  kind    = "UndetectedFailure"
  problem = "is unloaded when idle, which stops its background work"
  fix     = "Enable 'always on'."
  peers   = "checkov:CKV_AZURE_214 psrule-azure:Azure.AppService.AlwaysOn"
}

concept "vm.auto-restart" {
  kind    = "UndetectedFailure"
  problem = "is not restarted after its host fails"
  fix     = "Enable automatic restart."
  peers   = "prowler:compute_instance_automatic_restart_enabled prowler:compute_instance_on_host_maintenance_migrate"
}

concept "lb.connection-draining" {
  kind    = "UndetectedFailure"
  problem = "drops in-flight requests when a backend is removed"
  fix     = "Enable connection draining for the duration of the longest request."
  peers   = "cdk-nag:CLBConnectionDraining"
}

concept "dns.ttl" {
  kind    = "UndetectedFailure"
  problem = "has a TTL of more than five minutes, which delays a failover"
  fix     = "Lower the TTL. This increases the number of billed queries."
  peers   = "aprl:3538aa48-c40b-455b-a93b-269fe6e65be2 aprl:7d09523b-b3c0-403e-b104-d5d46240d683"
}

concept "wl.session-affinity" {
  kind    = "UndetectedFailure"
  problem = "binds each user to one instance"
  fix     = "Keep sessions in a shared store, and disable session affinity."
  peers   = "azqr:app-015 azqr:ca-011"
}
concept "paas.sku-sla" {
  kind    = "NonProductionTier"
  problem = "runs in a tier that is meant for development"
  fix     = "Choose a production tier."
  peers   = "checkov:CKV_AZURE_175 checkov:CKV_AZURE_180 checkov:CKV_AZURE_188 checkov:CKV_AZURE_196 checkov:CKV_AZURE_211 psrule-azure:Azure.ADX.SLA psrule-azure:Azure.Cosmos.SLA psrule-azure:Azure.SignalR.SLA psrule-azure:Azure.VM.BasicSku psrule-azure:Azure.WebPubSub.SLA"
}

concept "paas.request-quota" {
  kind    = "NonProductionTier"
  problem = "runs in the Free tier, which refuses all requests after a daily quota"
  fix     = "Choose a production tier. Every start and every refresh of each instance counts toward the quota."
  peers   = "psrule-azure:Azure.AppConfig.SKU"
}

concept "db.compute-quota" {
  kind    = "NonProductionTier"
  problem = "uses the free offer, which pauses it until the next month after a quota"
  fix     = "Set 'freeLimitExhaustionBehavior' to 'BillOverUsage', or in an AppHost call 'WithDefaultAzureSku'. The database is then billed."
  peers   = ""
}

concept "k8s.control-plane-ha" {
  kind    = "NonProductionTier"
  problem = "has a single-zone or free-tier control plane"
  fix     = "Choose a regional cluster or a paid tier. Without the control plane, pods keep running but are not replaced."
  peers   = "checkov:CKV_AZURE_170 psrule-azure:Azure.AKS.UptimeSLA"
}

concept "lb.sku" {
  kind    = "NonProductionTier"
  problem = "uses the Basic tier"
  fix     = "Move to the Standard tier."
  peers   = "psrule-azure:Azure.LB.StandardSKU"
}

concept "net.sku" {
  kind    = "NonProductionTier"
  problem = "uses the Basic tier, or has a Basic IP address"
  fix     = "Move to a tier that spans zones."
  peers   = "psrule-azure:Azure.PublicIP.StandardSKU psrule-azure:Azure.VNG.ERLegacySKU psrule-azure:Azure.VNG.VPNLegacySKU"
}

concept "vm.spot" {
  kind    = "NonProductionTier"
  problem = "runs only on spot capacity, which the provider can reclaim"
  fix     = "Keep a base of on-demand machines."
  peers   = "prowler:autoscaling_group_capacity_rebalance_enabled prowler:compute_instance_preemptible_vm_disabled"
}

concept "vm.managed-disks" {
  kind    = "NonProductionTier"
  problem = "has an unmanaged disk in a storage account"
  fix     = "Use managed disks."
  peers   = "checkov:CKV2_AZURE_9 checkov:CKV_AZURE_92 psrule-azure:Azure.VM.UseManagedDisks"
}

concept "vm.premium-disk" {
  kind    = "NonProductionTier"
  problem = "boots from a standard HDD"
  fix     = "Use an SSD."
  peers   = "aprl:b60ae773-9917-4bca-8a42-7cb45365a917 aprl:df0ff862-814d-45a3-95e4-4fad5a244ba6"
}

concept "asg.elasticity" {
  kind    = "NoAutoscaling"
  problem = "cannot scale out"
  fix     = "Enable autoscaling. It reacts too late to a failure, so also keep spare capacity for one machine."
  peers   = "cdk-nag:AutoScalingGroupCooldownPeriod cfn-lint:E3706 cfn-lint:E3712"
}

concept "asg.mixed-instances" {
  kind    = "NoAutoscaling"
  problem = "depends on the availability of one instance type"
  fix     = "Allow several instance types."
  peers   = "checkov:CKV_AWS_315"
}

concept "k8s.nodepool-autoscale" {
  kind    = "NoAutoscaling"
  problem = "cannot add nodes for the pods of a failed node"
  fix     = "Enable the autoscaler, or keep spare capacity for one node."
  peers   = "checkov:CKV_AZURE_169"
}

concept "k8s.system-pool-isolation" {
  kind    = "NoAutoscaling"
  problem = "runs system pods and application pods in the same pool"
  fix     = "Dedicate one pool to critical add-ons."
  peers   = "checkov:CKV_AZURE_232"
}

concept "k8s.surge-upgrade" {
  kind    = "NoAutoscaling"
  problem = "removes nodes during an upgrade before it adds new ones"
  fix     = "Allow a surge of at least one node."
  peers   = "azqr:aks-016 trivy-checks:DIG-0005"
}

concept "db.storage-autogrow" {
  kind    = "NoAutoscaling"
  problem = "rejects writes when its disk is full"
  fix     = "Enable storage autogrow. The storage does not shrink again."
  peers   = "aprl:6293a3cc-6b4a-4c0f-9ea7-b8ae8d7dd3d5 aprl:8176a79d-8645-4e52-96be-a10fc0204fe5"
}

concept "db.capacity-autoscale" {
  kind    = "NoAutoscaling"
  problem = "rejects requests above a fixed capacity"
  fix     = "Use on-demand capacity, or add a scalable target."
  peers   = "cdk-nag:DynamoDBAutoScalingEnabled checkov:CKV2_AWS_16"
}

concept "broker.capacity" {
  kind    = "NoAutoscaling"
  problem = "rejects messages above a fixed capacity"
  fix     = "Enable auto-inflate. It does not scale down again."
  peers   = "aprl:d810e3a8-600f-4be1-895b-1a93e61d37fd aprl:fbfef3df-04a5-41b2-a8fd-b8541eb04956"
}

concept "fn.concurrency" {
  kind    = "NoAutoscaling"
  problem = "has a reserved concurrency of zero and cannot run"
  fix     = "Remove the reserved concurrency of zero."
  peers   = "cdk-nag:LambdaConcurrency checkov:CKV_AWS_115"
}

concept "wl.resource-limits" {
  kind    = "NoAutoscaling"
  problem = "has no memory limit, so it can starve other containers"
  fix     = "Set a memory limit above its peak usage."
  peers   = "checkov:CKV_K8S_11 checkov:CKV_K8S_12"
}

concept "fs.replication" {
  kind    = "SingleCloudRegion"
  problem = "is not replicated"
  fix     = "Replicate the volume."
  peers   = "aprl:e30317d2-c502-4dfe-a2d3-0a737cc79545 aprl:e3d742e1-dacd-9b48-b6b1-510ec9f87c96"
}

concept "vm.dr-replication" {
  kind    = "SingleCloudRegion"
  problem = "is not replicated to another region"
  fix     = "Replicate it with Site Recovery, or prepare to re-create it in another region."
  peers   = "aprl:cfe22a65-b1db-fd41-9e8e-d573922709ae"
}

concept "api.cache" {
  kind    = "NoAutoscaling"
  problem = "has no cache in front of its backends"
  fix     = "Cache responses that can be stale. If the cache fails, the backends receive the full load at once."
  peers   = "cdk-nag:APIGWCacheEnabledAndEncrypted checkov:CKV_AWS_120 checkov:CKV_AWS_225"
}

concept "api.throttling" {
  kind    = "NoAutoscaling"
  problem = "lets one caller use all capacity"
  fix     = "Set a rate limit that the backends can handle after a failure."
  peers   = "cdk-nag:APIGWDefaultThrottling"
}

concept "k8s.capacity" {
  kind    = "NoAutoscaling"
  problem = "allows fewer than 50 pods on a node"
  fix     = "Allow enough pods per node for the remaining nodes to run the pods of a failed one."
  peers   = "checkov:CKV_AZURE_168"
}

concept "net.snat" {
  kind    = "NoAutoscaling"
  problem = "makes outbound calls through the limited SNAT ports of its load balancer"
  fix     = "Use a NAT gateway that spans zones."
  peers   = "psrule-azure:Azure.VNET.FirewallSubnetNAT"
}

concept "ops.perf-capacity" {
  kind    = "NoAutoscaling"
  problem = "is a burstable machine that is throttled when its credits run out"
  fix     = "Choose a size with steady performance."
  peers   = "cdk-nag:EC2EBSOptimizedInstance checkov:CKV_AWS_135 checkov:CKV_AZURE_226"
}

concept "vm.capacity-reservation" {
  kind    = "NoAutoscaling"
  problem = "has no capacity reserved for its replacement"
  fix     = "Reserve capacity. It is billed like a running machine."
  peers   = "aprl:302fda08-ee65-4fbe-a916-6dc0b33169c4 aprl:587ca3e4-113b-4c4f-b4e0-92cd8d2065b6"
}

concept "vpc.ip-capacity" {
  kind    = "NoAutoscaling"
  problem = "can run out of subnet addresses when it scales out"
  fix     = "Give it a larger subnet, or an overlay network."
  peers   = "psrule-azure:Azure.AKS.CNISubnetSize"
}

concept "vpc.limits" {
  kind    = "NoAutoscaling"
  problem = "has more gateways of one kind than a network allows"
  fix     = "Attach one internet gateway and one virtual private gateway at most."
  peers   = "kics:97e94d17-e2c7-4109-a53b-6536ac1bb64e"
}