# Microsoft Azure. Source labels: "Guide" is the reliability guide of the service, with its date, and "Assumed" means that no
# source was found.

# ---- Compute

service "App Service plan" {
  source = "Guides of App Service (2025-10-31) and Functions (2026-03-12): zone redundancy is asked for, and brings at least two instances; the Consumption plan has none. 'numberOfWorkers' can be set too (Azure/bicep-types-az issue 2438)."
  type "azurerm_service_plan" "azurerm_app_service_plan" "Microsoft.Web/serverfarms" {}
  sku       = sku_name ?? sku.name ?? sku.size
  scaler    = first(users("autoscale setting", "target"))
  zonal     = (zone_balancing_enabled ?? zone_redundant) == true
  managed   = is(this.sku, "Y1", "FC1")
  count     = this.scaler.least ?? worker_count ?? sku.capacity ?? number_of_workers ?? 1
  instances = this.managed ? 2 : max(this.count, this.zonal ? 2 : 1)
  most      = this.scaler.most ?? maximum_elastic_worker_count
  per_site  = per_site_scaling_enabled ?? per_site_scaling
  elastic   = is(this.sku, "EP1", "EP2", "EP3") || (premium_plan_auto_scale_enabled ?? elastic_scale_enabled) == true
  apps      = users("App Service", "plan")
  label     = label()
}

service "autoscale setting" {
  type "azurerm_monitor_autoscale_setting" "Microsoft.Insights/autoscalesettings" {}
  target = enabled == false ? null : find(target_resource_id ?? target_resource_uri)
  least  = min((profile ?? profiles).capacity.minimum)
  most   = max((profile ?? profiles).capacity.maximum)
}

service "App Service" {
  source = "Guide (2025-10-31): an app runs on all instances of its plan. Functions Premium plan (2025-12-15): on an elastic plan, an app keeps its always-ready instances. The default keys are files in /home, which the instances of a container share only with persistent storage; reports on its default disagree (MicrosoftDocs/azure-docs 121994 and 128147)."
  type "azurerm_linux_web_app" "azurerm_windows_web_app" "azurerm_app_service" {}
  type "azurerm_linux_function_app" "azurerm_windows_function_app" "azurerm_function_app" "azurerm_function_app_flex_consumption" { is_function = true }
  type "Microsoft.Web/sites" {
    is_function = has(kind, "functionapp")
    parts       = users("site configuration", "site")
    config      = all(this.parts.web, site_config)
    env         = all(this.config.app_settings, this.parts.env)
    connections = all([for c in this.config.connection_strings : { name = c.name, value = c.connection_string }], this.parts.connections)
    image       = first(regexall("DOCKER\\|(.+)", first(this.config.linux_fx_version) ?? ""))
    always_on   = any(this.config.always_on)
    has_image   = has(known(kind), "container") || this.has_image_stack
    checks      = { "paas.auto-heal" = this.is_function ? null : any(this.config.auto_heal_enabled) || given(this.config.health_check_path) }
  }
  kind        = "Workload"
  published   = "*.azurewebsites.net"
  plan        = first(find(service_plan_id ?? app_service_plan_id ?? server_farm_id, "App Service plan")) ?? unknown("no plan is specified")
  config      = site_config
  env         = all(pairs(app_settings), [for s in find(storage_account_name, "Storage account") : { name = "AzureWebJobsStorage", value = s }])
  connections = connection_string
  image       = site_config.application_stack.docker_image_name
  always_on   = site_config.always_on != false
  managed     = this.plan.managed
  on_plan     = this.plan.per_site ? min(this.plan.instances, this.config.worker_count, this.config.number_of_workers) : this.plan.instances
  instances   = this.always_ready == null ? this.on_plan : max(this.always_ready, this.on_plan)
  most        = this.plan.most
  shared_host = max(this.plan.instances, known(this.plan.apps.always_ready)) == 1 ? this.plan.label : null
  zones       = this.plan.zonal && !any([for s in known(this.plan.sku) : is(s, "B1", "B2", "B3", "S1", "S2", "S3")]) ? 3 : null # These tiers cannot be zone redundant.
  containers  = { image = this.image, env = all(this.env, users("service connection", "program").env, [for c in this.connections : { name = "ConnectionStrings__${c.name}", value = c.value }]) }
  azd_service = tags["azd-service-name"]
  grants      = all(users("grant", "holder").scope, mentioned(identity.identity_ids, identity.user_assigned_identities).grants)
  hosts       = "${this.name}.azurewebsites.net"
  worker      = this.is_function == true
  affinity    = client_affinity_enabled
  public      = !this.worker && public_network_access_enabled != false && public_network_access != "Disabled"

  elastic_minimum = max(this.config.elastic_instance_minimum, this.config.minimum_elastic_instance_count)
  always_ready    = this.elastic_minimum != null && this.plan.elastic ? this.elastic_minimum : null

  stack           = site_config.application_stack
  has_image_stack = any([for v in all(this.config.linux_fx_version, this.config.windows_fx_version) : is(first(split("|", v)), "DOCKER", "COMPOSE", "SITECONTAINERS")])
  has_image       = any([for name in [this.stack.docker_image_name, this.stack.docker_image, this.stack.docker_container_name, this.stack.docker] : name != null]) || this.has_image_stack
  storage         = last(named(this.env, "name", "WEBSITES_ENABLE_APP_SERVICE_STORAGE").value)
  home_is_shared  = is(this.storage ?? unknown("WEBSITES_ENABLE_APP_SERVICE_STORAGE is not set, and its default for a container is disputed"), "true", "1")
  # A pipeline can deploy a container to an app that declares none.
  shares_keys     = this.has_image ? this.home_is_shared : is("false", known(this.storage)) ? unknown("WEBSITES_ENABLE_APP_SERVICE_STORAGE is false, and the app may run a container") : true

  checks = {
    "paas.instance-count"  = this.redundant
    "paas.zone-redundancy" = this.redundant && this.plan.sku != "Y1" ? this.spread : null
    "paas.sku-sla"         = !is(this.plan.sku, "F1", "D1")
    "paas.health-check"    = this.is_function ? null : given(this.config.health_check_path)
    "paas.always-on"       = this.is_function ? null : this.always_on
    "wl.session-affinity"  = client_affinity_enabled != true
  }
  fix_instances = "Give its App Service plan at least two instances: set 'sku.capacity' (in Terraform 'worker_count') or the minimum of its autoscale setting. Each instance is billed, and all apps of the plan run on every instance."
  fix_zones     = "Make its plan zone redundant: set 'zoneRedundant' (in Terraform 'zone_balancing_enabled'). This requires a Premium plan."
}

