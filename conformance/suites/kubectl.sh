# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
title="Debian's newest kubectl, on hollow nodes"
needs=api
tests_min=10

prepare() { prepare_kubectl; }

versions() { echo "kubectl $(version_of kubectl kubectl)"; }

run() {
  start_hollow_cluster
  check apply_and_diff validation server_side_apply rollout_and_undo get_and_describe \
    every_kind_is_listed_and_explained custom_resources authorization drain delete
  [[ -n $reference ]] || check a_removed_version_is_applied
}

in_time() { kubectl "$@" --timeout="${patience_seconds}s"; }

apply_and_diff() {
  prints '*web created*web created' kubectl apply -f "$files/web.yaml"
  prints '*web unchanged*web unchanged' kubectl apply -f "$files/web.yaml"
  kubectl diff -f "$files/web.yaml"
  sed 's/replicas: 2/replicas: 3/' "$files/web.yaml" >more.yaml
  refuses '+  replicas: 3' kubectl diff -f more.yaml
}

validation() {
  sed s/replicas/copies/ "$files/web.yaml" >wrong.yaml
  refuses 'unknown field "spec.copies"' kubectl create --dry-run=server -f wrong.yaml
  refuses 'field is immutable' kubectl patch deployment web -p '{"spec": {"selector": {"matchLabels": {"a": "b"}}}}'
}

server_side_apply() {
  kubectl create configmap shared --from-literal=owner=one --dry-run=client -o yaml >one.yaml
  sed s/one/two/ one.yaml >two.yaml
  kubectl apply --server-side --field-manager=one -f one.yaml
  refuses 'conflict with "one"' kubectl apply --server-side --field-manager=two -f two.yaml
  kubectl apply --server-side --field-manager=two --force-conflicts -f two.yaml
  prints two kubectl get configmap shared -o 'jsonpath={.data.owner}'
}

rollout_and_undo() {
  in_time rollout status deployment web
  kubectl set image deployment web web=nginx:1.27
  in_time rollout status deployment web
  kubectl rollout undo deployment web
  kubectl scale deployment web --replicas=3
  in_time rollout status deployment web
  prints 'nginx:1.25 3' kubectl get deployment web -o 'jsonpath={.spec..image} {.status.readyReplicas}'
}

get_and_describe() {
  prints 'NAME*READY*UP-TO-DATE*AVAILABLE*IMAGES*web*3/3*nginx:1.25*' kubectl get deployments -o wide
  prints '*3 desired*ScalingReplicaSet*' kubectl describe deployment web
  prints '*Endpoints:*:80*' kubectl describe service web
  prints '*Non-terminated Pods:*Allocated resources:*' kubectl describe nodes
  prints '*Scaled up replica set*' kubectl events --for=deployment/web
}

every_kind_is_listed_and_explained() {
  local kinds kind version
  kinds=$(kubectl api-resources --verbs=list,watch -o name)
  (($(wc -l <<<"$kinds") >= 50))
  kubectl get "${kinds//$'\n'/,}" --all-namespaces --chunk-size=20 >/dev/null
  kubectl api-resources --verbs=list,watch --no-headers | awk '{ print $1, $(NF - 2) }' >kinds
  while read -r kind version; do
    prints '*FIELDS:*apiVersion*' kubectl explain "$kind" --api-version="$version"
  done <kinds
}

custom_resources() {
  kubectl create -f "$files/widgets.yaml"
  in_time wait --for=condition=Established crd widgets.example.com
  await kubectl get widgets
  kubectl create -f - <<<'{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "a"}, "spec": {}}'
  prints 'NAME*SIZE*a*1' kubectl get widgets
  refuses 'should be less than or equal to 9' kubectl patch widget a --type=merge -p '{"spec": {"size": 10}}'
  await prints '*The number of parts.*' kubectl explain widgets.spec.size
}

authorization() {
  local account=system:serviceaccount:default:default
  [[ $(kubectl auth can-i list pods --as=$account || true) == no ]]
  kubectl create role reader --verb=list --resource=pods
  kubectl create rolebinding reader --role=reader --serviceaccount=default:default
  await kubectl get pods --as=$account
  prints "*$account*" kubectl auth whoami --as=$account
}

drain() {
  local node
  node=$(kubectl get pods -o 'jsonpath={.items[0].spec.nodeName}')
  in_time drain "$node"
  prints '' kubectl get pods --field-selector=spec.nodeName="$node" -o name
  in_time rollout status deployment web
}

delete() {
  in_time delete --cascade=foreground -f "$files/web.yaml"
  prints '' kubectl get replicasets,pods -o name
}

# Kubernetes refuses this manifest. Keelson must recognize kubectl, because it lists the version for no other client.
a_removed_version_is_applied() {
  kubectl apply -f - <<<'{"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudget", "metadata": {"name": "old"},
    "spec": {"minAvailable": 1}}'
  prints 1 kubectl get poddisruptionbudgets.v1.policy old -o 'jsonpath={.spec.minAvailable}'
}
