# Valid objects for the differential test of the Kubernetes API; Subject.java explains the keys. An episode takes one of
# a kind's objects. $NAME is the episode's name, and the status is written through the subresource.
Pod:
  apiVersion: v1
  resource: pods
  weight: 30
  subresources:
    status: {}
    resize:
      focus: /spec/(initC|c)ontainers/\d+/res.*
      body: {spec: {containers: [{name: a, image: a, resources: {requests: {cpu: 200m, memory: 1Mi}, limits: {cpu: "1"}}}]}}
    ephemeralcontainers:
      focus: /spec/ephemeralContainers.*
      body: {spec: {ephemeralContainers: [{name: debug, image: a, targetContainerName: a}]}}
    binding: {body: {apiVersion: v1, kind: Binding, target: {kind: Node, name: a}}}
    eviction: {body: {apiVersion: policy/v1, kind: Eviction, deleteOptions: {gracePeriodSeconds: 5}}}
  objects:
  - spec:
      automountServiceAccountToken: false
      containers: [{name: a, image: a, resources: {requests: {cpu: 100m, memory: 1Mi}, limits: {cpu: "1"}}}]
    status:
      phase: Running
      podIPs: [{ip: 192.0.2.1}]
      hostIP: 192.0.2.2
      hostIPs: [{ip: 192.0.2.2}]
      conditions: [{type: Ready, status: "True"}]
      containerStatuses: [{name: a, image: a, imageID: a, ready: true, restartCount: 0, state: {running: {}}}]
  - spec:
      nodeName: a
      restartPolicy: Never
      initContainers: [{name: b, image: a, restartPolicy: Always}]
      containers:
      - name: a
        image: a
        env: [{name: A, value: a}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
        envFrom: [{configMapRef: {name: a}}]
        ports: [{name: a, containerPort: 80, hostPort: 80}]
        readinessProbe: {httpGet: {port: a, httpHeaders: [{name: A, value: a}]}}
        livenessProbe: {tcpSocket: {port: 80}}
        lifecycle: {preStop: {sleep: {seconds: 1}}}
    status:
      phase: Failed
      containerStatuses: [{name: a, image: a, imageID: a, ready: false, restartCount: 0, state: {terminated: {exitCode: 1}}}]
  - spec:
      automountServiceAccountToken: false
      volumes:
      - {name: a, configMap: {name: a, items: [{key: a, path: a}]}}
      - {name: b, persistentVolumeClaim: {claimName: a}}
      - name: c
        projected:
          sources:
          - serviceAccountToken: {path: a}
          - downwardAPI: {items: [{path: b, resourceFieldRef: {containerName: a, resource: limits.cpu}}]}
      containers:
      - {name: a, image: a, volumeMounts: [{name: a, mountPath: /a}], volumeDevices: [{name: b, devicePath: /dev/b}]}
  - spec:
      automountServiceAccountToken: false
      schedulingGates: [{name: a}]
      nodeSelector: {a: b}
      tolerations: [{key: a, operator: Equal, value: a, effect: NoExecute, tolerationSeconds: 1}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In, values: [a]}]}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 1, podAffinityTerm: {topologyKey: a, labelSelector: {matchLabels: {a: b}}}}
      containers: [{name: a, image: a}]
  - spec:
      automountServiceAccountToken: false
      os: {name: linux}
      activeDeadlineSeconds: 30
      dnsConfig: {nameservers: [192.0.2.1], searches: [a], options: [{name: a}]}
      hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]
      securityContext: {runAsUser: 1, sysctls: [{name: kernel.shm_rmid_forced, value: "1"}], seccompProfile: {type: RuntimeDefault}}
      containers:
      - {name: a, image: a, securityContext: {allowPrivilegeEscalation: false, appArmorProfile: {type: RuntimeDefault}}}
  - spec:
      automountServiceAccountToken: false
      resources: {limits: {cpu: "2", memory: 1Gi}}
      resourceClaims: [{name: a, resourceClaimName: a}]
      volumes: [{name: a, emptyDir: {}}]
      containers:
      - name: a
        image: a
        resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]
        resources: {limits: {cpu: "1", memory: 1Mi}, claims: [{name: a}]}
PodTemplate:
  apiVersion: v1
  resource: podtemplates
  objects:
  - template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