service "site configuration" {
  type "Microsoft.Web/sites/config" {}
  site        = find(parent)
  web         = name == "web" ? properties : null
  env         = name == "appsettings" ? pairs(properties) : null
  connections = name == "connectionstrings" ? [for c in pairs(properties) : { name = c.name, value = c.value.value }] : null
}

service "service connection" {
  type "azurerm_app_service_connection" "azurerm_function_app_connection" "Microsoft.ServiceLinker/linkers" {}
  program = find(app_service_id ?? function_app_id ?? scope)
  env     = [for t in mentioned(target_resource_id ?? target_service.id) : { name = "a service connection", value = t }]
}

service "Static Web Apps" {
  source = "List of nonregional services (2025-03-25): global."
  type "azurerm_static_web_app" "Microsoft.Web/staticSites" {}
  kind    = "Gateway"
  managed = true
  region  = null
}

service "Container Apps" {
  source = "Scaling page: from 0 to 10 replicas; the first request or a custom rule starts one, and without ingress and rule nothing does. Guide (2025-10-23): they are spread only in a zone-redundant environment. Connect to services (2023-05-22): an add-on has no high availability."
  type "azurerm_container_app" "Microsoft.App/containerApps" {}
  type "azurerm_container_app_job" "Microsoft.App/jobs" {
    job       = true
    managed   = true
    instances = 2
  }
  add_on          = first(known(configuration.service.type)) # A development data store that apps bind to.
  kind            = this.add_on == null ? "Workload" : this.add_on == "redis" ? "Cache" : this.add_on == "kafka" ? "Broker" : "Database"
  technology      = this.add_on == "kafka" ? "Kafka" : product(this.add_on)
  bindings        = [for s in mentioned(template.service_binds.service_id) : { name = "a service binding", value = s }]
  environment     = first(find(container_app_environment_id ?? managed_environment_id ?? environment_id))
  ingress         = ingress ?? configuration.ingress
  secrets         = secret ?? configuration.secrets
  secret_values   = this.secrets.value
  dapr_app        = given(dapr) || configuration.dapr.enabled == true ? (dapr ?? configuration.dapr).app_id ?? this.name : null
  dapr_components = this.environment.components
  parts           = template.container ?? template.containers
  instances       = this.add_on != null ? 1 : max(template.min_replicas ?? template.scale.min_replicas ?? 0, 1)
  most            = this.add_on != null ? 1 : template.max_replicas ?? template.scale.max_replicas ?? 10
  zones           = this.environment.zonal ? 3 : null
  event_rules     = all(template.azure_queue_scale_rule, template.custom_scale_rule, template.scale.rules.azure_queue, template.scale.rules.custom)
  wakes_on_events = given(this.event_rules) || this.dapr_app != null || has(kind ?? "", "functionapp")
  idle_instances  = this.managed || this.add_on != null || this.wakes_on_events ? null : template.min_replicas ?? template.scale.min_replicas ?? 0
  containers = this.add_on != null ? null : [for c in this.parts : {
    name  = c.name
    image = c.image
    command = all(c.command, c.args)
    env = all(this.bindings, users("service connection", "program").env, [for e in c.env : (e.secret_name ?? e.secret_ref) == null ? e : [
      for s in named(this.secrets, "name", e.secret_name ?? e.secret_ref) : { name = e.name, value = s.value, secret = s.key_vault_secret_id ?? s.key_vault_url }
    ]])
    liveness = first(c.liveness_probe.path, named(c.probes, "type", "Liveness").http_get.path)
  }]
  azd_service = tags["azd-service-name"]
  shares_keys = configuration.runtime.dotnet.auto_configure_data_protection
  grants      = all(users("grant", "holder").scope, mentioned(identity.identity_ids, identity.user_assigned_identities).grants)
  hosts       = [this.name, "${this.name}.?", "${this.name}.internal.?", "${this.name}.*.azurecontainerapps.io"]
  public      = (this.ingress.external_enabled ?? this.ingress.external) == true
  worker      = !given(this.ingress)
  sticky      = this.ingress.session_affinity_enabled == true || this.ingress.sticky_sessions.affinity == "sticky" # azurerm 5.13.0 added the first.
  affinity    = this.public ? this.sticky : null
  checks = {
    "paas.instance-count"  = this.redundant
    "paas.zone-redundancy" = this.redundant && !this.managed ? this.spread : null
    "paas.health-check"    = this.worker || this.add_on != null ? null : given(all(this.parts.probes, this.parts.liveness_probe, this.parts.readiness_probe))
    "wl.session-affinity"  = !this.sticky
  }
  fix_instances = this.add_on != null ? "Replace it with a managed service that has a standby. An add-on is meant for development." : "Keep at least two replicas: set 'minReplicas' (in Terraform 'min_replicas'), and raise a lower maximum. Idle replicas are billed."
  fix_zones     = "Make its environment zone redundant. This requires a virtual network and a new environment."
}

service "Container Apps environment" {
  type "azurerm_container_app_environment" "Microsoft.App/managedEnvironments" {}
  zonal      = (zone_redundancy_enabled ?? zone_redundant) == true
  components = users("Dapr component", "environment")
}

