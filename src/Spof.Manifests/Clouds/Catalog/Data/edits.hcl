# The edits of 'spof fix'. The labels of a block are resource types, and its expressions are those of the catalog. The first
# block that applies is used.
#
#   kinds    The EditKind values that the block implements.
#   via      The resource to edit instead, if it exists.
#   set      The properties, spelled as in the format of the type. A null value is skipped, and a higher count is kept.
#   ignore   In Terraform, the attributes that the cloud then chooses. The edit adds them to 'ignore_changes'.
#   count    Instead of 'set': the value to raise from 1 to 2, for a module whose property names are not known.
#   summary  What the edit does.
#   blocked  The reason why the resource does not support the edit, or null.
#   limited  True if a maximum of one instance must rise too.
#   shared   True if the edit is free and right for every environment.
#   unsafe   The reason why the edit needs --unsafe: it replaces or migrates the resource, or changes its tier.
#   caution  The cost or risk.
#
# provider_at_least(version) is true if the lock file or a version constraint rules out an older Terraform provider.
#
# The preconditions are those in the sources of the services' catalog entries.

# ---- Modules that are not in the scanned files

edit "module:application" "module:web-app" {
  kinds   = ["AddInstance"]
  summary = "run 2 instances"
  count   = this.count
  caution = "The second instance is billed."
}

# ---- Azure

edit "azurerm_linux_web_app" "azurerm_windows_web_app" "azurerm_app_service" "azurerm_linux_function_app" "azurerm_windows_function_app" "Microsoft.Web/sites" {
  kinds = ["AddInstance", "SpreadOverZones"]
  via   = this.plan
}

edit "azurerm_service_plan" "azurerm_app_service_plan" "Microsoft.Web/serverfarms" {
  kinds = ["AddInstance"]
  via   = this.scaler
}

edit "azurerm_service_plan" {
  kinds   = ["AddInstance"]
  summary = "run 2 instances in its App Service plan"
  set     = { worker_count = 2 }
  blocked = is(this.sku, "F1", "D1") ? "The Free and Shared tiers run only one instance." : null
  caution = "The second instance is billed, and all apps of the plan run on it."
}

edit "azurerm_app_service_plan" "Microsoft.Web/serverfarms" {
  kinds   = ["AddInstance"]
  summary = "run 2 instances in its App Service plan"
  set     = { "sku.capacity" = 2 }
  blocked = is(this.sku, "F1", "D1") ? "The Free and Shared tiers run only one instance." : null
  caution = "The second instance is billed, and all apps of the plan run on it."
}

edit "azurerm_service_plan" {
  kinds   = ["SpreadOverZones"]
  summary = "make its App Service plan zone redundant"
  set     = { zone_balancing_enabled = true, worker_count = 2 }
  blocked = !has(this.sku, "v2", "v3", "v4", "EP") ? "Zone redundancy requires a Premium plan." : null
  unsafe  = "Depending on the provider version and the scale unit, this replaces the plan."
}

edit "Microsoft.Web/serverfarms" {
  kinds   = ["SpreadOverZones"]
  summary = "make its App Service plan zone redundant"
  set     = { "properties.zoneRedundant" = true, "sku.capacity" = 2 }
  blocked = !has(this.sku, "v2", "v3", "v4", "EP") ? "Zone redundancy requires a Premium plan." : null
  unsafe  = "A plan on a scale unit without zones must be replaced."
}

edit "azurerm_monitor_autoscale_setting" {
  kinds   = ["AddInstance"]
  summary = "run at least 2 instances"
  set     = { "profile.capacity.minimum" = 2, "profile.capacity.default" = 2, "profile.capacity.maximum" = 2 }
  limited = min(profile.capacity.maximum) < 2
  caution = "The second instance is billed."
}

edit "Microsoft.Insights/autoscalesettings" {
  kinds   = ["AddInstance"]
  summary = "run at least 2 instances"
  set     = { "properties.profiles.capacity.minimum" = 2, "properties.profiles.capacity.default" = 2, "properties.profiles.capacity.maximum" = 2 }
  limited = min(profiles.capacity.maximum) < 2
  caution = "The second instance is billed."
}

