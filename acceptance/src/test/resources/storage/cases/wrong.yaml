# The driver's error is an event. A driver that only claims to have unmounted a volume costs no data.
# $ kubectl get events --field-selector involvedObject.name=wrong,reason=FailedMount
# ~ the array is on fire
# $ rm -f $ARRAY/volumes/wrong/NodePublishVolume.fault && kubectl exec wrong -- sh -c 'echo precious >/data/file && echo written'
# > written
# $ echo LIE >$ARRAY/volumes/wrong/NodeUnpublishVolume.fault && kubectl delete pod wrong --wait=false
# ~ deleted
# $ test $(grep -c 'NodeUnpublishVolume wrong' $ARRAY/calls) -ge 2 && echo repeated
# > repeated
# $ rm -f $ARRAY/volumes/wrong/NodeUnpublishVolume.fault && kubectl get pod wrong
# ! NotFound
# $ cat $ARRAY/volumes/wrong/files/file
# > precious
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: wrong, annotations: {example.com/fault: NodePublishVolume=ERROR}}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: wrong}
spec:
  nodeSelector: {kubernetes.io/hostname: node2}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: wrong}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