service "Dapr component" {
  type "azurerm_container_app_environment_dapr_component" "Microsoft.App/managedEnvironments/daprComponents" {}
  environment    = find(container_app_environment_id ?? parent)
  component_type = component_type
  scopes         = scopes
  ignores_errors = ignore_errors == true
  containers = { env = [for m in metadata : (m.secret_name ?? m.secret_ref) == null ? m : [
    for s in named(secret ?? secrets, "name", m.secret_name ?? m.secret_ref) : { name = m.name, value = s.value, secret = s.key_vault_secret_id ?? s.key_vault_url }
  ]] }
}

service "Container Instances" {
  source = "Guide (2025-08-26): a group runs once, in one zone."
  type "azurerm_container_group" { containers = [for c in container : { name = c.name, image = c.image, env = all(pairs(c.environment_variables), pairs(c.secure_environment_variables)) }] }
  type "Microsoft.ContainerInstance/containerGroups" {
    containers = [for c in containers : { name = c.name, image = c.image, env = [for e in c.environment_variables : { name = e.name, value = e.value ?? e.secure_value }] }]
  }
  kind          = "Workload"
  zones         = zones_of(zones)
  public        = (ip_address_type ?? ip_address.type) == "Public"
  fix_instances = "Run it in Container Apps with two replicas, or as two groups in different zones behind a load balancer."
}

service "virtual machine" {
  source = "Guide (2025-09-10): one machine; without a zone it may lie in any."
  type "azurerm_linux_virtual_machine" "azurerm_windows_virtual_machine" "azurerm_virtual_machine" "Microsoft.Compute/virtualMachines" {}
  kind      = is_for_operators() ? null : "Workload"
  cards     = find(network_interface_ids ?? network_profile.network_interfaces.id)
  pools     = this.cards.pools
  balancers = known(find(this.pools)).balancer
  zones     = zones_of(zone ?? zones)
  script    = script(custom_data ?? os_profile.custom_data)
  checks = {
    "vm.standalone"           = given(this.pools)
    "vm.zone"                 = given(this.pools) ? given(zone ?? zones) : null
    "vm.availability-set"     = given(this.pools) ? given(zone ?? zones ?? availability_set_id ?? availability_set ?? virtual_machine_scale_set_id ?? virtual_machine_scale_set) : null
    "vm.managed-disks"        = !given(storage_os_disk.vhd_uri ?? storage_profile.os_disk.vhd)
    "vm.premium-disk"         = (os_disk.storage_account_type ?? storage_profile.os_disk.managed_disk.storage_account_type) != "Standard_LRS"
    "vm.capacity-reservation" = given(capacity_reservation_group_id ?? capacity_reservation)
    "vm.dr-replication"       = given(users("replica", "original"))
    "ops.perf-capacity"       = !has(size ?? vm_size ?? hardware_profile.vm_size, "Standard_B")
    "vm.spot"                 = priority != "Spot"
  }
  fix_instances = "Run at least two machines in different zones behind a load balancer, or a scale set."
  fix_zones     = "Put the machines into different zones."
}

service "network interface" {
  type "azurerm_network_interface" { pools = users("pool member", "card").pool }
  type "Microsoft.Network/networkInterfaces" { pools = all(ip_configurations.load_balancer_backend_address_pools, ip_configurations.application_gateway_backend_address_pools).id }
  address    = mentioned(ip_configuration.public_ip_address_id, ip_configurations.public_ip_address)
  stands_for = users("virtual machine", "cards")
}

service "pool member" {
  type "azurerm_network_interface_backend_address_pool_association" "azurerm_network_interface_application_gateway_backend_address_pool_association" {}
  card = find(network_interface_id)
  pool = backend_address_pool_id
}

service "scale set" {
  source = "Guide (2026-01-23): without zones it is spread over none."
  type "azurerm_linux_virtual_machine_scale_set" "azurerm_windows_virtual_machine_scale_set" "azurerm_orchestrated_virtual_machine_scale_set" {
    pools = all(network_interface.ip_configuration.load_balancer_backend_address_pool_ids, network_interface.ip_configuration.application_gateway_backend_address_pool_ids)
  }
  type "Microsoft.Compute/virtualMachineScaleSets" {
    addresses = virtual_machine_profile.network_profile.network_interface_configurations.ip_configurations
    pools     = all(this.addresses.load_balancer_backend_address_pools, this.addresses.application_gateway_backend_address_pools).id
  }
  kind      = "Workload"
  scaler    = first(users("autoscale setting", "target"))
  balancers = known(find(this.pools)).balancer
  instances = this.scaler.least ?? instances ?? sku.capacity ?? 0
  most      = this.scaler.most
  zones     = zones_of(zones)
  script    = script(custom_data ?? virtual_machine_profile.os_profile.custom_data)
  checks = {
    "asg.min-size"        = this.redundant
    "asg.multi-az"        = this.redundant ? this.spread : null
    "asg.auto-repair"     = (automatic_instance_repair ?? automatic_repairs_policy).enabled == true
    "asg.health-check"    = given(health_probe_id ?? virtual_machine_profile.network_profile.health_probe) || has((extension ?? virtual_machine_profile.extension_profile.extensions).type, "ApplicationHealth")
    "asg.lb-attached"     = given(this.pools)
    "asg.elasticity"      = given(users("autoscale setting", "target"))
    "asg.mixed-instances" = count(sku_profile.vm_sizes) >= 2
  }
  fix_instances = "Run at least two machines in the scale set, in two zones."
  fix_zones     = "Give the scale set at least two 'zones'."
}

