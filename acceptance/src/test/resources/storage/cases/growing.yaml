# A volume in use has the driver's statistics, and is expanded. A change of the pod saves the wait for the agent's
# next round.
# $ kubectl get --raw /api/v1/nodes/node3/proxy/metrics | awk '/^kubelet_volume_stats_.*persistentvolumeclaim="growing"/ {sub(/.*stats_/, "", $1); sub(/[{].*/, "", $1); print $1, $2 + 0}' | LC_ALL=C sort
# > available_bytes 1047342\ncapacity_bytes 1048576\ninodes 100\ninodes_free 93\ninodes_used 7\nused_bytes 1234
# $ kubectl get --raw /api/v1/nodes/node3/proxy/stats/summary | tr -d ' \n' | grep -oP '\{[^{}]*"pvcRef":\{"name":"growing"[^}]*\}[^}]*'
# ~ "usedBytes":1234
# $ kubectl patch pvc growing -p '{"spec":{"resources":{"requests":{"storage":"2Mi"}}}}' >&2 && kubectl annotate --overwrite pod growing look=$RANDOM >&2 && kubectl get pvc growing -o jsonpath='{.status.capacity.storage}{.status.conditions[*].type}{.status.allocatedResourceStatuses.storage}'
# > 2Mi
# $ cat $ARRAY/volumes/growing/size
# > 2097152
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: growing}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: growing}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: growing}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
