# Three members of the etcd image, with the flags and probes of etcd's guide for Kubernetes. In addition they run as an
# arbitrary user, with a read-only root and a memory limit. The test replaces IMAGE.
apiVersion: v1
kind: Namespace
metadata: {name: etcd-image}
---
apiVersion: v1
kind: Service
metadata: {name: etcd, namespace: etcd-image}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd, namespace: etcd-image}
spec:
  serviceName: etcd
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      securityContext: {runAsUser: 4711, runAsGroup: 4711, fsGroup: 4711}
      containers:
      - name: etcd
        image: IMAGE
        command: [/usr/local/bin/etcd]
        args:
        - --name=$(POD)
        - --data-dir=/data
        - --wal-dir=/data/wal
        - --listen-client-urls=http://0.0.0.0:2379
        - --listen-peer-urls=http://0.0.0.0:2380
        - --listen-metrics-urls=http://0.0.0.0:8080
        - --advertise-client-urls=http://$(POD).etcd:2379
        - --initial-advertise-peer-urls=http://$(POD).etcd:2380
        - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
        - --initial-cluster-state=new
        - --initial-cluster-token=etcd-image
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: ETCDCTL_ENDPOINTS, value: "$(POD).etcd:2379"}
        securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        resources: {requests: {memory: 64Mi}, limits: {memory: 256Mi}}
        readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
        livenessProbe: {httpGet: {path: /livez, port: 8080}, timeoutSeconds: 10, failureThreshold: 30}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
