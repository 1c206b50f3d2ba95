# A pod network that is installed as Flannel is: a DaemonSet on the host network copies a program and a CNI file to
# the node, reads the pod CIDRs from the API, and adds routes. The program delegates to the reference plugins.
apiVersion: v1
kind: Namespace
metadata: {name: stand-in}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: network, namespace: stand-in}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: stand-in}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:node-proxier"}
subjects: [{kind: ServiceAccount, name: network, namespace: stand-in}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: files, namespace: stand-in}
data:
  05-stand-in.conflist: |
    {"cniVersion": "0.4.0", "name": "stand-in",
     "plugins": [{"type": "stand-in"}, {"type": "portmap", "capabilities": {"portMappings": true}}]}
  stand-in: |
    #!/bin/sh
    cat >/dev/null
    exec "$CNI_PATH/bridge" </run/stand-in/bridge.json
  start.sh: |
    set -eu
    account=/run/secrets/kubernetes.io/serviceaccount
    mkdir -p /host/run/stand-in
    cp $account/ca.crt /host/run/stand-in
    chroot /host "$KUBECTL" --server="https://$KUBERNETES_SERVICE_HOST" --token="$(cat $account/token)" \
      --certificate-authority=/run/stand-in/ca.crt --cache-dir=/run/stand-in/cache get nodes --no-headers \
      -o 'custom-columns=:.metadata.name,:.spec.podCIDR,:.status.addresses[0].address' >/nodes
    while read -r name range address; do
      if [ "$name" = "$NODE" ]; then
        echo '{"cniVersion": "0.4.0", "name": "stand-in", "type": "bridge", "bridge": "stand-in0",
          "isDefaultGateway": true, "ipam": {"type": "host-local", "subnet": "'"$range"'"}}' >/host/run/stand-in/bridge.json
      else
        ip route | grep -q "^$range " || ip route add "$range" via "$address"
      fi
    done </nodes
    cp /files/stand-in /programs
    chmod +x /programs/stand-in
    cp /files/05-stand-in.conflist /configurations
    exec sleep 3600
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: network, namespace: stand-in}
spec:
  selector: {matchLabels: {app: network}}
  template:
    metadata: {labels: {app: network}}
    spec:
      hostNetwork: true
      serviceAccountName: network
      terminationGracePeriodSeconds: 0
      tolerations: [{operator: Exists, effect: NoSchedule}]
      containers:
      - name: network
        image: busybox:1.36
        command: [sh, /files/start.sh]
        env:
        - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: KUBECTL, value: KUBECTL_PATH}
        securityContext: {capabilities: {add: [NET_ADMIN]}}
        volumeMounts:
        - {name: files, mountPath: /files}
        - {name: host, mountPath: /host}
        - {name: programs, mountPath: /programs}
        - {name: configurations, mountPath: /configurations}
      volumes:
      - {name: files, configMap: {name: files}}
      - {name: host, hostPath: {path: /}}
      - {name: programs, hostPath: {path: /opt/cni/bin}}
      - {name: configurations, hostPath: {path: /etc/cni/net.d}}
