# The resources leave out most fields, so a plan is empty only if the provider expects the API server's defaults.
terraform {
  required_providers {
    kubernetes = { source = "registry.terraform.io/hashicorp/kubernetes" }
  }
  backend "kubernetes" { secret_suffix = "shop" }
}

variable "release" { type = number }

locals {
  namespace = kubernetes_namespace_v1.shop.id
}

resource "kubernetes_namespace_v1" "shop" {
  metadata { name = "shop" }
}

resource "kubernetes_config_map_v1" "settings" {
  metadata {
    name      = "settings"
    namespace = local.namespace
  }
  data = { release = var.release }
}

resource "kubernetes_secret_v1" "password" {
  metadata {
    name      = "password"
    namespace = local.namespace
  }
  data = { password = "secret-${var.release}" }
}

resource "kubernetes_service_account_v1" "web" {
  metadata {
    name      = "web"
    namespace = local.namespace
  }
}

resource "kubernetes_role_v1" "reader" {
  metadata {
    name      = "reader"
    namespace = local.namespace
  }
  rule {
    api_groups = [""]
    resources  = ["pods"]
    verbs      = ["get"]
  }
}

resource "kubernetes_resource_quota_v1" "pods" {
  metadata {
    name      = "pods"
    namespace = local.namespace
  }
  spec { hard = { pods = 20 * var.release } }
}

resource "kubernetes_service_v1" "web" {
  metadata {
    name      = "web"
    namespace = local.namespace
  }
  spec {
    type     = "NodePort"
    selector = { app = "web" }
    port { port = 80 }
  }
}

resource "kubernetes_ingress_v1" "web" {
  metadata {
    name      = "web"
    namespace = local.namespace
  }
  spec {
    default_backend {
      service {
        name = "web"
        port { number = 80 }
      }
    }
  }
}

resource "kubernetes_network_policy_v1" "closed" {
  metadata {
    name      = "closed"
    namespace = local.namespace
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
  }
}

# This one uses OpenAPI and server-side apply.
resource "kubernetes_manifest" "limits" {
  manifest = {
    apiVersion = "v1"
    kind       = "LimitRange"
    metadata   = { name = "limits", namespace = "default" }
    spec       = { limits = [{ type = "Container", max = { cpu = var.release } }] }
  }
}
