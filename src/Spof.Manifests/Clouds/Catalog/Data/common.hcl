# The catalog of cloud resources. For the format, see "Adding a cloud resource type" in CONTRIBUTING.md.

# All facts that are read from a resource, with the default values that apply if a service does not set them.
defaults {
  name       = name
  kind       = null # A ComponentKind, or null if the resource is not a component.
  technology = null
  published  = null # The resource's row in the table of published availability figures.
  region     = location ?? region ?? provider_region()

  # Redundancy
  managed     = false                # Whether the provider manages the instance count without disclosing it.
  instances   = this.managed ? 2 : 1 # The minimum number of running instances.
  most        = null                 # The maximum number of instances that an autoscaler runs.
  replication = null                 # For a data store: standby, manual, quorum or sharded. Null if all replicas serve requests.
  kafka       = null                 # For a broker: its server properties, as text. Later entries take precedence.
  subnets     = null
  # The zone names or the number of zones. Null if the instances are not spread across zones.
  zones       = given(this.subnets) ? subnet_zones(this.subnets) : this.managed ? 3 : null
  # The name of the single host that the resource shares with other resources.
  shared_host = null
  redundant   = this.instances >= 2
  spread      = this.redundant && zone_count() >= 2

  # Updates and idle time
  update_min_percent = null # The share of the instances that keeps running during an update, rounded up.
  update_max_percent = null # The share of the instances that may run during an update, rounded down.
  idle_instances     = null # The number of instances without load, if nothing but a request can start another one.

  # Addresses and dependencies
  hosts      = null
  azure_id   = null # For a module: the type and name of its Azure resource, as they appear in resource IDs.
  custom_domains = null # Host names and DNS zones that the user owns.
  # The resource that references to this one resolve to, if it is a different resource.
  stands_for = null
  # Whether the address points to one instance of the 'stands_for' resource and does not follow a failover.
  is_member  = false
  value      = null                                 # For a secret: its value.
  secret_values = null # The values that the resource stores as secrets. An edit does not show their lines.
  settings   = null                                 # The configuration that programs read from the resource: name, value.
  needs      = null                                 # Dependencies, of which at least one must be up.
  egress     = find(this.subnets, "subnet").gateway # Gateways, of which at least one must be up to call third parties.
  grants     = null                                 # The resources that this resource has permission to use.
  routes     = null                                 # host, path, port, to.
  public     = false

  # For a cluster: its node pools, each with name, labels ("key=value"), taints ("key=value:effect"), instances and zones.
  node_pools = null

  # Compute
  # For a virtual machine: its startup script.
  script          = null
  containers      = this.script == null ? null : { env = { name = "start-up script", value = this.script } } # name, image, command, env (name, value or secret), code, handler, liveness, liveness_codes.
  # Whether the program is a background worker that receives no requests.
  worker          = false
  # Whether the platform starts the program for each run, as it does for a scheduled job.
  job             = false
  # Whether the platform sends all requests of a client to one instance. Null if that is not known.
  affinity        = null
  # The Dapr app ID, if the program has a Dapr sidecar.
  dapr_app        = null
  # The components that the Dapr sidecar can load.
  dapr_components = null
  # The name of the service in azure.yaml.
  azd_service     = null
  # Whether the platform gives all instances the same ASP.NET Core Data Protection keys. It can be unknown.
  shares_keys     = false

  # Checks and fixes
  checks        = {} # The result for each concept: true, false, unknown, or null if the check does not apply.
  fix_instances = null
  fix_zones     = null
}

# Source: the list of Azure regions, 2025-09-23.
regions_without_zones = [
  "australiacentral", "australiacentral2", "australiasoutheast", "brazilsoutheast", "canadaeast", "francesouth", "germanynorth", "koreasouth", "northcentralus", "norwaywest",
  "southafricawest", "southindia", "switzerlandwest", "uaecentral", "ukwest", "westcentralus", "westindia", "westus",
]

service "subnet" {
  type "aws_subnet" "aws_default_subnet" "AWS::EC2::Subnet" {}
  zone     = availability_zone ?? availability_zone_id ?? unknown("AWS chooses the zone of a subnet")
  is_roomy = !has(cidr_block, "/28")
  gateway  = users("route table association", "subnet").table.gateway
}

service "custom domain" {
  type "azurerm_app_service_custom_hostname_binding" { custom_domains = hostname }
  type "azurerm_cdn_frontdoor_custom_domain" "azurerm_cdn_endpoint_custom_domain" "Microsoft.Cdn/profiles/customDomains" { custom_domains = host_name }
  type "azurerm_static_web_app_custom_domain" "aws_api_gateway_domain_name" "aws_apigatewayv2_domain_name" "AWS::ApiGateway::DomainName" "AWS::ApiGatewayV2::DomainName" { custom_domains = domain_name }
  type "azurerm_container_app_custom_domain" "azurerm_dns_zone" "Microsoft.Network/dnsZones" "Microsoft.Web/sites/hostNameBindings" "google_cloud_run_domain_mapping" { custom_domains = name }
  type "google_dns_managed_zone" { custom_domains = dns_name }
}

# Created for each entry in a cluster's 'node_pools' that has a taint.
service "node pool" {
  source = "That of its cluster."
  type "NodePool" {}
  kind          = "Node"
  instances     = instances
  zones         = zones
  fix_instances = "Run at least two nodes in the node pool."
  fix_zones     = "Give the node pool at least two zones."
}

service "secret" {
  secret_values = this.value
  type "aws_secretsmanager_secret" "google_secret_manager_secret" {
    name  = secret_id ?? name
    value = first(users("secret", "version_of")).value
  }
  type "aws_secretsmanager_secret_version" "google_secret_manager_secret_version" {
    version_of = find(secret_id ?? secret, "secret")
    value      = secret_string ?? secret_string_wo ?? secret_data
  }
  type "AWS::SecretsManager::Secret" { value = secret_string ?? first(users("secret", "version_of")).value ?? generate_secret_string.secret_string_template }
  type "AWS::SecretsManager::SecretTargetAttachment" {
    version_of = find(secret_id, "secret")
    value      = target_id
  }
  type "aws_ssm_parameter" "AWS::SSM::Parameter" { value = value ?? insecure_value }
  type "azurerm_key_vault_secret" "Microsoft.KeyVault/vaults/secrets" {
    store = find(key_vault_id ?? parent)
    value = value
  }
  type "azurerm_app_configuration_key" "Microsoft.AppConfiguration/configurationStores/keyValues" {
    name  = key ?? name
    store = find(configuration_store_id ?? parent)
    value = value ?? vault_key_reference
  }
}

service "identity" {
  type "azurerm_user_assigned_identity" "Microsoft.ManagedIdentity/userAssignedIdentities" {}
  type "aws_iam_role" "AWS::IAM::Role" { own = mentioned(inline_policy.policy, policies) }
  grants = all(this.own, users("grant", "holder").scope)
}

service "grant" {
  type "azurerm_role_assignment" "Microsoft.Authorization/roleAssignments" {
    holder = mentioned(principal_id)
    scope  = mentioned(scope)
  }
  type "aws_iam_role_policy" "AWS::IAM::Policy" {
    holder = find(role ?? roles, "identity")
    scope  = mentioned(policy ?? policy_document)
  }
}
