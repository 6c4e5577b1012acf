# Modules and linked templates that are not in the scanned files and have no model. Their name and inputs are all that is known.
# Names are matched in snake case. An input in an object is named after both, such as 'scale_min_replicas'.

# Patterns that rules and facts refer to as <name>.
patterns {
  image    = "(\\w+_)?image(_(name|uri|url|repo|repository|identifier))?|ecr_(repo|repository)(_url|_uri)?"
  least    = "(\\w+_)?(min|minimum)_(replicas|replica_count|capacity|count|size|instances|instance_count|tasks|task_count|scale)|(\\w+_)?(replicas|instances|capacity|scaling|autoscaling|autoscale|scale)_(min|minimum)"
  most     = "(\\w+_)?(max|maximum)_(replicas|replica_count|capacity|count|size|instances|instance_count|tasks|task_count|scale)|(\\w+_)?(replicas|instances|capacity|scaling|autoscaling|autoscale|scale)_(max|maximum)"
  count    = "(?!(\\w+_)?(min|max|minimum|maximum|read)_)((\\w+_)?(replicas|replica_count|desired_count|desired_capacity|desired_tasks|task_count|instance_count|instances|worker_count|number_of_workers|sku_capacity)|(app|service|container)_count|capacity)"
  settings = "(\\w+_)?(env|envs|env_vars|environment|variables|app_settings|appsettings|secrets|connection_strings)(_map|_list)?|environment_vars"
  standby  = "(?!\\w*(zone|replica)$)(\\w+_)?(high_availability|highly_available|ha|multi_az|multiaz)(_enabled|_mode)?|availability_type"
  zonal    = "(\\w+_)?(zone_redundant|zone_redundancy|zone_balancing)(_enabled)?"
}

# The first rule that matches a word of the module's name, and whose inputs are all passed, gives the resource type.
rule "module:job" {
  name   = "job|jobs|cronjob|cron|scheduled_task|migrations?"
  inputs = ["<image>"]
}
rule "module:container" { name = "(container|task)_(definition|def)" }
rule "module:container" {
  name   = "(configuration|config|settings|config_?map)$"
  inputs = ["<settings>"]
  unless = "^(azurerm_|azure_)?app_config"
}
# The module declares nothing that serves requests or holds data.
rule "none" {
  name   = "(alarms?|alerts?|alerting|dashboards?|monitors?|monitoring|insights|log_analytics(_workspace)?|log_group|logs|logging|diagnostics?(_settings?)?|action_group|budgets?|roles?|assignments?|rbac|polic(y|ies)|permissions?|identity|service_?account|irsa|oidc|users?|rules?|security_groups?|nsg|subnets?|private_(endpoint|link|dns_zone)s?|certificates?|certs?|acm|records?|cname|tags?|labels?|naming|locks?|resource_group|secrets?|kms(_key)?|ecr|backups?|parameter_group|(app|apps|managed)_(env|environment)|slots?|layers?)$|^(role_assignments?|iam|cloudwatch|monitor|private_endpoint|diagnostics?)"
  unless = "_(with|and)_"
}
rule "module:plan" { name = "(app_?)?service_?plan|server_?farms?|asp$" }
rule "module:postgresql" { name = "postgres|postgresql|postgre_sql|pgsql|psql" }
rule "module:mysql" { name = "mysql|my_sql|mariadb" }
rule "module:dynamodb" { name = "dynamo_?db" }
rule "module:cosmos" { name = "cosmos|cosmosdb" }
rule "module:database" { name = "rds|aurora|cloud_?sql|docdb|documentdb" }
rule "module:sql-database" { name = "(ms|azure_?)?sql_(server_)?(database|db)s?" }
rule "module:sql-server" { name = "(ms|azure_?)?sql(_?server)?" }
rule "module:redis" { name = "redis|valkey|elasticache" }
rule "module:storage" { name = "storage_?accounts?" }
rule "module:s3" { name = "s3$|s3_bucket" }
rule "module:sqs" { name = "sqs$|sqs_queue" }
rule "module:sns" { name = "sns$|sns_topic" }
rule "module:service-bus" { name = "service_?bus(_namespace)?$" }
rule "module:key-vault" { name = "key_?vault(_vault)?$" }
rule "module:lambda" { name = "lambda" }
rule "module:function-app" { name = "function_?app" }
rule "module:web-app" { name = "app_?service|web_?app|web_sites?" }
rule "module:application" { name = "container_?app|(ecs|fargate)_(\\w+_)?(service|app)|cloud_?run|app_?runner" }
rule "module:application" {
  name   = "app|application|service|microservice|api|worker|web|backend|frontend|deployment|workload|container|ecs|fargate"
  inputs = ["<image>"]
}
rule "module:application" { inputs = ["<image>", "<count>|<least>"] }
rule "module:database" {
  name   = "database|db"
  inputs = ["<standby>|(db_)?engine"]
}