service "AKS" {
  source = "Guide (2025-03-18): the control plane spans zones, a node pool only where it is told."
  type "azurerm_kubernetes_cluster" "Microsoft.ContainerService/managedClusters" {}
  kind       = "Node"
  technology = "Kubernetes"
  pools      = all(default_node_pool, agent_pool_profiles, users("AKS node pool", "cluster").pool)
  for_pods   = count(this.pools) == 1 ? this.pools : [for p in this.pools : p if !p.only_critical_addons_enabled && !has(p.node_taints, ":NoSchedule", ":NoExecute") && (p.priority ?? p.scale_set_priority) != "Spot"]
  places     = distinct(this.for_pods.zones, this.for_pods.availability_zones)
  least      = sum([for p in this.for_pods : p.min_count ?? p.node_count ?? p.count ?? unknown("a node pool has no count")]) ?? unknown("no node pool without a taint is declared")
  instances  = max(this.least, 1)
  zones      = every([for p in this.for_pods : given(p.zones ?? p.availability_zones)]) || count(this.places) >= 2 ? zones_of(this.places) : null
  node_pools = count(this.pools) == 1 ? null : [for p in this.pools : {
    name      = p.name
    labels    = all("agentpool=${p.name}", "kubernetes.azure.com/agentpool=${p.name}", [for l in pairs(p.node_labels) : "${l.name}=${l.value}"])
    taints    = all(p.node_taints, p.only_critical_addons_enabled ? "CriticalAddonsOnly=true:NoSchedule" : null, (p.priority ?? p.scale_set_priority) == "Spot" ? "kubernetes.azure.com/scalesetpriority=spot:NoSchedule" : null)
    instances = p.min_count ?? p.node_count ?? p.count ?? unknown("a node pool has no count")
    zones     = zones_of(p.zones ?? p.availability_zones)
  }]
  checks = {
    "k8s.nodepool-min-nodes"    = this.redundant
    "k8s.nodepool-zones"        = this.redundant ? this.spread : null
    "k8s.control-plane-ha"      = is(sku_tier ?? sku.tier, "Standard", "Premium", "Paid")
    "k8s.nodepool-autoscale"    = any(this.pools.auto_scaling_enabled, this.pools.enable_auto_scaling)
    "k8s.system-pool-isolation" = any(this.pools.only_critical_addons_enabled) || has(this.pools.node_taints, "CriticalAddonsOnly")
    "k8s.capacity"              = every([for p in this.pools : (p.max_pods ?? 50) >= 50])
    "vpc.ip-capacity"           = network_profile.network_plugin != "azure" || network_profile.network_plugin_mode == "overlay"
    "net.snat"                  = (network_profile.outbound_type ?? "loadBalancer") != "loadBalancer"
    "k8s.surge-upgrade"         = !any([for p in this.pools : is(p.upgrade_settings.max_surge, "0", "0%")])
  }
  fix_instances = "Run at least two nodes in the node pools."
  fix_zones     = "Give the node pools at least two zones. This creates new pools."
}

service "AKS node pool" {
  type "azurerm_kubernetes_cluster_node_pool" {
    pool = {
      name = name, min_count = min_count, node_count = node_count, zones = zones, auto_scaling_enabled = auto_scaling_enabled, node_labels = node_labels, node_taints = node_taints, priority = priority
    }
  }
  type "Microsoft.ContainerService/managedClusters/agentPools" { pool = { name = name, properties = properties } }
  cluster = find(kubernetes_cluster_id ?? parent)
}

# ---- Data stores

service "SQL server" {
  type "azurerm_mssql_server" "azurerm_sql_server" "Microsoft.Sql/servers" {}
  hosts      = "${this.name}.database.windows.net"
  stands_for = users("SQL Database", "server")
  groups     = users("failover group", "stands_for")
}

service "SQL Database" {
  source = "High availability of SQL Database (2025-10-21): every tier fails over inside one datacenter; zone redundancy is asked for. Free offer (2026-03-10): a serverless database pauses after 100,000 vCore seconds in a month, unless further use is billed."
  type "azurerm_mssql_database" "azurerm_sql_database" {}
  type "Microsoft.Sql/servers/databases" {
    is_free = use_free_limit == true && has(sku.name ?? "GP_S", "GP_S")
    checks  = { "db.compute-quota" = !this.is_free || free_limit_exhaustion_behavior == "BillOverUsage" }
  }
  kind       = is("master", known(name)) ? null : "Database"
  published  = "*.database.windows.net"
  technology = "SQL Server"
  server     = find(server_id ?? server_name ?? parent, "SQL server")
  region     = location ?? first(this.server).region
  managed    = true
  zones      = (first(find(elastic_pool_id)).zonal ?? zone_redundant) ? 3 : 1
  checks     = { "db.multi-az" = this.spread, "db.auto-failover" = given(known(this.server).groups) ? any(this.server.groups.automatic) : null }
  fix_zones  = "Make the database or its pool zone redundant: set 'zoneRedundant' (in Terraform 'zone_redundant'). The Basic and Standard tiers do not support it, and General Purpose requires Gen5 hardware."
}

service "elastic pool" {
  type "azurerm_mssql_elasticpool" "Microsoft.Sql/servers/elasticPools" {}
  zonal = zone_redundant
}

service "failover group" {
  type "azurerm_mssql_failover_group" "Microsoft.Sql/servers/failoverGroups" {}
  hosts      = "${this.name}.database.windows.net"
  stands_for = find(server_id ?? parent)
  automatic  = (read_write_endpoint_failover_policy.mode ?? read_write_endpoint.failover_policy) == "Automatic"
}

service "SQL Managed Instance" {
  source = "Guide (2025-09-03): as SQL Database."
  type "azurerm_mssql_managed_instance" "Microsoft.Sql/managedInstances" {}
  kind       = "Database"
  technology = "SQL Server"
  managed    = true
  zones      = (zone_redundant_enabled ?? zone_redundant) ? 3 : 1
  hosts      = "${this.name}.*.database.windows.net"
  checks     = { "db.multi-az" = this.spread }
  fix_zones  = "Make the instance zone redundant; its backups must be zone redundant first."
}

