# A message queue in a namespace with limits: what asks for nothing gets the usual, and too much is refused.
# $ kubectl rollout status deployment/queue --timeout=60s
# ~ successfully rolled out
# $ kubectl get pods -l app=queue -o jsonpath='{.items[0].spec.containers[0].resources.limits.cpu}'
# > 500m
# $ kubectl create --dry-run=server quota more --hard=pods=1 && kubectl describe quota queue
# ~ requests.cpu
apiVersion: v1
kind: LimitRange
metadata: {name: queue}
spec: {limits: [{type: Container, default: {cpu: 500m}, defaultRequest: {cpu: 100m}}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: queue}
spec: {hard: {requests.cpu: "2", pods: "10"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: queue}
spec:
  replicas: 2
  selector: {matchLabels: {app: queue}}
  template:
    metadata: {labels: {app: queue}}
    spec:
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: queue}}}
      containers: [{name: queue, image: rabbitmq}]
