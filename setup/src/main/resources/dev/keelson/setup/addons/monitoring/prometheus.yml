global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [alerts.yml, /etc/monitoring/custom/*.rules.yml]
scrape_config_files: [/etc/monitoring/custom/*.scrape.yml]

alerting:
  alertmanagers:
    - kubernetes_sd_configs:
        - role: endpointslice
          namespaces: {own_namespace: true}
          selectors: [{role: endpointslice, label: kubernetes.io/service-name=alertmanager}]
      relabel_configs: [{action: keep, source_labels: [__meta_kubernetes_endpointslice_port], regex: "9093"}]

scrape_configs:
  # A server's page also has the metrics of its controllers, its scheduler and its backups.
  - &server
    job_name: apiserver
    scheme: https
    authorization: &token {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
    tls_config: {ca_file: &ca /var/run/secrets/kubernetes.io/serviceaccount/ca.crt, server_name: kubernetes.default.svc}
    kubernetes_sd_configs:
      - role: endpointslice
        namespaces: {names: [default]}
        selectors:
          - {role: endpointslice, field: metadata.name=kubernetes}
          - {role: service, field: metadata.name=kubernetes}
  - <<: *server
    job_name: etcd
    metrics_path: /keelson/v1/store/metrics

  - &agent
    job_name: kubelet
    scheme: https
    authorization: *token
    tls_config: {ca_file: *ca}
    kubernetes_sd_configs: [{role: node}]
    relabel_configs: [{source_labels: [__meta_kubernetes_node_name], target_label: node}]
    track_timestamps_staleness: true
  - <<: *agent
    job_name: cadvisor
    metrics_path: /metrics/cadvisor
  - <<: *agent
    job_name: probes
    metrics_path: /metrics/probes
  - <<: *agent
    job_name: node-resources
    metrics_path: /metrics/resource
    # cAdvisor has the containers, under the same names.
    metric_relabel_configs: [{action: keep, source_labels: [__name__], regex: node_.*}]

  - job_name: prometheus
    static_configs: [{targets: ["localhost:9090"]}]

  # These targets get no token, and have limits, so that one application cannot exhaust Prometheus.
  - &application
    job_name: pods
    sample_limit: 20000
    body_size_limit: 16MB
    fallback_scrape_protocol: PrometheusText0.0.4
    follow_redirects: false
    kubernetes_sd_configs: [{role: pod}]
    relabel_configs:
      - {action: labelmap, regex: __meta_kubernetes_pod_annotation_prometheus_io_(.+), replacement: __tmp_$1}
      - {action: keep, source_labels: [__meta_kubernetes_pod_phase], regex: Running}
      - &annotated {action: keep, source_labels: [__tmp_scrape], regex: "true"}
      - &scheme {source_labels: [__tmp_scheme], regex: (http|https), target_label: __scheme__}
      - &path {source_labels: [__tmp_path], regex: (.+), target_label: __metrics_path__}
      - &port {source_labels: [__address__, __tmp_port], regex: '(.+?)(?::\d+)?;(\d+)', replacement: '$1:$2', target_label: __address__}
      - &namespace {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - &pod {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
      - &node {source_labels: [__meta_kubernetes_pod_node_name], target_label: node}
  - <<: *application
    job_name: services
    kubernetes_sd_configs: [{role: endpointslice}]
    relabel_configs:
      - {action: labelmap, regex: __meta_kubernetes_service_annotation_prometheus_io_(.+), replacement: __tmp_$1}
      - {source_labels: [__meta_kubernetes_service_name], target_label: service}
      - *annotated
      - *scheme
      - *path
      - *port
      - *namespace
      - *pod
      - *node
