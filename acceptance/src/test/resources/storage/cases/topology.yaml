# The first pod of a claim decides the zone of its volume, and the volume decides the zone of later pods.
# $ kubectl get csinode node2 -o jsonpath='{range .spec.drivers[?(@.name=="disk.example.com")]}{.nodeID} {.topologyKeys[*]}{end}'
# > id-of-node2 example.com/zone
# $ kubectl get events --field-selector involvedObject.name=zonal
# ~ WaitForFirstConsumer
# $ kubectl patch pod in-zone -p '{"spec":{"schedulingGates":null}}' >&2 && kubectl exec in-zone -- true && kubectl get pod in-zone -o jsonpath={.spec.nodeName}
# > node1
# $ kubectl patch pod out-of-zone -p '{"spec":{"schedulingGates":null}}' >&2 && kubectl get events --field-selector involvedObject.name=out-of-zone
# ~ 1 node(s) didn't match PersistentVolume's node affinity
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: zonal}
spec: {storageClassName: disk-in-zone-a, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: in-zone}
spec:
  schedulingGates: [{name: example.com/later}]
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: zonal}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: out-of-zone}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  schedulingGates: [{name: example.com/later}]
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: zonal}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