service "Application" {
  source = "Inferred from the inputs of a module."
  type "module:application" {}
  type "module:job" {
    managed   = true
    instances = 2
    worker    = true
    job       = true
  }
  type "module:web-app" {
    technology  = "App Service"
    hosts       = "${this.name ?? ""}.azurewebsites.net"
    public      = !this.worker
    shares_keys = !is("false", known(named(this.own_env, "name", "WEBSITES_ENABLE_APP_SERVICE_STORAGE").value))
    # A module without a plan that gets the name of an app from another module configures that app.
    stands_for  = given(inputs(".*(plan|server_farm|asp)(_\\w+)?")) == true ? null : [for app in mentioned(input("(app|app_service|web_?app|site)_name")) : app if app != this && is(app.technology, "App Service")]
    kind        = given(this.stands_for) == true ? null : "Workload"
  }
  type "module:function-app" {
    technology = "App Service"
    hosts      = "${this.name ?? ""}.azurewebsites.net"
    worker     = true
  }
  name      = input("name", "(app|application|app_service|web_?app|site|container_app|function_app|job)_name", "service_name")
  kind      = "Workload"
  parts     = [for p in mentioned(inputs(".*")) : p if p.is_part]
  stores    = [for s in mentioned(inputs(".*(connection_string|url|uri|host|hostname|endpoint|address|fqdn)")) : { name = "an input of its module", value = s } if is(s.kind, "Database", "Cache", "Broker")]
  plan      = first(known(find(input("(\\w+_)?(plan|server_farm)(_resource)?_(id|name)"), "App Service plan")))
  own_env   = variables("<settings>")
  groups    = known(find(inputs(".*target_group.*"), "target group"))
  least     = input("(enable_)?auto_?scal(ing|e)(_enabled)?") == false ? null : input("<least>")
  count     = this.least != null ? max(this.least, 1) : input("<count>")
  managed   = this.plan.managed == true
  ready     = input("(\\w+_)?(elastic_instance_minimum|minimum_elastic_instance_count)")
  on_plan   = this.ready != null && this.plan.elastic == true ? max(this.ready, this.plan.instances) : this.plan.instances
  instances = (is(0, known(this.count)) ? null : this.count) ?? this.on_plan ?? unknown("no input of its module sets the number of instances")
  most      = this.least != null ? input("<most>") : this.plan.most
  zones     = (this.plan.zonal ?? input("<zonal>") ?? unknown("its module is not in the scanned files")) ? 3 : null
  containers = {
    image   = input("<image>") ?? first(this.parts.image)
    command = all(input("(container_)?entry_?point"), input("(container_|startup_|app_)?commands?(_line)?"), input("(container_)?(args|arguments)"), this.parts.command)
    env     = all(this.stores, this.parts.env, this.own_env, users("Application", "stands_for").own_env)
  }
  serves        = input("is_web|web|is_public|public|(enable_)?ingress(_enabled)?|expose")
  worker        = this.serves == false || (this.serves == null && has(label(), "worker"))
  public        = !this.worker && (this.serves == true || given(this.groups) || given(known(inputs("(\\w+_)?(domain|domain_name|host_?names?|host_headers?|listener_arn)"))))
  fix_instances = "Run at least two instances: raise the number that is passed to its module."
}