service "flexible server" {
  source = "Guides (2026-03-24, 2026-03-27): one server, unless high availability adds a standby in the same or in another zone. A read replica cannot have it."
  type "azurerm_postgresql_flexible_server" "Microsoft.DBforPostgreSQL/flexibleServers" {
    technology = "PostgreSQL"
    published  = "*.postgres.database.azure.com"
    hosts      = "${this.name}.postgres.database.azure.com"
    grows      = auto_grow_enabled == true || storage.auto_grow == "Enabled"
  }
  type "azurerm_mysql_flexible_server" "Microsoft.DBforMySQL/flexibleServers" {
    technology = "MySQL"
    hosts      = "${this.name}.mysql.database.azure.com"
    grows      = storage.auto_grow_enabled != false && storage.auto_grow != "Disabled"
  }
  kind          = "Database"
  read_replica  = is("Replica", known(create_mode))
  burstable     = is("Burstable", known(sku.tier)) || has(known(sku_name), "B_Standard")
  instances     = !is(high_availability.mode, "ZoneRedundant", "SameZone") ? 1 : this.burstable ? unknown("the Burstable tier does not support the configured high availability") : 2
  replication   = "standby"
  zones         = high_availability.mode == "ZoneRedundant" ? 2 : zones_of(zone ?? availability_zone) ?? 1
  checks        = { "db.replica-count" = this.read_replica ? null : this.redundant, "db.multi-az" = this.redundant ? this.spread : null, "db.storage-autogrow" = this.grows }
  fix_instances = this.read_replica ? "Also read from the primary: add it as a second host of the connection string, or as a fallback. A read replica cannot have a standby, and the primary must be able to carry the reads." : "Set its high availability mode to 'ZoneRedundant', on a tier above Burstable. The standby takes over automatically, and is billed like the primary."
  fix_zones     = this.read_replica ? this.fix_instances : "Set its high availability mode to 'ZoneRedundant'."
}

service "Cosmos DB" {
  source = "Guide (2026-05-06): replicated in each region; the replicas may share a zone unless zone redundancy is asked for."
  type "azurerm_cosmosdb_account" "Microsoft.DocumentDB/databaseAccounts" {}
  kind       = "Database"
  published  = "*.documents.azure.com"
  technology = kind == "MongoDB" ? "MongoDB" : "Azure Cosmos DB"
  managed    = true
  places     = all(geo_location ?? locations)
  automatic  = any(automatic_failover_enabled, enable_automatic_failover, multiple_write_locations_enabled, enable_multiple_write_locations)
  region     = count(this.places) >= 2 && this.automatic ? null : location
  zones      = any(first(this.places).zone_redundant, first(this.places).is_zone_redundant) || (count(this.places) >= 2 && this.automatic) ? 3 : null
  hosts      = ["${this.name}.documents.azure.com", "${this.name}.mongo.cosmos.azure.com"]
  checks     = { "db.multi-az" = this.spread, "db.multi-region" = count(this.places) >= 2, "db.auto-failover" = count(this.places) >= 2 ? this.automatic : null }
  fix_zones  = "Make the write region zone redundant."
}

service "MongoDB cluster" {
  source = "Guide of DocumentDB (2025-11-21): only high availability adds a standby, in another zone."
  type "azurerm_mongo_cluster" "Microsoft.DocumentDB/mongoClusters" {}
  kind          = "Database"
  technology    = "MongoDB"
  mode          = high_availability_mode ?? high_availability.target_mode
  instances     = has(this.mode, "Zone") || any(node_group_specs.enable_ha) ? 2 : 1
  replication   = "standby"
  zones         = this.mode == "SameZone" ? 1 : 2
  hosts         = "${this.name}.*mongocluster.cosmos.azure.com"
  checks        = { "db.multi-az" = this.spread }
  fix_instances = "Set its high availability mode to 'ZoneRedundantPreferred'."
}

service "Cache for Redis" {
  source = "High availability for Azure Cache for Redis (2024-08-05): Basic is one node; Standard and Premium are two. Zone redundancy (2024-11-15): a cache that is created with API version 2024-11-01 or later is spread over zones by default."
  type "azurerm_redis_cache" { default_zones = unknown("Azure spreads it over zones only if the provider created it with API version 2024-11-01 or later") }
  type "Microsoft.Cache/redis" {
    api_date      = tonumber(replace(substr(api_version ?? "0", 0, 10), "-", ""))
    default_zones = this.api_date >= 20241101 ? 3 : unknown("'zonalAllocationPolicy' is not set, and is 'Automatic' by default only from API version 2024-11-01")
  }
  kind          = "Cache"
  published     = "*.redis.cache.windows.net"
  technology    = "Redis"
  instances     = (sku_name ?? sku.name) == "Basic" ? 1 : max(replicas_per_primary ?? replicas_per_master ?? 1, 1) + 1
  replication   = "standby"
  zones         = zones_of(zones) ?? (zonal_allocation_policy == "NoZones" ? null : zonal_allocation_policy == "Automatic" || !this.redundant ? 3 : this.default_zones)
  hosts         = "${this.name}.redis.cache.windows.net"
  checks        = { "cache.sku" = this.redundant, "cache.multi-az" = this.redundant ? this.spread : null }
  fix_instances = "Choose the Standard or Premium tier, which has a replica with automatic failover, or add a fallback for the cache."
  fix_zones     = "Set at least two 'zones', or let Azure allocate them."
}

service "Managed Redis" {
  source = "Guide (2026-01-12): two nodes in different zones, unless high availability is switched off."
  type "azurerm_managed_redis" "azurerm_redis_enterprise_cluster" "Microsoft.Cache/redisEnterprise" {}
  kind          = "Cache"
  technology    = "Redis"
  instances     = high_availability_enabled == false || high_availability == "Disabled" ? 1 : 2
  replication   = "standby"
  zones         = zones_of(zones) ?? 3
  hosts         = "${this.name}.*.redis*.azure.net"
  checks        = { "cache.auto-failover" = this.redundant }
  fix_instances = "Enable high availability."
}

