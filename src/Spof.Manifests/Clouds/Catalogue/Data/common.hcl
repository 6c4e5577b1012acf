# The catalogue of cloud resources. docs/clouds.md, "Adding a type", tells how it is written.

# Every fact that is read of a resource, with its value where a service says nothing.
defaults {
  name       = name
  kind       = null # A ComponentKind; null for what is no component.
  technology = null
  published  = null # Its row among the published availabilities.
  region     = location ?? region ?? provider_region()

  # Redundancy
  managed     = false                # The provider runs as many as it takes, and says no number.
  instances   = this.managed ? 2 : 1 # The least that run.
  most        = null                 # The most that an autoscaler runs.
  replication = null                 # Of a store: standby, manual, quorum, sharded; null where all copies serve.
  kafka       = null                 # Of a broker: texts of its server properties; later ones win.
  subnets     = null
  zones       = given(this.subnets) ? subnet_zones(this.subnets) : this.managed ? 3 : null # Names, or how many; null where nothing spreads the instances.
  shared_host = null                                                                       # Name of the one host that it shares with others.
  redundant   = this.instances >= 2
  spread      = this.redundant && zone_count() >= 2

  # Addresses and needs
  hosts      = null
  custom_domains = null # Host names and DNS zones that the user owns.
  stands_for = null                                 # What a reference to it means, where that is not itself.
  is_member  = false                                # Its address leads to one instance of what it stands for, and follows no failover.
  value      = null                                 # Of a secret.
  settings   = null                                 # What a program reads from it as configuration: name, value.
  needs      = null                                 # One of these must be up.
  egress     = find(this.subnets, "subnet").gateway # One of these must be up to call third parties.
  grants     = null                                 # What it is allowed to use.
  routes     = null                                 # host, path, port, to.
  public     = false

  # Of a cluster: name, labels ("key=value"), taints ("key=value:effect"), instances, zones.
  node_pools = null

  # Programs
  script          = null                                                                                     # Of a virtual machine: what it runs at its start.
  containers      = this.script == null ? null : { env = { name = "start-up script", value = this.script } } # name, image, env (name, value or secret), code, handler, liveness.
  worker          = false                                                                                    # Nobody calls it.
  dapr_app        = null                                                                                     # Its app id, where it has a sidecar of Dapr.
  dapr_components = null                                                                                     # What that sidecar may load.
  azd_service     = null                                                                                     # What azure.yaml calls it.

  # Judgements
  checks        = {} # By concept: true, false, unknown, or null where it does not apply.
  fix_instances = null
  fix_zones     = null
}

# Azure's list of regions, 2025-09-23.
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

# Made of each of the 'node_pools' of a cluster that has a taint.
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