edit "azurerm_container_app" {
  kinds   = ["AddInstance"]
  summary = "run at least 2 replicas"
  set     = { "template.min_replicas" = 2, "template.max_replicas" = this.most < 2 ? 2 : null }
  limited = this.most < 2
  caution = "Idle replicas are billed."
}

edit "Microsoft.App/containerApps" {
  kinds   = ["AddInstance"]
  summary = "run at least 2 replicas"
  set     = { "properties.template.scale.minReplicas" = 2, "properties.template.scale.maxReplicas" = this.most < 2 ? 2 : null }
  limited = this.most < 2
  caution = "Idle replicas are billed."
}

edit "azurerm_container_app" {
  kinds   = ["EnableAffinity"]
  summary = "enable session affinity"
  set     = { "ingress.session_affinity_enabled" = this.affinity == false ? true : null }
  blocked = is(revision_mode, "Multiple") ? "Session affinity requires the single revision mode." : null
  unsafe  = provider_at_least("5.13.0") ? null : "This requires azurerm 5.13.0 or later."
  shared  = true
}

edit "Microsoft.App/containerApps" {
  kinds   = ["EnableAffinity"]
  summary = "enable session affinity"
  set     = { "properties.configuration.ingress.stickySessions.affinity" = this.affinity == false ? "sticky" : null }
  blocked = is(configuration.active_revisions_mode, "Multiple") ? "Session affinity requires the single revision mode." : null
  shared  = true
}

edit "azurerm_linux_web_app" "azurerm_windows_web_app" "azurerm_app_service" {
  kinds   = ["EnableAffinity"]
  summary = "enable session affinity"
  set     = { client_affinity_enabled = true }
  shared  = true
}

edit "Microsoft.Web/sites" {
  kinds   = ["EnableAffinity"]
  summary = "enable session affinity"
  set     = { "properties.clientAffinityEnabled" = true }
  shared  = true
}

edit "azurerm_mssql_database" {
  kinds   = ["SpreadOverZones"]
  summary = "make the database zone redundant"
  set     = { zone_redundant = true }
  blocked = given(elastic_pool_id) ? "Its elastic pool decides the zone redundancy." : !has(sku_name ?? "GP_", "GP_", "BC_") && !is(sku_name, "P1", "P2", "P4", "P6", "P11", "P15") ? "Its tier cannot be made zone redundant in place." : has(sku_name ?? "", "GP_") && !has(sku_name, "Gen5") ? "In the General Purpose tier, only Gen5 hardware supports zone redundancy." : !has_zones() ? "Its region has no availability zones." : null
  caution = "In the General Purpose tier, zone redundancy is billed."
}

edit "Microsoft.Sql/servers/databases" {
  kinds   = ["SpreadOverZones"]
  summary = "make the database zone redundant"
  set     = { "properties.zoneRedundant" = true }
  blocked = given(elastic_pool_id) ? "Its elastic pool decides the zone redundancy." : !has(sku.name ?? "GP_", "GP_", "BC_") && !is(sku.name, "Premium", "P1", "P2", "P4", "P6", "P11", "P15") ? "Its tier cannot be made zone redundant in place." : has(sku.name ?? "", "GP_") && !has(sku.name, "Gen5") && !is(sku.family, "Gen5") ? "In the General Purpose tier, only Gen5 hardware supports zone redundancy." : !has_zones() ? "Its region has no availability zones." : null
  caution = "In the General Purpose tier, zone redundancy is billed."
}

edit "azurerm_postgresql_flexible_server" "azurerm_mysql_flexible_server" {
  kinds   = ["AddInstance", "SpreadOverZones"]
  summary = "add a standby in another zone"
  set     = { "high_availability.mode" = "ZoneRedundant" }
  ignore  = ["zone", "high_availability[0].standby_availability_zone"] # A failover swaps them.
  blocked = this.read_replica ? "A read replica cannot have a standby." : this.burstable ? "The Burstable tier does not support high availability." : !has_zones() ? "Its region has no availability zones." : null
  unsafe  = this.technology == "MySQL" || this.instances > 1 ? "Changing the mode of this server may require a new server, or disabling high availability first." : null
  caution = "The standby is billed like the primary."
}