service "Service Bus" {
  source = "Guides of Service Bus (2025-12-05) and Event Hubs (2025-10-17): zone redundant in every region with zones, whatever 'zoneRedundant' says."
  type "azurerm_servicebus_namespace" {}
  type "Microsoft.ServiceBus/namespaces" { checks = { "broker.geo" = count(geo_data_replication.locations) >= 2 } }
  type "azurerm_eventhub_namespace" "Microsoft.EventHub/namespaces" {
    technology = "Azure Event Hubs"
    checks = {
      "broker.capacity"   = (sku.name ?? sku) == "Standard" ? (auto_inflate_enabled ?? is_auto_inflate_enabled) == true : null
    }
  }
  kind       = "Broker"
  published  = "*.servicebus.windows.net"
  technology = "Azure Service Bus"
  managed    = true
  hosts      = "${this.name}.servicebus.windows.net"
  checks     = { "broker.multi-az" = has_zones() }
}

service "part of a namespace" {
  type "azurerm_servicebus_queue" "azurerm_servicebus_topic" "azurerm_servicebus_namespace_authorization_rule" "azurerm_servicebus_queue_authorization_rule" {}
  type "azurerm_servicebus_topic_authorization_rule" "azurerm_eventhub_authorization_rule" "azurerm_eventhub_namespace_authorization_rule" {}
  type "azurerm_eventhub" "Microsoft.EventHub/namespaces/eventhubs" {}
  stands_for = all(find(namespace_id ?? queue_id ?? topic_id ?? parent), find(namespace_name, "Service Bus"))
}

service "Event Grid" {
  source = "Guide (2026-03-17): zone redundant by itself in every region with zones."
  type "azurerm_eventgrid_topic" "Microsoft.EventGrid/topics" {}
  kind    = "Broker"
  managed = true
}

service "SignalR Service" {
  source = "Guide (2026-04-30): zone redundant in the Premium tier alone."
  type "azurerm_signalr_service" "azurerm_web_pubsub" "Microsoft.SignalRService/signalR" "Microsoft.SignalRService/webPubSub" {}
  kind      = "Broker"
  managed   = true
  zones     = has(sku.name ?? sku, "Premium") ? 3 : null
  hosts     = ["${this.name}.service.signalr.net", "${this.name}.webpubsub.azure.com"]
  checks    = { "paas.zone-redundancy" = this.spread, "paas.sku-sla" = !has(sku.name ?? sku, "Free") }
  fix_zones = "Choose the Premium tier."
}

service "Storage account" {
  source = "Guide of Blob Storage (2025-08-15): only ZRS and GZRS go on without a zone; the second region of GRS takes over when somebody says so."
  type "azurerm_storage_account" "Microsoft.Storage/storageAccounts" {}
  kind       = "ObjectStore"
  published  = "*.core.windows.net"
  technology = "Azure Storage"
  managed    = true
  zones      = has(account_replication_type ?? sku.name, "ZRS") ? 3 : 1
  hosts      = "${this.name}.*.core.windows.net"
  checks     = { "storage.redundancy" = this.spread }
  fix_zones  = "Choose ZRS or GZRS replication. LRS and GRS keep all copies of the region in one datacenter."
}

service "AI Search" {
  source = "Guide (2025-10-31): two or more replicas are spread over zones."
  type "azurerm_search_service" "Microsoft.Search/searchServices" {}
  kind          = "SearchEngine"
  instances     = replica_count ?? 1
  zones         = 3
  hosts         = "${this.name}.search.windows.net"
  checks        = { "search.replicas" = this.redundant }
  fix_instances = "Run two replicas for queries, or three if indexing must also stay available. Each replica is billed."
}

service "Key Vault" {
  source = "Guide (2025-08-22): zone redundant in both tiers."
  type "azurerm_key_vault" "Microsoft.KeyVault/vaults" {}
  kind      = "SecretStore"
  published = "*.vault.azure.net"
  managed   = true
  hosts     = "${this.name}.vault.azure.net"
  settings  = [for s in users("secret", "store") : { name = replace(s.name, "--", "__"), value = s.value }]
}

service "App Configuration" {
  source = "Guide (2026-02-23): zone redundant by itself. FAQ: the Free tier answers 429 after its daily request quota."
  type "azurerm_app_configuration" "Microsoft.AppConfiguration/configurationStores" {}
  kind      = "SecretStore"
  published = "*.azconfig.io"
  managed   = true
  hosts     = "${this.name}.azconfig.io"
  settings  = users("secret", "store")
  checks    = { "config.redundancy" = given(all(replica, users("replica", "original"))), "paas.sku-sla" = !is(sku.name ?? sku ?? "free", "developer"), "paas.request-quota" = !is(sku.name ?? sku ?? "free", "free") }
}

service "Container Registry" {
  source = "Guide (2025-08-22): zone redundant in every tier, whatever its properties say."
  type "azurerm_container_registry" "Microsoft.ContainerRegistry/registries" {}
  kind    = "Volume"
  managed = true
  checks  = { "registry.redundancy" = given(all(georeplications, users("replica", "original"))) }
}

service "replica" {
  type "Microsoft.AppConfiguration/configurationStores/replicas" "Microsoft.ContainerRegistry/registries/replications" {}
  type "azurerm_site_recovery_replicated_vm" "Microsoft.RecoveryServices/vaults/replicationFabrics/replicationProtectionContainers/replicationProtectedItems" {}
  original = find(source_vm_id ?? provider_specific_details.fabric_object_id ?? parent)
}

