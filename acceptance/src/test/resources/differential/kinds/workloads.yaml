ReplicationController:
  apiVersion: v1
  resource: replicationcontrollers
  weight: 2
  subresources:
    status: {}
    scale: {body: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 3}}}
  objects:
  - spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}
    status: {replicas: 2, readyReplicas: 1}
ReplicaSet:
  apiVersion: apps/v1
  resource: replicasets
  weight: 2
  subresources:
    status: {}
    scale: {body: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 3}}}
  objects:
  - spec:
      selector: {matchExpressions: [{key: a, operator: In, values: [b]}]}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
    status: {replicas: 2, readyReplicas: 1}
Deployment:
  apiVersion: apps/v1
  resource: deployments
  weight: 4
  subresources:
    status: {}
    scale: {body: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 3}}}
  objects:
  - spec:
      selector: {matchLabels: {a: b}}
      strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
    status: {replicas: 2, readyReplicas: 1, collisionCount: 1}
DaemonSet:
  apiVersion: apps/v1
  resource: daemonsets
  weight: 3
  subresources: {status: {}}
  objects:
  - spec:
      selector: {matchLabels: {a: b}}
      updateStrategy: {rollingUpdate: {maxUnavailable: 1}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
    status: {currentNumberScheduled: 1, desiredNumberScheduled: 1, numberMisscheduled: 0, numberReady: 1}
StatefulSet:
  apiVersion: apps/v1
  resource: statefulsets
  weight: 4
  subresources:
    status: {}
    scale: {body: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 3}}}
  objects:
  - spec:
      serviceName: a
      selector: {matchLabels: {a: b}}
      updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
    status: {replicas: 2, readyReplicas: 1}
  - spec:
      selector: {matchLabels: {a: b}}
      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
      volumeClaimTemplates:
      - {metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
    status: {replicas: 1}
ControllerRevision:
  apiVersion: apps/v1
  resource: controllerrevisions
  objects: [{revision: 1, data: {a: b}}]
Job:
  apiVersion: batch/v1
  resource: jobs
  weight: 6
  subresources: {status: {}}
  objects:
  - spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
    status: {active: 1, ready: 1, startTime: "2020-01-01T00:00:00Z", uncountedTerminatedPods: {succeeded: [a]}}
  - spec:
      completionMode: Indexed
      completions: 2
      backoffLimitPerIndex: 1
      successPolicy: {rules: [{succeededIndexes: 0-1, succeededCount: 1}]}
      podFailurePolicy:
        rules:
        - {action: Ignore, onExitCodes: {operator: In, values: [1]}}
        - {action: FailIndex, onPodConditions: [{type: DisruptionTarget}]}
      template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}
    status:
      succeeded: 2
      completedIndexes: 0-1
      startTime: "2020-01-01T00:00:00Z"
      completionTime: "2020-01-02T00:00:00Z"
      conditions: [{type: SuccessCriteriaMet, status: "True"}, {type: Complete, status: "True"}]
  - spec:
      suspend: true
      manualSelector: true
      selector: {matchLabels: {a: b}}
      template: {metadata: {labels: {a: b}}, spec: {restartPolicy: OnFailure, containers: [{name: a, image: a}]}}
    status: {conditions: [{type: Suspended, status: "True"}]}
CronJob:
  apiVersion: batch/v1
  resource: cronjobs
  weight: 3
  subresources: {status: {}}
  objects:
  - spec: {schedule: "@daily", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}
    status: {lastScheduleTime: "2020-01-01T00:00:00Z"}
HorizontalPodAutoscaler:
  apiVersion: autoscaling/v2
  resource: horizontalpodautoscalers
  weight: 4
  subresources: {status: {}}
  objects:
  - spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}
      maxReplicas: 3
      metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
      behavior: {scaleUp: {policies: [{type: Percent, value: 100, periodSeconds: 15}]}}
    status: {currentReplicas: 1, desiredReplicas: 2}
  - spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}
      maxReplicas: 3
      metrics:
      - {type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: "1"}}}
      - {type: External, external: {metric: {name: a}, target: {type: Value, value: "1"}}}
      - {type: Object, object: {describedObject: {kind: Service, name: a}, metric: {name: a}, target: {type: Value, value: "1"}}}
    status: {desiredReplicas: 2}
HorizontalPodAutoscaler.v1:
  apiVersion: autoscaling/v1
  resource: horizontalpodautoscalers
  subresources: {status: {}}
  objects:
  - spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, maxReplicas: 3}
    status: {currentReplicas: 1, desiredReplicas: 2}
PodDisruptionBudget:
  apiVersion: policy/v1
  resource: poddisruptionbudgets
  weight: 2
  subresources: {status: {}}
  objects:
  - spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}
    status:
      {currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0, expectedPods: 1,
       conditions: [{type: A, status: "True", reason: A, message: a, lastTransitionTime: "2020-01-01T00:00:00Z"}]}
