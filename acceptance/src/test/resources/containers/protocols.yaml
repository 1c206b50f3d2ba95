# Probes by gRPC, by HTTPS and with a variable. A readiness gate holds the pod back until somebody opens it.
# $ kubectl get pod gated -o jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'
# > ReadinessGatesNotReady
# $ kubectl get pod gated -o json | sed 's|"conditions": \[|&{"type": "example.com/open", "status": "True"},|' | kubectl replace --raw /api/v1/namespaces/default/pods/gated/status -f - >/dev/null 2>&1 && echo opened
# > opened
# $ kubectl get pod gated -o jsonpath='Ready={.status.conditions[?(@.type=="Ready")].status}'
# > Ready=True
# $ kubectl get pod polyglot --no-headers | tr -s ' '
# ~ polyglot 1/1 Running
# A pod reaches itself through its service, by TCP and UDP; a datagram also arrives from outside, through another node.
# $ kubectl exec polyglot -- wget -T 5 -qO- http://polyglot
# > page of polyglot
# $ kubectl exec polyglot -- bash -c 'exec 3<>/dev/udp/polyglot/7; echo >&3; timeout 2 head -n 1 <&3'
# > datagram of polyglot
# $ exec 3<>/dev/udp/$KEELSON_NETWORK.0.12/$(kubectl get service polyglot -o jsonpath='{.spec.ports[1].nodePort}'); echo >&3; timeout 2 head -n 1 <&3
# > datagram of polyglot
apiVersion: v1
kind: ConfigMap
metadata: {name: polyglot}
data:
  nginx.conf: |
    load_module /stream.so;
    daemon off;
    user www-data;
    events {}
    stream { server { listen 7 udp; return "datagram of $hostname\n"; } }
    http {
      server { listen 80; return 200 "page of $hostname\n"; }
      server {
        listen 9000 http2;
        default_type application/grpc;
        add_trailer grpc-status 0;
        location = /grpc.health.v1.Health/Check { error_page 405 =200 /serving; return 405; }
        location = /serving { root /files; }
      }
    }
# One message of gRPC: a HealthCheckResponse that says SERVING.
binaryData: {serving: AAAAAAIIAQ==}
---
apiVersion: v1
kind: Pod
metadata: {name: polyglot, labels: {app: polyglot}}
spec:
  nodeName: node1
  terminationGracePeriodSeconds: 1
  volumes:
  - {name: files, configMap: {name: polyglot}}
  - {name: stream, hostPath: {path: /usr/lib/nginx/modules/ngx_stream_module.so, type: File}}
  containers:
  - name: c
    image: nginx:1
    command: [nginx, -c, /files/nginx.conf]
    readinessProbe: {grpc: {port: 9000}, periodSeconds: 2, timeoutSeconds: 10}
    volumeMounts: [{name: files, mountPath: /files}, {name: stream, mountPath: /stream.so, readOnly: true}]
---
apiVersion: v1
kind: Service
metadata: {name: polyglot}
spec:
  type: NodePort
  selector: {app: polyglot}
  ports: [{name: tcp, port: 80}, {name: udp, port: 7, protocol: UDP}]
---
# On the node's network, its HTTPS probe asks that node's API server.
apiVersion: v1
kind: Pod
metadata: {name: gated}
spec:
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  readinessGates: [{conditionType: example.com/open}]
  containers:
  - name: c
    image: busybox:1
    command: [sleep, "3600"]
    env: [{name: WORD, value: set}]
    startupProbe: {exec: {command: [test, $(WORD), =, set]}, periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 300}
    readinessProbe: {httpGet: {scheme: HTTPS, port: 6443, path: /livez}, periodSeconds: 2, timeoutSeconds: 10}
