# The fsGroup of later pods changes nothing in a claim that is in use. They are gated until the first has written.
# $ kubectl exec database -- sh -c 'umask 077; mkdir -p /data/private && echo x >/data/private/key && stat -c %g:%a /data/private/key'
# > 1000:600
# $ kubectl patch pod backup writer -p '{"spec":{"schedulingGates":null}}' >&2 && kubectl exec backup -- true && kubectl exec writer -- echo started
# > started
# $ kubectl exec database -- stat -c %g:%a /data /data/private /data/private/key
# > 1000:2777\n1000:2700\n1000:600
# $ kubectl get --raw /api/v1/nodes/$(kubectl get pod database -o jsonpath={.spec.nodeName})/proxy/metrics | grep -F "namespace=\"$(kubectl get pvc data -o jsonpath={.metadata.namespace})\"" | grep -c '^kubelet_volume_stats_capacity_bytes{.*persistentvolumeclaim="data"} [1-9]'
# > 1
# $ kubectl describe pod writer
# ~ The requested fsGroup is 3000, but the volume
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: database}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 1000, fsGroup: 1000}
  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: backup}
spec:
  schedulingGates: [{name: example.com/later}]
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 2000, fsGroup: 2000}
  volumes: [{name: v, persistentVolumeClaim: {claimName: data, readOnly: true}}]
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  schedulingGates: [{name: example.com/later}]
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 3000, fsGroup: 3000}
  volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
