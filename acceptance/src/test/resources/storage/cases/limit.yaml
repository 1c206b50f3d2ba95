# The driver attaches one volume to a node, so the second pod waits for the first.
# $ kubectl get pods -l app=limited -o jsonpath='{.items[*].status.conditions[*].message}'
# ~ exceed max volume count
# $ kubectl delete pods -l app=limited --field-selector status.phase=Running -o name | wc -l
# > 1
# $ kubectl get pods -l app=limited -o jsonpath='{.items[*].status.phase}'
# > Running
apiVersion: v1
kind: Pod
metadata: {name: limited-a, labels: {app: limited}}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: limited, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: limited-b, labels: {app: limited}}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: limited, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}]
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: v, mountPath: /data}]}]
