# The driver crashes after a mount, before it responds. Later, a pod is deleted by force while the driver is replaced.
# $ kubectl exec crashing -- sh -c 'echo kept >/data/file' && kubectl -n kube-system get pods -l app=csi-driver --field-selector spec.nodeName=node1 -o jsonpath='{.items[*].status.containerStatuses[*].restartCount}'
# > 1
# $ kubectl -n kube-system delete pods -l app=csi-driver --field-selector spec.nodeName=node1 >&2 && kubectl exec crashing -- cat /data/file && kubectl delete pod crashing --force >&2
# > kept
# $ echo $(ls $ARRAY/volumes/crashing)
# > files size
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: crashing, annotations: {example.com/fault: NodePublishVolume=CRASH}}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: crashing}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, persistentVolumeClaim: {claimName: crashing}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
