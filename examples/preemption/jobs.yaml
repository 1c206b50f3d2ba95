apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: example-low}
value: -100
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: example-high}
value: 100
---
apiVersion: batch/v1
kind: Job
metadata: {name: background}
spec:
  parallelism: 2
  completions: 2
  backoffLimit: 0
  podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}
  template:
    spec:
      priorityClassName: example-low
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: work
          image: busybox:1.36
          command: [sleep, "3600"]
          resources: {limits: {example.com/slot: 1}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: urgent}
spec:
  suspend: true
  template:
    spec:
      priorityClassName: example-high
      restartPolicy: Never
      containers:
        - name: work
          image: busybox:1.36
          command: [echo, urgent work done]
          resources: {limits: {example.com/slot: 1}}
