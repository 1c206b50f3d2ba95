# One export, through a PersistentVolume and inline. The server is on the node: a script in PodsIT, the kernel's in GuestsIT.
# $ kubectl logs nfs-reader
# > hello, read-only, group 0
# $ kubectl get --raw /api/v1/nodes/node1/proxy/metrics | grep '^kubelet_volume_stats_used_bytes.*"nfs"' | wc -l
# > 1
apiVersion: v1
kind: PersistentVolume
metadata: {name: nfs, labels: {test: nfs}}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteMany]
  mountOptions: [hard, nfsvers=4.1]
  nfs: {server: "::1", path: /srv/export}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: nfs, labels: {test: nfs}}
spec: {storageClassName: "", volumeName: nfs, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: nfs-writer, labels: {test: nfs}}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  terminationGracePeriodSeconds: 1
  securityContext: {fsGroup: 2000}
  volumes: [{name: v, persistentVolumeClaim: {claimName: nfs}}]
  containers:
  - name: c
    image: busybox:1.36
    command: [sh, -ec, 'trap exit TERM; echo hello >/v/new; mv /v/new /v/word; sleep 86400 & wait']
    volumeMounts: [{name: v, mountPath: /v, subPath: part}]
---
apiVersion: v1
kind: Pod
metadata: {name: nfs-reader, labels: {test: nfs}}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, nfs: {server: 127.0.0.1, path: /srv/export, readOnly: true}}]
  containers:
  - name: c
    image: busybox:1.36
    command:
    - sh
    - -c
    - |
      trap exit TERM
      until test -e /v/part/word; do sleep 0.2; done
      touch /v/other 2>/dev/null || echo "$(cat /v/part/word), read-only, group $(stat -c %g /v)"
      sleep 86400 & wait
    volumeMounts: [{name: v, mountPath: /v}]
