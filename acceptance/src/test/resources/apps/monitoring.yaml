# Monitoring by an operator: resources that scale as deployments do, ports by number or name.
# $ kubectl scale monitor/all --replicas=3 >/dev/null && kubectl get monitor all -o jsonpath='{.spec.replicas}'
# > 3
# $ kubectl get monitor all --subresource=scale -o jsonpath='{.kind}'
# > Scale
# $ kubectl explain monitor.spec.endpoints
# ~ targetPort
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: monitors.monitoring.example.com}
spec:
  group: monitoring.example.com
  scope: Namespaced
  names: {plural: monitors, singular: monitor, kind: Monitor, listKind: MonitorList, shortNames: [mon]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              replicas: {type: integer, format: int32, default: 1}
              endpoints:
                type: array
                items: {type: object, properties: {targetPort: {x-kubernetes-int-or-string: true}, path: {type: string}}}
          status: {type: object, properties: {replicas: {type: integer}}}
---
apiVersion: monitoring.example.com/v1
kind: Monitor
metadata: {name: all}
spec: {endpoints: [{targetPort: metrics}, {targetPort: 8080, path: /metrics}]}
