# A valid object of each kind, without its apiVersion, kind and metadata. A version that needs another one has its own row.
Binding: {target: {kind: Node, name: none}}
ConfigMap: {data: {a: b}}
Endpoints: {subsets: [{addresses: [{ip: 10.1.2.3}], ports: [{port: 80}]}]}
Event: {involvedObject: {kind: Pod, name: p, namespace: default}, reason: R, message: m, type: Normal}
events.k8s.io/v1 Event: {regarding: {kind: Pod, name: p, namespace: default}, reason: R, note: m, type: Normal, eventTime: "2026-01-01T00:00:00.000000Z", action: A, reportingController: c, reportingInstance: i}
LimitRange: {spec: {limits: [{type: Container, max: {cpu: "1"}}]}}
Namespace: {}
Node: {spec: {podCIDR: 10.200.0.0/24}}
PersistentVolumeClaim: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
PersistentVolume: {spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt}}}
Pod: {spec: {terminationGracePeriodSeconds: 0, containers: [{name: c, image: i, resources: {requests: {cpu: 10m}}}]}}
PodTemplate: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}
ReplicationController: {spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
ResourceQuota: {spec: {hard: {services: "99"}}}
Secret: {stringData: {a: b}}
ServiceAccount: {}
Service: {spec: {ports: [{port: 80}]}}
ControllerRevision: {revision: 1, data: {a: b}}
DaemonSet: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
Deployment: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
ReplicaSet: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
StatefulSet: {spec: {serviceName: s, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
SelfSubjectReview: {}
TokenReview: {spec: {token: none}}
LocalSubjectAccessReview: {metadata: {}, spec: {user: u, resourceAttributes: {namespace: default, verb: get, resource: pods}}}
SelfSubjectAccessReview: {metadata: {}, spec: {resourceAttributes: {verb: get, resource: pods}}}
SelfSubjectRulesReview: {spec: {namespace: default}}
SubjectAccessReview: {metadata: {}, spec: {user: u, resourceAttributes: {verb: get, resource: pods}}}
HorizontalPodAutoscaler: {spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}, maxReplicas: 3}}
CronJob: {spec: {schedule: "@daily", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}}}
Job: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}
CertificateSigningRequest: {spec: {request: REQUEST, signerName: example.com/signer, usages: [client auth]}}
IngressClass: {spec: {controller: example.com/c}}
Ingress: {spec: {defaultBackend: {service: {name: s, port: {number: 80}}}}}
networking.k8s.io/v1beta1 Ingress: {spec: {backend: {serviceName: s, servicePort: 80}}}
extensions/v1beta1 Ingress: {spec: {backend: {serviceName: s, servicePort: http}}}
IPAddress: {metadata: {name: 192.0.2.1}, spec: {parentRef: {resource: gateways, name: g}}}
ServiceCIDR: {spec: {cidrs: [192.0.2.0/24]}}
NetworkPolicy: {spec: {podSelector: {}}}
PodDisruptionBudget: {spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}}
ClusterRoleBinding: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}}
ClusterRole: {rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
RoleBinding: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}}
Role: {rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
CSIDriver: {spec: {attachRequired: false}}
CSINode: {spec: {drivers: []}}
CSIStorageCapacity: {storageClassName: s}
StorageClass: {provisioner: example.com/p}
VolumeAttachment: {spec: {attacher: a, nodeName: n, source: {persistentVolumeName: v}}}
VolumeAttributesClass: {driverName: example.com, parameters: {iops: many}}
DeviceClass: {spec: {selectors: [{cel: {expression: 'device.driver == "example.com"'}}]}}
ResourceClaim: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}]}}}
ResourceClaimTemplate: {spec: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}]}}}}
ResourceSlice: {spec: {driver: example.com, nodeName: n1, pool: {name: p, resourceSliceCount: 1}, devices: [{name: d}]}}
PriorityClass: {value: 5}
Lease: {spec: {holderIdentity: me}}
RuntimeClass: {handler: h}
EndpointSlice: {addressType: IPv4, endpoints: [{addresses: [10.1.2.3]}], ports: [{port: 80}]}
CustomResourceDefinition: {metadata: {name: samples.example.com}, spec: {group: example.com, scope: Cluster, names: {plural: samples, kind: Sample}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
MutatingAdmissionPolicy: {spec: {matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: ["*"], resources: [none], operations: [CREATE]}]}, reinvocationPolicy: Never, mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]}}
MutatingAdmissionPolicyBinding: {spec: {policyName: none}}
MutatingWebhookConfiguration: {webhooks: [{name: none.example.com, clientConfig: {url: "https://127.0.0.1:1"}, sideEffects: None, admissionReviewVersions: [v1]}]}
ValidatingWebhookConfiguration: {webhooks: [{name: none.example.com, clientConfig: {url: "https://127.0.0.1:1"}, sideEffects: None, admissionReviewVersions: [v1]}]}
ValidatingAdmissionPolicy: {spec: {matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: ["*"], resources: [none], operations: [CREATE]}]}, validations: [{expression: "true"}]}}
ValidatingAdmissionPolicyBinding: {spec: {policyName: none, validationActions: [Deny]}}
APIService: {metadata: {name: v1.sample.example.org}, spec: {group: sample.example.org, version: v1, groupPriorityMinimum: 100, versionPriority: 10, service: {namespace: default, name: none}}}
FlowSchema: {spec: {priorityLevelConfiguration: {name: exempt}, rules: [{subjects: [{kind: User, user: {name: u}}], nonResourceRules: [{verbs: [get], nonResourceURLs: [/x]}]}]}}
PriorityLevelConfiguration: {spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Reject}}}}
