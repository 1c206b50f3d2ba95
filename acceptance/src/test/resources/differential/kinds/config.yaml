ConfigMap:
  apiVersion: v1
  resource: configmaps
  weight: 2
  objects:
  - metadata:
      labels: {a: b}
      annotations: {a: b}
      finalizers: [example.com/a]
      ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a, controller: true}]
    data: {a: b}
  - {immutable: true, data: {a: b}, binaryData: {b: YQ==}}
Secret:
  apiVersion: v1
  resource: secrets
  weight: 2
  objects:
  - {stringData: {a: b}, data: {b: YQ==}}
  - {type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: e30=}}
  - {type: kubernetes.io/basic-auth, immutable: true, stringData: {username: a}}
ServiceAccount:
  apiVersion: v1
  resource: serviceaccounts
  subresources:
    token: {body: {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, spec: {audiences: [a], expirationSeconds: 600}}}
  objects: [{secrets: [{name: a}], imagePullSecrets: [{name: a}]}]
Namespace:
  apiVersion: v1
  resource: namespaces
  weight: 2
  subresources: {status: {}}
  objects: [{spec: {finalizers: [example.com/a]}, status: {phase: Active}}]
Node:
  apiVersion: v1
  resource: nodes
  weight: 3
  subresources: {status: {}}
  objects:
  - spec: {podCIDR: 192.0.2.0/24, podCIDRs: [192.0.2.0/24], taints: [{key: a, value: a, effect: NoSchedule}]}
    status:
      capacity: {cpu: "1", pods: "10"}
      addresses: [{type: InternalIP, address: 127.0.0.1}]
      conditions: [{type: Ready, status: "True"}]
LimitRange:
  apiVersion: v1
  resource: limitranges
  weight: 2
  objects:
  - spec:
      limits:
      - {type: Container, min: {cpu: 100m}, max: {cpu: "2"}, default: {cpu: "1"}, maxLimitRequestRatio: {cpu: "2"}}
  - spec: {limits: [{type: Pod, max: {memory: 1Gi}}, {type: PersistentVolumeClaim, min: {storage: 1Mi}}]}
ResourceQuota:
  apiVersion: v1
  resource: resourcequotas
  weight: 2
  subresources: {status: {}}
  objects:
  - spec:
      hard: {pods: "10", requests.cpu: "1"}
      scopes: [NotTerminating]
      scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [a]}]}
    status: {hard: {pods: "10"}, used: {pods: "1"}}
Event:
  apiVersion: v1
  resource: events
  weight: 2
  objects: [{involvedObject: {kind: Pod, name: a, namespace: event}, reason: A, message: a, type: Normal}]
Event.events:
  apiVersion: events.k8s.io/v1
  resource: events
  weight: 2
  objects:
  - regarding: {kind: Pod, name: a, namespace: event-events}
    eventTime: "2020-01-01T00:00:00.000000Z"
    reason: A
    action: A
    note: a
    type: Normal
    reportingController: example.com/a
    reportingInstance: a
Lease:
  apiVersion: coordination.k8s.io/v1
  resource: leases
  objects: [{spec: {holderIdentity: a, leaseDurationSeconds: 10}}]
PriorityClass:
  apiVersion: scheduling.k8s.io/v1
  resource: priorityclasses
  configuresServer: true
  objects: [{value: 5}]
RuntimeClass:
  apiVersion: node.k8s.io/v1
  resource: runtimeclasses
  objects:
  - {handler: a, overhead: {podFixed: {cpu: 100m}}, scheduling: {nodeSelector: {a: b}, tolerations: [{key: a, operator: Exists}]}}
