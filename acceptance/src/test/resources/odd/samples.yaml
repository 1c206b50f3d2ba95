# Valid objects of every kind that agents and controllers consume. OddObjects creates each as it is, and then copies in
# which a few values are replaced. Nothing here is privileged or cluster-wide by default, so no copy can be.
- apiVersion: v1
  kind: ConfigMap
  data: {key: value, .a.b: ""}
  binaryData: {bytes: /+7d}
- apiVersion: v1
  kind: Secret
  type: Opaque
  stringData: {key: value, .dockerconfigjson: '{"auths": {"odd.invalid": {"auth": "YTpi"}}}'}
- apiVersion: v1
  kind: ServiceAccount
  automountServiceAccountToken: true
  imagePullSecrets: [{name: odd}]
  secrets: [{name: odd}]
- apiVersion: v1
  kind: LimitRange
  spec:
    limits:
    - {type: Container, defaultRequest: {cpu: 1m}, max: {cpu: "1"}, maxLimitRequestRatio: {cpu: "1000"}}
    - {type: PersistentVolumeClaim, max: {storage: 9E}}
- apiVersion: v1
  kind: ResourceQuota
  spec:
    hard: {requests.cpu: "1000", limits.memory: 1Ei, pods: "100"}
    scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [unused]}]}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  provisioner: kubernetes.io/no-provisioner
  volumeBindingMode: WaitForFirstConsumer
  allowVolumeExpansion: true
  mountOptions: [noatime]
  parameters: {key: value}
  allowedTopologies: [{matchLabelExpressions: [{key: kubernetes.io/os, values: [linux]}]}]
- apiVersion: v1
  kind: PersistentVolume
  spec:
    storageClassName: odd
    capacity: {storage: 1Mi}
    accessModes: [ReadWriteOnce]
    persistentVolumeReclaimPolicy: Retain
    local: {path: /nowhere/odd}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: odd, operator: Gt, values: ["1"]}]}]}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {annotations: {volume.kubernetes.io/selected-node: node2}}
  spec:
    storageClassName: local
    accessModes: [ReadWriteOnce]
    volumeMode: Filesystem
    resources: {requests: {storage: 1Mi}, limits: {storage: 1Gi}}
- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  value: -1
  preemptionPolicy: Never
- apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  handler: runc
  overhead: {podFixed: {cpu: 1m, memory: 1Mi}}
- apiVersion: v1
  kind: Node
  spec:
    unschedulable: true
    podCIDR: 198.51.100.0/24
    taints: [{key: odd, value: odd, effect: NoExecute}]
  status:
    addresses: [{type: InternalIP, address: 192.0.2.1}, {type: ExternalIP, address: 192.0.2.2}]
    capacity: {cpu: "1", memory: 1Gi, pods: "0"}
    daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
    images: [{names: ["busybox:1"], sizeBytes: 1}]
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  spec: {holderIdentity: odd, leaseDurationSeconds: 40, renewTime: "2020-01-01T00:00:00.000000Z"}
- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  spec:
    signerName: kubernetes.io/kube-apiserver-client-kubelet
    expirationSeconds: 600
    usages: [client auth, digital signature]
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIV01INENBUUF3SERFTU1Bb0dBMVVFQ2d3RGIyUmtNUXd3Q2dZRFZRUUREQU52WkdRd1dUQVRCZ2NxaGtqTwpQUUlCQmdncWhrak9QUU1CQndOQ0FBUnhIaHU3Uzhxa3ErazVVM0UxMEY2RzU0RUN5MEZZT3dERU44aWtRR1Z3ClUvOUkvYkVyRjhIRnZwNFA5aWlWS3V6bzJMekRCSnFnOVhEbC9oYzg5dUt5b0FBd0NnWUlLb1pJemowRUF3SUQKU0FBd1JRSWdmTUVzK2liZThpREs5cENlckRKY2xtWWhpWUxuTTB2dlFWRGdBUnhDN0ljQ0lRRGhteFRjMjdJNwpud2tQUkJqWnFhKzVvQTZZNGVZci9YRGhPVmFoaWNGVEl3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  aggregationRule: {clusterRoleSelectors: [{matchLabels: {app: odd}}]}
  rules: [{apiGroups: [""], resources: [pods], resourceNames: [odd], verbs: [get]}]
- apiVersion: v1
  kind: Pod
  metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "1", kubernetes.io/ingress-bandwidth: 1M}}
  spec:
    terminationGracePeriodSeconds: 1
    activeDeadlineSeconds: 3600
    hostname: odd
    subdomain: odd
    setHostnameAsFQDN: false
    hostAliases: [{ip: 192.0.2.1, hostnames: [odd.example]}]
    dnsConfig: {nameservers: [192.0.2.1], searches: [odd.example], options: [{name: ndots, value: "2"}]}
    imagePullSecrets: [{name: odd}]
    tolerations: [{key: odd, operator: Equal, value: odd, effect: NoExecute, tolerationSeconds: 1}]
    readinessGates: [{conditionType: odd.example/gate}]
    containers:
    - name: c
      image: busybox:1
      command: [sleep, "3600"]
      workingDir: /tmp
      terminationMessagePath: /dev/termination-log
      env:
      - {name: A, value: $(B)}
      - {name: C, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
      - {name: D, valueFrom: {configMapKeyRef: {name: odd, key: key, optional: true}}}
      envFrom: [{prefix: E, secretRef: {name: odd}}]
      ports: [{name: web, containerPort: 8080, hostPort: 18080, hostIP: 0.0.0.0, protocol: TCP}]
      resources: {requests: {cpu: 1m, memory: 1Mi}, limits: {cpu: 100m, memory: 32Mi, ephemeral-storage: 1Mi}}
      readinessProbe: {httpGet: {port: web, path: /, httpHeaders: [{name: A, value: b}]}, periodSeconds: 10}
      livenessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 600, timeoutSeconds: 1, failureThreshold: 3}
      lifecycle: {postStart: {exec: {command: ["true"]}}}
