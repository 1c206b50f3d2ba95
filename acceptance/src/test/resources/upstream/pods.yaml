# For kubelet and kube-proxy, on the third node. The commands run in this order.
# $ kubectl get pods -o jsonpath='{..containerStatuses[0].ready}'
# > true true
# $ kubectl get node node3 -o jsonpath={.status.nodeInfo.kubeletVersion}
# ~ v1.34.
# $ kubectl get csr -o jsonpath='{.items[?(@.spec.username=="system:bootstrap:abcdef")].status.conditions[0].type}'
# > Approved
# $ kubectl logs client
# > hello from a ConfigMap
# $ kubectl --kubeconfig=/dev/null -s https://$KEELSON_NETWORK.0.11:6443 --certificate-authority=$KEELSON_RUN/pki/ca.crt --token="$(kubectl exec client -- cat /run/secrets/kubernetes.io/serviceaccount/token)" auth whoami
# ~ system:serviceaccount:default:default
# $ kubectl exec client -- timeout 5 wget -qO- "$(kubectl get service web -o jsonpath={.spec.clusterIP})"
# ~ nginx
# Agents answer for the node, over UDP and TCP.
# $ kubectl exec client -- timeout 5 wget -qO- web
# ~ nginx
# $ ./dev node 3 bash -c "exec 3<>/dev/tcp/$(kubectl -n kube-system get service kube-dns -o jsonpath={.spec.clusterIP})/53" && echo connected
# > connected
# $ kubectl patch pod client --subresource=resize -p '{"spec":{"containers":[{"name":"c","resources":{"limits":{"memory":"128Mi"}}}]}}'
# ~ pod/client patched
# $ kubectl exec client -- sh -c 'cd /sys/fs/cgroup; cat memory.max 2>/dev/null || cat memory/memory.limit_in_bytes'
# > 134217728
# $ kubectl get pod client -o jsonpath='{..containerStatuses[0].resources.limits.memory} {..restartCount} {.status.observedGeneration}'
# > 128Mi 0 2
# $ kubectl top pod client
# ~ client
# $ kubectl top node
# ~ node3
# $ kubectl delete pods --all --timeout=2m
# ~ deleted
apiVersion: v1
kind: ConfigMap
metadata: {name: greeting}
data: {text: hello from a ConfigMap}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  terminationGracePeriodSeconds: 1
  nodeSelector: {kubernetes.io/hostname: node3}
  containers:
  - name: c
    image: busybox:1.36
    command: [sh, -c, "cat /greeting/text; echo; exec sleep 3600"]
    resources: {requests: {memory: 32Mi}, limits: {memory: 64Mi}}
    volumeMounts: [{name: greeting, mountPath: /greeting}]
  volumes: [{name: greeting, configMap: {name: greeting}}]
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  nodeSelector: {kubernetes.io/hostname: node3}
  containers: [{name: c, image: nginx, readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
