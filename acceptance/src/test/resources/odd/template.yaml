# The pod template of the workloads in samples.yaml.
spec:
  terminationGracePeriodSeconds: 1
  topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}}
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {}, namespaceSelector: {}}}
  containers: [{name: c, image: "busybox:1", command: [sleep, "3600"], resources: {requests: {cpu: 1m, memory: 1Mi}}}]
