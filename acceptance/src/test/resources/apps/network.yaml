# A network plugin: pools of addresses that rules check, an agent on every node.
# $ kubectl rollout status daemonset/network-agent --timeout=60s
# ~ successfully rolled out
# $ kubectl create --dry-run=server -f network/wrong.yaml
# ! must be a network
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: pools.network.example.com}
spec:
  group: network.example.com
  scope: Cluster
  names: {plural: pools, singular: pool, kind: Pool, listKind: PoolList}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              cidr:
                type: string
                maxLength: 48
                x-kubernetes-validations: [{rule: "isCIDR(self) && cidr(self) == cidr(self).masked()", message: must be a network}]
---
apiVersion: network.example.com/v1
kind: Pool
metadata: {name: usual}
spec: {cidr: 192.168.0.0/16}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: network-agent}
spec:
  selector: {matchLabels: {app: network-agent}}
  template:
    metadata: {labels: {app: network-agent}}
    spec:
      hostNetwork: true
      tolerations: [{operator: Exists}]
      containers: [{name: agent, image: example.com/network, securityContext: {privileged: true}}]
