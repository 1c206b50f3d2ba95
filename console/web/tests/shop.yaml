# A small application, with one object of each kind that has its own summary. For screenshots.spec.ts.
apiVersion: v1
kind: ConfigMap
metadata: {name: shop}
data: {CURRENCY: EUR, LOG_LEVEL: info}
---
apiVersion: v1
kind: Secret
metadata: {name: shop}
stringData: {password: example}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: shop}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: shop}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      serviceAccountName: shop
      terminationGracePeriodSeconds: 0
      volumes: [{name: data, persistentVolumeClaim: {claimName: shop}}]
      containers:
      - name: web
        image: busybox:1.36
        command: [sh, -c, 'httpd; while printf "\033[1mGET\033[0m /$RANDOM \033[32m200\033[0m\n"; do sleep 1; done']
        ports: [{name: http, containerPort: 80}]
        env:
        - {name: REGION, value: north}
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: shop, key: password}}}
        envFrom: [{configMapRef: {name: shop}}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 2}
        resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 32Mi}}
        volumeMounts: [{name: data, mountPath: /data}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  rules:
  - host: shop.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shop}
spec:
  podSelector: {matchLabels: {app: shop}}
  ingress: [{from: [{podSelector: {matchLabels: {app: gateway}}}], ports: [{port: 80}]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: shop}
rules: [{apiGroups: [''], resources: [configmaps, pods], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: shop}
subjects: [{kind: ServiceAccount, name: shop}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: shop}
spec:
  schedule: 30 2 * * 1-5
  jobTemplate:
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: 'busybox:1.36'}]}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: shop}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}, minReplicas: 2, maxReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata: {name: pending}
spec: {nodeSelector: {disk: ssd}, containers: [{name: main, image: 'busybox:1.36'}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: shop}
spec: {hard: {services: 5, persistentvolumeclaims: 4}}
