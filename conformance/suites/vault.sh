# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
title="Vault: storage and failover on three members, and a pod's login"
needs='store api conda'
tests_min=7

prepare() {
  prepare_kubectl
  cached vault conda_programs vault=2.0.1
}

versions() { echo "Vault $(version_of vault vault)"; }

run() {
  PATH=$cache/vault/root/bin:$PATH
  export VAULT_ADDR=http://127.0.0.1:8210 VAULT_MAX_RETRIES=0
  start_store
  start_vault 1
  vault operator init -key-shares=1 -key-threshold=1 -format=json >keys.json
  VAULT_TOKEN=$(jq -r .root_token keys.json)
  export VAULT_TOKEN
  unseal 1
  await is_active 1
  check secrets_are_written_listed_and_deleted a_second_server_stands_by secrets_outlive_each_member
  start_hollow_cluster
  configure_login
  check a_pod_logs_in another_account_cannot_log_in a_deleted_pod_cannot_log_in the_second_server_takes_over
}

# start_vault N: on port 82N0.
start_vault() {
  cat >"vault$1.hcl" <<END
storage "etcd" {
  address    = "http://127.0.0.1:23791,http://127.0.0.1:23792,http://127.0.0.1:23793"
  ha_enabled = "true"
}
listener "tcp" {
  address     = "127.0.0.1:82${1}0"
  tls_disable = true
}
api_addr      = "http://127.0.0.1:82${1}0"
disable_mlock = true
END
  spawn "vault$1" vault server -config="vault$1.hcl"
  await curl -sf "http://127.0.0.1:82${1}0/v1/sys/seal-status"
}

unseal() {
  vault operator unseal -address="http://127.0.0.1:82${1}0" "$(jq -r '.unseal_keys_b64[0]' keys.json)" >/dev/null
}

is_active() { curl -sf "http://127.0.0.1:82${1}0/v1/sys/health"; }

secrets_are_written_listed_and_deleted() {
  vault secrets enable kv
  vault write kv/kept value=first
  vault write kv/deleted value=second
  prints '*deleted*kept' vault list kv
  vault delete kv/deleted
  refuses 'No value found' vault read kv/deleted
  prints first vault read -field=value kv/kept
}

a_second_server_stands_by() {
  start_vault 2
  unseal 2
  await prints http://127.0.0.1:8210 bash -c 'curl -sf http://127.0.0.1:8220/v1/sys/leader | jq -r .leader_address'
  prints '*"standby":true*' curl -s http://127.0.0.1:8220/v1/sys/health
}

# One of them is the leader. A write may fail until another is elected.
secrets_outlive_each_member() {
  local n
  for n in 1 2 3; do
    crash "member$n"
    await vault write "kv/without$n" value="$n"
    start_member $n
    await curl -sf "http://127.0.0.1:2379$n/health"
  done
}

configure_login() {
  kubectl create serviceaccount reviewer
  kubectl create clusterrolebinding reviewer --clusterrole=system:auth-delegator --serviceaccount=default:reviewer
  kubectl create serviceaccount app
  kubectl config view --raw -o jsonpath='{..certificate-authority-data}' | base64 -d >ca.crt
  vault auth enable kubernetes
  vault policy write app - <<<'path "kv/kept" { capabilities = ["read"] }'
  vault write auth/kubernetes/config kubernetes_host="https://$api_address:6443" kubernetes_ca_cert=@ca.crt \
    token_reviewer_jwt="$(kubectl create token reviewer)" disable_local_ca_jwt=true
  vault write auth/kubernetes/role/app bound_service_account_{names=app,namespaces=default} token_policies=app
} >configure.log

# token_of_new_pod POD ACCOUNT: the token that a node requests for the pod's volume.
token_of_new_pod() {
  kubectl run "$1" --image=nginx --overrides="{\"spec\": {\"serviceAccountName\": \"$2\"}}" >&2 &&
    kubectl create token "$2" --bound-object-kind=Pod --bound-object-name="$1"
}

log_in() { vault write -field=token auth/kubernetes/login role=app jwt="$1"; }

a_pod_logs_in() {
  local token
  token=$(log_in "$(token_of_new_pod web app)")
  prints first env VAULT_TOKEN="$token" vault read -field=value kv/kept
}

another_account_cannot_log_in() {
  refuses 'service account name not authorized' log_in "$(token_of_new_pod other default)"
}

# An API server may remember a valid token for some seconds.
a_deleted_pod_cannot_log_in() {
  local token
  token=$(token_of_new_pod deleted app)
  log_in "$token"
  kubectl delete pod deleted --force
  await refuses 'permission denied' log_in "$token"
}

# It has nothing in its cache, so it reads the secrets from the store.
the_second_server_takes_over() {
  local n
  crash vault1
  await is_active 2
  for n in 1 2 3; do prints $n vault read -address=http://127.0.0.1:8220 -field=value "kv/without$n"; done
}
