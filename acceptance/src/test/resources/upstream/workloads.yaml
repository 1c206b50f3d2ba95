# For kube-controller-manager and kube-scheduler, on three hollow nodes. The commands run in this order.
# $ kubectl get deployment web -o jsonpath={.status.availableReplicas}
# > 3
# Every node has an old pod, so new pods fit only if their anti-affinity is limited to their own revision.
# $ kubectl set image deployment/web c=nginx:2 >/dev/null && kubectl rollout status deployment/web --watch=false
# ~ successfully rolled out
# $ kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath='{..conditions.ready}'
# > true true true
# $ kubectl get statefulset db -o jsonpath={.status.readyReplicas}
# > 2
# $ kubectl get pvc -o jsonpath='{.items[*].status.phase}'
# > Bound Bound
# $ kubectl get daemonset agent -o jsonpath={.status.numberReady}
# > 3
# $ kubectl get job once -o jsonpath='{.status.succeeded} {.status.conditions[?(@.type=="Complete")].status}'
# > 2 True
# $ kubectl get quota counts -o jsonpath='{.status.used.persistentvolumeclaims} {.status.used.services}'
# > 2 2
# $ kubectl create service clusterip third --tcp=80 --dry-run=server
# ! exceeded quota: counts
# $ kubectl get pods -l app=trainer -o jsonpath='{..nodeName} {..phase}'
# > hollow-2 Running
# $ kubectl get resourceclaims -o jsonpath='{..results[0].device} {..reservedFor[0].resource}'
# > large pods
# $ kubectl --token="$(kubectl get secret token -o jsonpath={.data.token} | base64 -d)" --kubeconfig=/dev/null -s "$(kubectl config view -o jsonpath={..server})" --insecure-skip-tls-verify auth whoami
# ~ system:serviceaccount:workloads:default
# $ kubectl get secrets -l kubernetes.io/legacy-token-last-used -o name
# > secret/token
# $ kubectl get servicecidr added -o jsonpath='{.metadata.finalizers[0]} {.status.conditions[0].status}'
# > networking.k8s.io/service-cidr-finalizer True
# $ kubectl create service clusterip far --tcp=80 --clusterip=10.200.0.7 -n default
# > service/far created
# $ kubectl delete servicecidr added --wait=false >/dev/null && kubectl get servicecidr added -o jsonpath={..reason}
# > Terminating
# $ kubectl delete service far -n default >/dev/null; kubectl get servicecidr added
# ! NotFound
# $ kubectl delete deployment trainer >/dev/null 2>&1; kubectl get resourceclaims
# ~ No resources found
# $ kubectl delete namespace workloads --wait=false >/dev/null; kubectl get namespace workloads
# ! NotFound
# $ kubectl get pv
# ~ No resources found
apiVersion: v1
kind: ResourceQuota
metadata: {name: counts}
spec: {hard: {services: "2", persistentvolumeclaims: "5", count/resourceclaims.resource.k8s.io: "5"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: c, image: "nginx:1"}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {app: web}}
            matchLabelKeys: [pod-template-hash]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, clusterIP: None}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: c, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: c, image: nginx}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  completions: 2
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ["true"]}]}
---
apiVersion: v1
kind: Secret
metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
type: kubernetes.io/service-account-token
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu}
spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: gpus}
spec:
  driver: gpu.example.com
  nodeName: hollow-2
  pool: {name: hollow-2, generation: 1, resourceSliceCount: 1}
  devices:
  - {name: small, capacity: {memory: {value: 8Gi}}}
  - {name: large, capacity: {memory: {value: 80Gi}}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: gpu}
spec:
  spec:
    devices:
      requests:
      - name: gpu
        exactly:
          deviceClassName: gpu
          selectors: [{cel: {expression: "device.capacity['gpu.example.com'].memory.isGreaterThan(quantity('10Gi'))"}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: trainer}
spec:
  selector: {matchLabels: {app: trainer}}
  template:
    metadata: {labels: {app: trainer}}
    spec:
      resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]
      containers: [{name: c, image: nginx, resources: {claims: [{name: gpu}]}}]
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: added}
spec: {cidrs: [10.200.0.0/24]}
