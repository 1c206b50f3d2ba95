# A node that is emptied, and comes back. Last of all: pods that nobody makes anew are gone then.
# $ kubectl drain node2 --ignore-daemonsets --delete-emptydir-data --force --grace-period=1 2>&1; kubectl uncordon node2 >&2
# ~ node/node2 drained
# $ kubectl get deployment moves -o jsonpath='{.status.readyReplicas} ready'
# > 3 ready
apiVersion: apps/v1
kind: Deployment
metadata: {name: moves}
spec:
  replicas: 3
  selector: {matchLabels: {app: moves}}
  template:
    metadata: {labels: {app: moves}}
    spec: {containers: [{name: c, image: "busybox:1", command: [sleep, "3600"]}]}
