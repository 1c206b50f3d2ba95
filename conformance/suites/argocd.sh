# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
title="Argo CD: sync, hooks, prune, self-heal and deletion"
needs='api conda'
tests_min=6

prepare() {
  need_installed git:git redis-server:redis-server
  prepare_kubectl
  cached argocd conda_programs argocd-cli=3.4.3
}

versions() { echo "Argo CD $(version_of argocd argocd-cli)"; }

run() {
  start_hollow_cluster
  start_argocd >start.log
  check an_application_is_synced a_hook_runs a_commit_is_rolled_out a_removed_manifest_is_pruned drift_is_healed \
    an_application_is_deleted_with_its_objects
}

# The client's program also contains the servers. They run beside the cluster, and read Git from a directory.
start_argocd() {
  local argocd=$cache/argocd/root/bin/argocd
  export ARGOCD_FAKE_IN_CLUSTER=true ARGOCD_GPG_ENABLED=false
  git init --quiet --initial-branch=main repository
  cp "$files"/shop/* repository
  commit
  kubectl apply -f "$files/installation.yaml"
  kubectl wait --for=condition=Established crd --all --timeout="${patience_seconds}s"
  spawn redis redis-server --save ''
  spawn repo-server env ARGOCD_BINARY_NAME=argocd-repo-server "$argocd" --redis=127.0.0.1:6379
  await curl -sf http://127.0.0.1:8084/healthz
  spawn controller env ARGOCD_BINARY_NAME=argocd-application-controller "$argocd" --namespace=argocd \
    --redis=127.0.0.1:6379 --repo-server=127.0.0.1:8081
  sed "s,REPOSITORY,file://$work/repository," "$files/application.yaml" | kubectl apply -f -
}

commit() {
  git -C repository add --all
  git -C repository -c user.name=test -c user.email=test@example.com commit --quiet --message=change
}

# Argo CD would notice the commit only after minutes.
push() {
  commit
  kubectl -n argocd annotate application shop argocd.argoproj.io/refresh=hard --overwrite
  await is_synced
}

is_synced() {
  prints "$(git -C repository rev-parse HEAD) Synced Healthy Succeeded" kubectl -n argocd get application shop \
    -o 'jsonpath={.status.sync.revision} {.status.sync.status} {.status.health.status} {.status.operationState.phase}'
}

deployment_has() { prints "$2" kubectl -n shop get deployment web -o "jsonpath={$1}"; }

an_application_is_synced() {
  await is_synced
  deployment_has .status.readyReplicas 2
  kubectl -n shop get service/web configmap/settings
}

a_hook_runs() { prints 1 kubectl -n shop get job migrate -o 'jsonpath={.status.succeeded}'; }

a_commit_is_rolled_out() {
  sed -i s/nginx:1.25/nginx:1.27/ repository/web.yaml
  push
  deployment_has .spec..image nginx:1.27
}

a_removed_manifest_is_pruned() {
  rm repository/settings.yaml
  push
  refuses NotFound kubectl -n shop get configmap settings
}

drift_is_healed() {
  kubectl -n shop scale deployment web --replicas=5
  kubectl -n shop delete service web
  await deployment_has .spec.replicas 2
  await kubectl -n shop get service web
  await is_synced
}

an_application_is_deleted_with_its_objects() {
  kubectl -n shop get deployment web
  kubectl -n argocd delete application shop --timeout="${patience_seconds}s"
  prints '' kubectl -n shop get deployments,replicasets,services -o name
}