edit "Microsoft.DBforPostgreSQL/flexibleServers" "Microsoft.DBforMySQL/flexibleServers" {
  kinds   = ["AddInstance", "SpreadOverZones"]
  summary = "add a standby in another zone"
  set     = { "properties.highAvailability.mode" = "ZoneRedundant" }
  blocked = this.read_replica ? "A read replica cannot have a standby." : this.burstable ? "The Burstable tier does not support high availability." : !has_zones() ? "Its region has no availability zones." : null
  unsafe  = this.technology == "MySQL" || this.instances > 1 ? "Changing the mode of this server may require a new server, or disabling high availability first." : null
  caution = "The standby is billed like the primary."
}

edit "azurerm_redis_cache" {
  kinds   = ["AddInstance"]
  summary = "use the Standard tier, which has a replica"
  set     = { sku_name = "Standard" }
  unsafe  = "This changes the tier and its price. It cannot be changed back."
}

edit "Microsoft.Cache/redis" {
  kinds   = ["AddInstance"]
  summary = "use the Standard tier, which has a replica"
  set     = { "properties.sku.name" = "Standard" }
  unsafe  = "This changes the tier and its price. It cannot be changed back."
}

edit "azurerm_storage_account" {
  kinds   = ["SpreadOverZones"]
  summary = "replicate the account over zones"
  set     = { account_replication_type = is(account_replication_type, "GRS") ? "GZRS" : is(account_replication_type, "RAGRS") ? "RAGZRS" : "ZRS" }
  blocked = is(account_kind, "Storage", "BlobStorage") ? "This kind of account does not support ZRS." : !has_zones() ? "Its region has no availability zones." : null
  unsafe  = provider_at_least("5.4.0") ? "Terraform starts a migration of the account in Azure, which can take days." : "Before azurerm 5.4.0, Terraform replaces the account and deletes its data, unless you convert the account in Azure first."
}

edit "Microsoft.Storage/storageAccounts" {
  kinds   = ["SpreadOverZones"]
  summary = "replicate the account over zones"
  set     = { "sku.name" = replace(replace(sku.name, "LRS", "ZRS"), "GRS", "GZRS") }
  blocked = is(kind, "Storage", "BlobStorage") ? "This kind of account does not support ZRS." : !has_zones() ? "Its region has no availability zones." : null
  unsafe  = "An existing account must be converted in Azure first, or the deployment fails."
}

edit "azurerm_search_service" {
  kinds   = ["AddInstance"]
  summary = "run 2 replicas"
  set     = { replica_count = 2 }
  blocked = is(sku, "free") ? "The Free tier runs only one replica." : null
  caution = "The second replica is billed."
}

edit "Microsoft.Search/searchServices" {
  kinds   = ["AddInstance"]
  summary = "run 2 replicas"
  set     = { "properties.replicaCount" = 2 }
  blocked = is(sku.name, "free") ? "The Free tier runs only one replica." : null
  caution = "The second replica is billed."
}

# ---- AWS

edit "aws_ecs_service" "AWS::ECS::Service" {
  kinds = ["AddInstance"]
  via   = this.scaler
}

edit "aws_ecs_service" {
  kinds   = ["AddInstance"]
  summary = "run 2 tasks"
  set     = { desired_count = 2 }
  caution = "The second task is billed."
}

edit "AWS::ECS::Service" {
  kinds   = ["AddInstance"]
  summary = "run 2 tasks"
  set     = { DesiredCount = 2 }
  caution = "The second task is billed."
}

edit "aws_appautoscaling_target" {
  kinds   = ["AddInstance"]
  summary = "run at least 2 tasks"
  set     = { min_capacity = 2, max_capacity = 2 }
  limited = this.most < 2
  caution = "The second task is billed."
}