service "AI services" {
  source = "Azure OpenAI, Business continuity (read on 2026-12-25): a resource is bound to its region. Nothing was found about its zones."
  type "azurerm_cognitive_account" "Microsoft.CognitiveServices/accounts" {}
  kind    = "Gateway"
  managed = true
  zones   = unknown("Azure does not document whether it spans zones")
  hosts   = [for s in ["openai", "cognitiveservices"] : "${custom_subdomain_name ?? name}.${s}.azure.com"]
  checks  = { "paas.multi-region" = count(distinct(siblings().region)) >= 2 }
}

# ---- Ingress and egress

service "API Management" {
  source = "Guide (2026-09-09): a unit is two machines. Premium spreads them over zones, and Standard v2 and Premium v2 do on request. The Developer tier has no redundancy to rely on."
  type "azurerm_api_management" {}
  type "Microsoft.ApiManagement/service" { checks = { "api.cache" = any(users("API policy", "gateway").caches) } }
  kind          = "Gateway"
  sku           = sku_name ?? sku.name
  managed       = !has(this.sku, "Developer")
  optional_zones = has(this.sku, "StandardV2", "PremiumV2")
  zones         = zones_of(zones) ?? ((this.optional_zones ? zone_redundant == true : has(this.sku, "Premium")) ? 2 : null)
  hosts         = "${this.name}.azure-api.net"
  routes        = users("managed API", "gateway")
  public        = virtual_network_type != "Internal"
  checks        = { "paas.sku-sla" = this.managed, "paas.zone-redundancy" = this.managed ? this.spread : null, "api.multi-region" = given(additional_location ?? additional_locations) }
  fix_instances = "Choose a tier other than Developer."
  fix_zones     = this.optional_zones ? "Set 'zoneRedundant'. This may require a new instance." : "Choose Standard v2 or Premium v2 with 'zoneRedundant', or Premium with automatic or at least two zones."
}

service "API policy" {
  type "Microsoft.ApiManagement/service/policies" { gateway = find(parent) }
  type "Microsoft.ApiManagement/service/apis/policies" { gateway = find(parent).gateway }
  caches = has(value, "cache-lookup")
}

service "managed API" {
  type "azurerm_api_management_api" "Microsoft.ApiManagement/service/apis" {}
  gateway = find(api_management_name ?? parent, "API Management")
  path    = "/${path ?? ""}"
  to      = service_url
}

service "Application Gateway" {
  source = "Guide (2025-11-05): version 2 always runs two instances, and a new one spreads them over zones unless it names one."
  type "azurerm_application_gateway" { pools = [for p in backend_address_pool : { name = p.name, to = all(p.fqdns, p.ip_addresses) }] }
  type "Microsoft.Network/applicationGateways" { pools = [for p in backend_address_pools : { name = p.name, to = all(p.backend_addresses.fqdn, p.backend_addresses.ip_address) }] }
  kind      = "Gateway"
  balancer  = this
  address   = mentioned(frontend_ip_configuration, frontend_ip_configurations)
  managed   = has(sku.name, "v2") || sku.name == "Basic"
  instances = this.managed ? 2 : sku.capacity ?? 1
  zones     = zones_of(zones) ?? (this.managed ? 3 : null)
  machines  = all(users("virtual machine", "balancers"), users("scale set", "balancers"))
  routes    = [for p in this.pools : { to = given(p.to) ? p.to : [for m in this.machines : m if count(this.pools) == 1 || is(p.name, [for id in m.pools : last(split("/", id))])] }]
  public    = true
  checks = {
    "net.min-instances"      = this.redundant
    "net.zone-redundancy"    = this.redundant ? this.spread : null
    "lb.health-check"        = given(probe ?? probes)
    "lb.connection-draining" = any((backend_http_settings ?? backend_http_settings_collection).connection_draining.enabled)
  }
  fix_instances = "Upgrade the gateway to version 2."
  fix_zones     = "Give the gateway and its public IP address at least two 'zones'. This creates a new gateway."
}

service "Azure Load Balancer" {
  source = "Guide (2026-03-20): a public front end is in the zones of its address, which spans all unless it names one."
  type "azurerm_lb" {
    parts  = users("load balancer part", "balancer")
    routes = [for p in this.parts : { to = [for m in this.machines : m if is(p, find(m.pools))] }]
    probed = any(this.parts.is_probe)
  }
  type "Microsoft.Network/loadBalancers" {
    routes = [for p in backend_address_pools : { to = [for m in this.machines : m if count(backend_address_pools) == 1 || is(p.name, [for id in m.pools : last(split("/", id))])] }]
    probed = given(probes)
  }
  kind     = "LoadBalancer"
  balancer = this
  managed  = true
  front    = frontend_ip_configuration ?? frontend_ip_configurations
  address  = find(this.front.public_ip_address_id ?? this.front.public_ip_address.id)
  zones    = (sku.name ?? sku) == "Basic" ? null : zones_of(all(this.front.zones, this.address.pinned)) ?? (this.public ? 3 : null)
  machines = all(users("virtual machine", "balancers"), users("scale set", "balancers"))
  public   = given(this.address)
  checks = {
    "lb.sku"           = (sku.name ?? sku) != "Basic"
    "net.sku"          = !is("Basic", this.address.sku)
    "lb.multi-az"      = this.spread
    "lb.health-check"  = this.probed
    "lb.backend-count" = given(this.machines) ? sum(this.machines.instances) >= 2 : null
  }
  fix_zones = "Use the Standard tier with a zone-redundant front end."
}

service "load balancer part" {
  type "azurerm_lb_backend_address_pool" {}
  type "azurerm_lb_probe" { is_probe = true }
  balancer = find(loadbalancer_id)
}

service "public address" {
  type "azurerm_public_ip" "Microsoft.Network/publicIPAddresses" {}
  pinned     = zones
  sku        = sku.name ?? sku
  stands_for = all(users("Azure Load Balancer", "address"), users("Application Gateway", "address"), users("network interface", "address"))
}

