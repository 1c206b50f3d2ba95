resource "kubernetes_deployment_v1" "web" {
  metadata {
    name      = "web"
    namespace = local.namespace
  }
  spec {
    replicas = 2
    selector { match_labels = { app = "web" } }
    template {
      metadata { labels = { app = "web" } }
      spec {
        container {
          name  = "main"
          image = "nginx:1.${var.release}"
          port { container_port = 80 }
          resources { requests = { cpu = "0.1", memory = "64Mi" } }
          readiness_probe {
            http_get {
              path = "/"
              port = 80
            }
          }
        }
      }
    }
  }
}

resource "kubernetes_stateful_set_v1" "database" {
  metadata {
    name      = "database"
    namespace = local.namespace
  }
  spec {
    service_name = "database"
    selector { match_labels = { app = "database" } }
    template {
      metadata { labels = { app = "database" } }
      spec {
        container {
          name  = "main"
          image = "nginx:1.${var.release}"
        }
      }
    }
  }
}

resource "kubernetes_daemon_set_v1" "logs" {
  metadata {
    name      = "logs"
    namespace = local.namespace
  }
  spec {
    selector { match_labels = { app = "logs" } }
    template {
      metadata { labels = { app = "logs" } }
      spec {
        container {
          name  = "main"
          image = "nginx:1.${var.release}"
        }
      }
    }
  }
}

resource "kubernetes_cron_job_v1" "report" {
  metadata {
    name      = "report"
    namespace = local.namespace
  }
  spec {
    schedule = "0 ${var.release} 1 1 *"
    job_template {
      metadata {}
      spec {
        template {
          metadata { labels = { app = "report" } }
          spec {
            restart_policy = "Never"
            container {
              name  = "main"
              image = "busybox"
            }
          }
        }
      }
    }
  }
}

resource "kubernetes_pod_disruption_budget_v1" "web" {
  metadata {
    name      = "web"
    namespace = local.namespace
  }
  spec {
    min_available = 1
    selector { match_labels = { app = "web" } }
  }
}

resource "kubernetes_horizontal_pod_autoscaler_v2" "absent" {
  metadata {
    name      = "absent"
    namespace = local.namespace
  }
  spec {
    max_replicas = 3 * var.release
    scale_target_ref {
      api_version = "apps/v1"
      kind        = "Deployment"
      name        = "absent"
    }
  }
}