- apiVersion: v1
  kind: Pod
  spec:
    terminationGracePeriodSeconds: 1
    securityContext:
      runAsUser: 1000
      fsGroup: 2000
      supplementalGroups: [3000]
      sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "80"}]
    volumes:
    - {name: a, configMap: {name: odd, optional: true, defaultMode: 420, items: [{key: key, path: a/b, mode: 256}]}}
    - {name: b, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
    - {name: c, persistentVolumeClaim: {claimName: odd, readOnly: false}}
    - name: d
      projected:
        sources:
        - serviceAccountToken: {path: token, audience: odd, expirationSeconds: 600}
        - secret: {name: odd, items: [{key: key, path: c/d}]}
        - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
    containers:
    - name: c
      image: busybox:1
      command: [sh, -c, 'mkdir "$(printf "/b/\351")"; ln -s "$(printf "\351")" /b/link; sleep 3600']
      volumeMounts:
      - {name: a, mountPath: /a}
      - {name: b, mountPath: /b}
      - {name: c, mountPath: /c, subPath: e/f}
      - {name: d, mountPath: /a/d, readOnly: true}
    - {name: d, image: "busybox:1", command: [sleep, "3600"], volumeMounts: [{name: b, mountPath: /b, subPath: link}]}
- apiVersion: v1
  kind: Endpoints
  subsets:
  - addresses: [{ip: 192.0.2.1, hostname: odd, nodeName: node1, targetRef: {kind: Pod, name: odd}}]
    notReadyAddresses: [{ip: 192.0.2.2}]
    ports: [{name: web, port: 8080, protocol: TCP}]
- apiVersion: v1
  kind: Service
  spec:
    type: LoadBalancer
    selector: {app: odd}
    publishNotReadyAddresses: true
    externalIPs: [192.0.2.1]
    loadBalancerIP: 192.0.2.2
    loadBalancerSourceRanges: [192.0.2.0/24, 198.51.100.0/24]
    externalTrafficPolicy: Local
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}
    ports: [{name: web, port: 80, targetPort: web}, {name: dns, port: 53, targetPort: 8053, protocol: UDP}]
- apiVersion: v1
  kind: Service
  spec: {type: ExternalName, externalName: odd.example, ports: [{name: web, port: 80}]}
- apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata: {labels: {kubernetes.io/service-name: odd}}
  addressType: IPv4
  endpoints:
  - addresses: [192.0.2.1]
    hostname: odd
    nodeName: node1
    conditions: {ready: true, serving: true, terminating: false}
    hints: {forZones: [{name: odd}]}
  ports: [{name: web, port: 8080, protocol: TCP}]
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  spec:
    podSelector: {matchExpressions: [{key: app, operator: In, values: [odd]}]}
    ingress:
    - from: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.128/25]}}, {namespaceSelector: {}, podSelector: {}}]
      ports: [{port: 1, endPort: 8080, protocol: TCP}, {port: web}]
    egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0}}], ports: [{port: 53, protocol: UDP}]}]
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  spec: {minAvailable: 50%, selector: {matchLabels: {app: odd}}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: odd}
    minReplicas: 1
    maxReplicas: 2
    metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 1m}}}]
    behavior: {scaleUp: {stabilizationWindowSeconds: 1, policies: [{type: Percent, value: 100, periodSeconds: 15}]}}
# The kinds below get a pod template and a selector from OddObjects.
- apiVersion: v1
  kind: ReplicationController
  spec: {replicas: 1, minReadySeconds: 1}
- apiVersion: apps/v1
  kind: ReplicaSet
  spec: {replicas: 1, minReadySeconds: 1}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {annotations: {deployment.kubernetes.io/revision: "1"}}
  spec:
    replicas: 1
    minReadySeconds: 1
    revisionHistoryLimit: 1
    progressDeadlineSeconds: 600
    strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 1}}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {annotations: {deprecated.daemonset.template.generation: "1"}}
  spec: {minReadySeconds: 1, revisionHistoryLimit: 1, updateStrategy: {rollingUpdate: {maxUnavailable: 50%}}}
- apiVersion: apps/v1
  kind: StatefulSet
  spec:
    replicas: 1
    serviceName: odd
    podManagementPolicy: Parallel
    ordinals: {start: 1}
    updateStrategy: {rollingUpdate: {partition: 1}}
    volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
- apiVersion: batch/v1
  kind: Job
  spec:
    completionMode: Indexed
    completions: 2
    parallelism: 1
    backoffLimit: 1
    activeDeadlineSeconds: 600
    ttlSecondsAfterFinished: 600
    successPolicy: {rules: [{succeededIndexes: 0-1, succeededCount: 1}]}
    podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [1]}}]}
- apiVersion: batch/v1
  kind: CronJob
  spec: {schedule: "* * * * *", timeZone: Etc/UTC, startingDeadlineSeconds: 60, successfulJobsHistoryLimit: 1}
