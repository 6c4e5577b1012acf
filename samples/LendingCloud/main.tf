provider "azurerm" {
  features {}
}

variable "replicas" { default = 1 }
variable "standby" { default = false }
variable "subnet_id" { type = string }
variable "password" { sensitive = true }

resource "azurerm_resource_group" "lending" {
  name     = "lending"
  location = "westeurope"
}

resource "azurerm_postgresql_flexible_server" "loans" {
  name                   = "loans"
  resource_group_name    = azurerm_resource_group.lending.name
  location               = azurerm_resource_group.lending.location
  version                = "16"
  sku_name               = "GP_Standard_D2s_v3"
  administrator_login    = "desk"
  administrator_password = var.password

  dynamic "high_availability" {
    for_each = var.standby ? ["ZoneRedundant"] : []
    content { mode = high_availability.value }
  }
}

resource "azurerm_container_app_environment" "lending" {
  name                     = "lending"
  resource_group_name      = azurerm_resource_group.lending.name
  location                 = azurerm_resource_group.lending.location
  infrastructure_subnet_id = var.subnet_id
  zone_redundancy_enabled  = true
}

resource "azurerm_container_app" "desk" {
  name                         = "desk"
  resource_group_name          = azurerm_resource_group.lending.name
  container_app_environment_id = azurerm_container_app_environment.lending.id
  revision_mode                = "Single"

  secret {
    name  = "loans"
    value = "Host=${azurerm_postgresql_flexible_server.loans.fqdn};Username=desk;Password=${var.password}"
  }

  ingress {
    external_enabled = true
    target_port      = 8080
    traffic_weight {
      latest_revision = true
      percentage      = 100
    }
  }

  template {
    min_replicas = var.replicas
    container {
      name   = "desk"
      image  = "lending/desk:1"
      cpu    = 0.5
      memory = "1Gi"
      env {
        name        = "ConnectionStrings__Loans"
        secret_name = "loans"
      }
    }
  }
}