service "task definition" {
  type "module:container" {}
  is_part     = true
  parts       = [for p in mentioned(inputs(".*")) : p if p.is_part]
  image       = input("<image>") ?? first(this.parts.image)
  command     = all(input("(container_)?entry_?point"), input("(container_)?commands?"), this.parts.command)
  env         = all(this.parts.env, variables("<settings>"))
  definitions = [{ image = this.image, command = this.command, environment = this.env }]
}

service "App Service plan" {
  type "module:plan" {}
  name      = input("name", "\\w*plan_name")
  azure_id  = "Microsoft.Web/serverfarms/${this.name ?? ""}"
  sku       = input("(\\w+_)?sku(_name)?")
  scaler    = first(users("autoscale setting", "target"))
  zonal     = input("<zonal>") ?? unknown("its module is not in the scanned files")
  managed   = is(this.sku, "Y1", "FC1")
  elastic   = is(this.sku, "EP1", "EP2", "EP3")
  apps      = users("App Service", "plan")
  instances = this.managed == true ? 2 : this.scaler.least ?? input("<least>", "<count>") ?? unknown("no input of its plan's module sets the number of instances")
  most      = this.scaler.most ?? input("<most>")
  label     = label()
}

service "Lambda" {
  source = "As for the resource type."
  type "module:lambda" {}
  name       = input("(function|lambda|lambda_function)_name", "name")
  kind       = "Workload"
  managed    = true
  containers = { image = input("<image>"), handler = input("(\\w+_)?handler"), env = variables("<settings>") }
}

service "Database" {
  source = "Inferred from the inputs of a module."
  type "module:postgresql" {
    technology = "PostgreSQL"
    hosts      = ["${this.name ?? ""}.postgres.database.azure.com", "${this.name ?? ""}.*.rds.amazonaws.com"]
  }
  type "module:mysql" {
    technology = "MySQL"
    hosts      = ["${this.name ?? ""}.mysql.database.azure.com", "${this.name ?? ""}.*.rds.amazonaws.com"]
  }
  type "module:database" {
    technology = product(input("(\\w+_)?engine", "database_version"))
    hosts      = "${this.name ?? ""}.*.rds.amazonaws.com"
  }
  name          = input("identifier", "(\\w+_)?server_name", "name")
  kind          = "Database"
  standby       = input("<standby>")
  members       = input("(db_|cluster_)?instance_count|cluster_size")
  instances     = this.members ?? (this.standby == null ? unknown("no input of its module says whether it has a standby") : is(this.standby, true, "ZoneRedundant", "SameZone", "Regional", "Enabled") ? 2 : is(this.standby, false, "Disabled", "Zonal", "None") ? 1 : unknown("the high availability mode of its module is not known"))
  replication   = "standby"
  zones         = is(this.standby, "SameZone") ? 1 : is(this.standby, "ZoneRedundant", "Regional") || input("(\\w+_)?multi_?az(_enabled)?") == true ? 2 : unknown("its module is not in the scanned files")
  fix_instances = "Turn on high availability in the inputs of its module, for automatic failover to a standby. The standby is billed like the primary."
}

service "SQL Database" {
  source = "As for the resource type."
  type "module:sql-database" {
    name = input("(sql_)?(database|db)_name", "name")
  }
  # A server is a component only if no database is declared.
  type "module:sql-server" {
    name       = input("(sql_)?server_name", "name")
    stands_for = [for d in siblings() : d if d.is_server != true]
    is_server  = true
    kind       = given(this.stands_for) == true ? null : "Database"
  }
  kind       = "Database"
  technology = "SQL Server"
  managed    = true
  hosts      = "${input("(sql_)?server_name") ?? this.name ?? ""}.database.windows.net"
  zones      = (input("<zonal>") ?? unknown("its module is not in the scanned files")) ? 3 : 1
  fix_zones  = "Make the database zone redundant in the inputs of its module. The Basic and Standard tiers do not support it."
}