edit "AWS::ApplicationAutoScaling::ScalableTarget" {
  kinds   = ["AddInstance"]
  summary = "run at least 2 tasks"
  set     = { MinCapacity = 2, MaxCapacity = 2 }
  limited = this.most < 2
  caution = "The second task is billed."
}

edit "aws_db_instance" {
  kinds   = ["AddInstance"]
  summary = "add a standby in another zone"
  set     = { multi_az = true }
  blocked = this.no_standby ? "A read replica of SQL Server cannot have a standby." : given(availability_zone) ? "A Multi-AZ instance cannot name an availability zone." : is(engine, "sqlserver-ex", "sqlserver-web") ? "This edition of SQL Server does not support Multi-AZ." : is("SQL Server", known(this.technology)) && (backup_retention_period ?? 0) == 0 ? "Multi-AZ for SQL Server requires automated backups. Set 'backup_retention_period' first." : null
  caution = "The standby is billed like the primary."
}

edit "AWS::RDS::DBInstance" {
  kinds   = ["AddInstance"]
  summary = "add a standby in another zone"
  set     = { MultiAZ = true }
  blocked = this.no_standby ? "A read replica of SQL Server cannot have a standby." : given(availability_zone) ? "A Multi-AZ instance cannot name an availability zone." : is(engine, "sqlserver-ex", "sqlserver-web") ? "This edition of SQL Server does not support Multi-AZ." : is("SQL Server", known(this.technology)) && backup_retention_period == 0 ? "Multi-AZ for SQL Server requires automated backups. Set 'BackupRetentionPeriod' first." : null
  caution = "The standby is billed like the primary."
}

edit "aws_elasticache_replication_group" {
  kinds   = ["AddInstance", "SpreadOverZones", "EnableFailover"]
  summary = "fail over to a replica in another zone"
  set = {
    automatic_failover_enabled = true
    multi_az_enabled           = true
    num_cache_clusters         = this.instances < 2 && (this.replicas ?? num_node_groups ?? number_cache_clusters) == null ? 2 : null
    number_cache_clusters      = this.instances < 2 && number_cache_clusters != null ? 2 : null
    replicas_per_node_group    = this.instances < 2 && (this.replicas ?? num_node_groups) != null ? 1 : null
  }
  blocked = this.instances < 2 && given(node_group_configuration ?? cluster_mode.num_node_groups) ? "It configures its shards in a block. Add a replica to each there." : given(preferred_cache_cluster_azs) ? "It names the zones of its nodes." : given(known(find(subnet_group_name, "subnet group")).only_zone) ? "Its subnets are in one zone." : null
  caution = this.instances < 2 ? "The replica is billed like the primary." : null
}

edit "AWS::ElastiCache::ReplicationGroup" {
  kinds   = ["AddInstance", "SpreadOverZones", "EnableFailover"]
  summary = "fail over to a replica in another zone"
  set = {
    AutomaticFailoverEnabled = true
    MultiAZEnabled           = true
    NumCacheClusters         = this.instances < 2 && (this.replicas ?? num_node_groups) == null ? 2 : null
    ReplicasPerNodeGroup     = this.instances < 2 && (this.replicas ?? num_node_groups) != null ? 1 : null
  }
  blocked = this.instances < 2 && given(node_group_configuration) ? "It configures its shards in a list. Add a replica to each there." : given(preferred_cache_cluster_azs) ? "It names the zones of its nodes." : given(known(find(cache_subnet_group_name, "subnet group")).only_zone) ? "Its subnets are in one zone." : null
  caution = this.instances < 2 ? "The replica is billed like the primary." : null
}

# ---- Google Cloud

edit "google_sql_database_instance" {
  kinds   = ["AddInstance"]
  summary = "add a standby in another zone"
  set     = { "settings.availability_type" = "REGIONAL" }
  blocked = settings.backup_configuration.enabled != true ? "High availability requires automated backups." : null
  unsafe  = "This restarts the instance, and the standby is billed like the primary."
}

edit "google_redis_instance" {
  kinds   = ["AddInstance"]
  summary = "use the Standard tier, which has a replica"
  set     = { tier = "STANDARD_HA" }
  unsafe  = "This replaces the instance and deletes its data."
}