service "Front Door" {
  source = "List of nonregional services (2025-03-25): global."
  type "azurerm_cdn_frontdoor_profile" "Microsoft.Cdn/profiles" {
    groups = users("origin group", "profile")
    checks = { "cdn.health-probe" = every([for g in this.groups : g.probed if count(g.to) >= 2]) }
  }
  type "azurerm_frontdoor" "Microsoft.Network/frontDoors" { groups = [for p in backend_pool ?? backend_pools : { to = (p.backend ?? p.backends).address }] }
  kind      = "Gateway"
  published = "*.azurefd.net"
  global    = true
  managed   = true
  region    = null
  routes    = this.groups
  public    = true
  checks    = { "cdn.origin-failover" = every([for g in this.groups : count(g.to) >= 2]) }
}

service "Front Door endpoint" {
  type "azurerm_cdn_frontdoor_endpoint" { stands_for = find(cdn_frontdoor_profile_id) }
}

service "origin group" {
  type "azurerm_cdn_frontdoor_origin_group" "Microsoft.Cdn/profiles/originGroups" {}
  profile = find(cdn_frontdoor_profile_id ?? parent)
  probed  = given(health_probe ?? health_probe_settings)
  to      = users("origin", "group").to
}

service "origin" {
  type "azurerm_cdn_frontdoor_origin" "Microsoft.Cdn/profiles/originGroups/origins" {}
  type "azurerm_traffic_manager_azure_endpoint" "azurerm_traffic_manager_external_endpoint" {}
  type "Microsoft.Network/trafficManagerProfiles/azureEndpoints" "Microsoft.Network/trafficManagerProfiles/externalEndpoints" {}
  group = find(cdn_frontdoor_origin_group_id ?? profile_id ?? parent)
  to    = enabled == false || (enabled_state ?? endpoint_status) == "Disabled" ? null : host_name ?? target_resource_id ?? target
}

service "Traffic Manager" {
  source = "Guide (2026-05-12): it outlasts the loss of a zone and of a region."
  type "azurerm_traffic_manager_profile" "Microsoft.Network/trafficManagerProfiles" {}
  kind    = "Dns"
  managed = true
  region  = null
  routes  = { to = all(users("origin", "group").to, [for e in endpoints : e.target_resource_id ?? e.target if e.endpoint_status != "Disabled"]) }
  hosts   = "${dns_config.relative_name ?? ""}.trafficmanager.net"
  public  = true
  checks  = { "glb.endpoints" = count(this.routes.to) >= 2, "dns.failover" = !is("Enabled", endpoints.always_serve), "dns.ttl" = (dns_config.ttl ?? 0) <= 300 }
}

service "network appliance" {
  source = "Guides of NAT Gateway (2026-01-06) and of virtual network gateways (2025-11-18)."
  type "azurerm_nat_gateway" "Microsoft.Network/natGateways" { zones = has(sku_name ?? sku.name, "V2") ? 3 : zones_of(zones) ?? 1 }
  type "azurerm_firewall" "Microsoft.Network/azureFirewalls" { zones = zones_of(zones) ?? unknown("no zones are specified") }
  type "azurerm_virtual_network_gateway" "Microsoft.Network/virtualNetworkGateways" {
    zones  = (sku.name ?? sku) == "Basic" ? null : 2
    checks = { "vpn.redundancy" = active_active == true, "net.sku" = (sku.name ?? sku) != "Basic" }
  }
  kind      = "Network"
  managed   = true
  checks    = { "net.zone-redundancy" = this.spread }
  fix_zones = "Choose a tier that supports zones, and set at least two zones."
}

service "ExpressRoute" {
  source = "Guide of virtual network gateways (2025-11-18): a circuit is two connections at one peering location, which lies in no zone."
  type "azurerm_express_route_circuit" "Microsoft.Network/expressRouteCircuits" {}
  kind    = "Network"
  managed = true
  region  = null
  zones   = null
  site    = peering_location ?? service_provider_properties.peering_location
  checks  = { "circuit.redundancy" = count(distinct(siblings().site)) >= 2 }
}

service "DNS servers of a network" {
  source = "FAQ of Virtual Network (2020-06-26): the servers that a network names are those of all its machines. Assumed: without any, that of Azure is redundant."
  type "azurerm_virtual_network" "Microsoft.Network/virtualNetworks" {}
  servers   = dns_servers ?? dhcp_options.dns_servers
  kind      = given(this.servers) == false ? null : "Network"
  instances = count(this.servers)
  checks    = { "dns.redundancy" = this.redundant }
}

service "Entra Domain Services" {
  source = "Replica sets (2024-06-11): one set of two controllers. List of services with zones (2025-09-16): zone redundant."
  type "Microsoft.AAD/domainServices" {}
  kind    = "IdentityProvider"
  managed = true
  zones   = 2
  checks  = { "identity.redundancy" = count(replica_sets) >= 2 }
}

service "NetApp Files" {
  source = "Guide (2026-07-07): a volume lies in one zone, and a person switches to its copy."
  type "Microsoft.NetApp/netAppAccounts/capacityPools/volumes" {}
  kind      = "Volume"
  managed   = true
  zones     = zones_of(zones) ?? 1
  checks    = { "fs.multi-az" = count(distinct(siblings().zones)) >= 2, "fs.replication" = any(siblings().is_copy) }
  is_copy   = given(data_protection.replication)
  fix_zones = "Replicate the volume to another zone. Failover to the replica is manual."
}

service "managed disk" {
  source = "Guide (2026-04-07): only ZRS spans zones; without a zone a disk may lie in any."
  type "azurerm_managed_disk" "Microsoft.Compute/disks" {}
  kind      = "Volume"
  managed   = true
  zones     = has(storage_account_type ?? sku.name, "ZRS") ? 3 : zones_of(zone ?? zones) ?? 1
  checks    = { "disk.redundancy" = this.spread }
  fix_zones = "Choose a ZRS disk type, so that a machine in another zone can attach it."
}