service "Cache" {
  source = "Inferred from the inputs of a module. The Basic tier of Azure Cache for Redis is one node."
  type "module:redis" {}
  name          = input("(redis|redis_cache|cache)_name", "name")
  kind          = "Cache"
  technology    = "Redis"
  sku           = input("(\\w+_)?sku(_name)?")
  standby       = input("<standby>", "automatic_failover(_enabled)?")
  nodes         = input("(num|number)_cache_(clusters|nodes)|cluster_size|node_count")
  instances     = this.nodes ?? (is(this.sku, "Basic") ? 1 : is(this.sku, "Standard", "Premium") || this.standby == true ? 2 : unknown("no input of its module says whether it has a replica"))
  replication   = "standby"
  zones         = input("(\\w+_)?multi_?az(_enabled)?") == true ? 2 : unknown("its module is not in the scanned files")
  hosts         = "${this.name ?? ""}.redis.cache.windows.net"
  fix_instances = "Give it a replica with automatic failover in the inputs of its module, or add a fallback for the cache."
}

service "Storage account" {
  source = "As for the resource type."
  type "module:storage" {}
  name       = input("(storage_)?account_name", "name")
  kind       = "ObjectStore"
  technology = "Azure Storage"
  managed    = true
  copies     = input("(\\w+_)?replication(_type)?", "(\\w+_)?sku(_name)?", "(storage_)?account_type")
  zones      = has(this.copies, "ZRS") ? 3 : has(this.copies, "LRS", "GRS") ? 1 : unknown("no input of its module sets the replication")
  hosts      = "${this.name ?? ""}.*.core.windows.net"
  fix_zones  = "Choose ZRS or GZRS replication. LRS and GRS keep all copies of the region in one datacenter."
}

service "Cosmos DB" {
  source = "As for the resource type."
  type "module:cosmos" {}
  name       = input("(\\w+_)?account_name", "name")
  kind       = "Database"
  technology = "Azure Cosmos DB"
  managed    = true
  zones      = (input("<zonal>") ?? unknown("its module is not in the scanned files")) ? 3 : null
  hosts      = "${this.name ?? ""}.documents.azure.com"
}

service "Service Bus" {
  source = "As for the resource type."
  type "module:service-bus" {}
  name       = input("(\\w+_)?namespace_name", "name")
  kind       = "Broker"
  technology = "Azure Service Bus"
  managed    = true
  hosts      = "${this.name ?? ""}.servicebus.windows.net"
}

service "Key Vault" {
  source = "As for the resource type."
  type "module:key-vault" {}
  name     = input("(key_?)?vault_name", "name")
  azure_id = "Microsoft.KeyVault/vaults/${this.name ?? ""}"
  kind     = "SecretStore"
  managed  = true
  hosts    = "${this.name ?? ""}.vault.azure.net"
  settings = [for s in users("secret", "store") : { name = replace(s.name, "--", "__"), value = s.value }]
}

service "DynamoDB" {
  source = "As for the resource type."
  type "module:dynamodb" {}
  name       = input("table_name", "name")
  kind       = "Database"
  technology = "Amazon DynamoDB"
  managed    = true
}

service "S3" {
  source = "As for the resource type."
  type "module:s3" {}
  name       = input("bucket(_name)?", "name")
  kind       = "ObjectStore"
  technology = "Amazon S3"
  managed    = true
}

service "SQS" {
  source = "As for the resource type."
  type "module:sqs" {}
  name       = input("(queue|sqs)_name", "name")
  kind       = "Broker"
  technology = "Amazon SQS"
  managed    = true
}

service "SNS" {
  source = "As for the resource type."
  type "module:sns" {}
  name       = input("topic_name", "name")
  kind       = "Broker"
  technology = "Amazon SNS"
  managed    = true
}
