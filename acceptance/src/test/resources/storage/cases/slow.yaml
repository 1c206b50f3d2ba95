# While a call hangs, another pod with the same driver starts on that node.
# $ grep 'NodeStageVolume slow' $ARRAY/calls
# ~ node3
# $ kubectl patch pod prompt -p '{"spec":{"schedulingGates":null}}' >&2 && kubectl exec prompt -- true && kubectl get pod slow -o jsonpath={.status.phase}
# > Pending
# $ rm -f $ARRAY/volumes/slow/NodeStageVolume.fault && kubectl exec slow -- echo runs
# > runs
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: slow, annotations: {example.com/fault: NodeStageVolume=HANG}}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: slow}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: slow}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: prompt}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: prompt}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  schedulingGates: [{name: example.com/later}]
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: prompt}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
