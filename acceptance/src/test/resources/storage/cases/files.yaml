# Two pods share a staged volume: one with fsGroup and a subPath, and one that only reads.
# $ kubectl exec writer -- sh -c 'echo hello >/part/file && stat -c %g /data /data/part/file'
# > 2000\n2000
# $ grep 'NodeStageVolume shared' $ARRAY/calls
# ~ mount { fs_type: "ext4" mount_flags: "noatime" } access_mode { mode: SINGLE_NODE_MULTI_WRITER }
# $ kubectl patch pod reader -p '{"spec":{"schedulingGates":null}}' >&2 && kubectl exec reader -- cat /data/part/file
# > hello
# $ kubectl exec reader -- touch /data/new
# ! Read-only file system
# $ grep 'NodePublishVolume shared' $ARRAY/calls | grep $(kubectl get pod reader -o jsonpath={.metadata.uid})
# ~ readonly: true
# $ kubectl delete pod writer --ignore-not-found >&2 && kubectl exec reader -- cat /data/part/file
# > hello
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: shared}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  nodeSelector: {kubernetes.io/hostname: node2}
  securityContext: {runAsUser: 1000, fsGroup: 2000}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: shared}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}, {name: v, mountPath: /part, subPath: part}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  nodeSelector: {kubernetes.io/hostname: node2}
  schedulingGates: [{name: example.com/later}]
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: shared, readOnly: true}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
