# A StatefulSet's volume follows its pod to another node, but only when the first node has unstaged it.
# $ kubectl exec mover-0 -- cat /data/starts
# > node2
# $ kubectl get node node2 -o jsonpath='{.status.volumesAttached[*].name}{"\n"}{.status.volumesInUse[*]}' | grep -cF 'kubernetes.io/csi/disk.example.com^data-mover-0'
# > 2
# $ echo HANG >$ARRAY/volumes/data-mover-0/NodeUnstageVolume.fault && kubectl patch statefulset mover -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node3"}}}}}'
# ~ patched
# $ grep 'NodeUnstageVolume data-mover-0' $ARRAY/calls
# ~ node2
# $ kubectl get events --field-selector involvedObject.name=mover-0,reason=FailedAttachVolume
# ~ Multi-Attach error
# $ kubectl get volumeattachments | awk -v volume=$(kubectl get pvc data-mover-0 -o jsonpath={.spec.volumeName}) '$3 == volume {print $4, $5}'
# > node2 true
# $ rm -f $ARRAY/volumes/data-mover-0/NodeUnstageVolume.fault && kubectl exec mover-0 -- cat /data/starts
# > node2\nnode3
# $ kubectl get volumeattachments | awk -v volume=$(kubectl get pvc data-mover-0 -o jsonpath={.spec.volumeName}) '$3 == volume {print $4, $5}'
# > node3 true
# $ kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.volumesAttached} {.status.volumesInUse}{"\n"}{end}' | awk '/data-mover-0/ {print $1}'
# > node3
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mover}
spec:
  selector: {matchLabels: {app: mover}}
  template:
    metadata: {labels: {app: mover}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/hostname: node2}
      containers:
      - name: c
        image: busybox:1.36
        command: [sh, -c, 'echo $NODE >>/data/starts; exec sleep 3600']
        env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
        volumeMounts: [{name: data, mountPath: /data}, {name: data, mountPath: /part, subPath: part}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
