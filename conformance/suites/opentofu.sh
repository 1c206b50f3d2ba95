# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
title="OpenTofu's Kubernetes provider: apply, empty plans, drift and destroy"
needs='api conda'
tests_min=6

prepare() {
  prepare_kubectl
  cached opentofu conda_programs opentofu=1.11.5 terraform-provider-kubernetes=3.1.0
}

versions() {
  echo "OpenTofu $(version_of opentofu opentofu), provider $(version_of opentofu terraform-provider-kubernetes)"
}

run() {
  PATH=$cache/opentofu/root/bin:$PATH
  export KUBE_CONFIG_PATH=$KUBECONFIG TF_CLI_ARGS=-no-color TF_INPUT=0 TF_CLI_CONFIG_FILE=/dev/null
  cp "$files"/*.tf .
  start_hollow_cluster
  logged init.log tofu init -plugin-dir="$cache/opentofu/root/plugins"
  check resources_are_created a_second_plan_is_empty resources_are_updated a_plan_after_the_update_is_empty \
    drift_is_corrected resources_are_destroyed
}

resources_are_created() {
  tofu apply -auto-approve -var=release=1
  prints 2 kubectl -n shop get deployment web -o 'jsonpath={.status.readyReplicas}'
  kubectl get secret tfstate-default-shop
}

a_second_plan_is_empty() { tofu plan -detailed-exitcode -var=release=1; }

resources_are_updated() {
  tofu apply -auto-approve -var=release=2
  prints 'nginx:1.2 nginx:1.2' kubectl -n shop get deployments,statefulsets -o 'jsonpath={.items[*].spec..image}'
}

a_plan_after_the_update_is_empty() { tofu plan -detailed-exitcode -var=release=2; }

drift_is_corrected() {
  kubectl -n shop scale deployment web --replicas=5
  kubectl -n shop delete configmap settings
  prints '*1 added, 1 changed, 0 destroyed*' tofu apply -auto-approve -var=release=2
  prints 2 kubectl -n shop get deployment web -o 'jsonpath={.spec.replicas}'
}

resources_are_destroyed() {
  kubectl get namespace shop
  tofu destroy -auto-approve -var=release=2
  refuses NotFound kubectl get namespace shop
}
