# For the stand-in network, with the built-in proxy, policies, DNS and load balancer. The commands run in this order.
# $ kubectl -n guests wait --for=condition=Ready --timeout=5s pods --all >/dev/null && echo ready
# > ready
# $ ./dev node 1 ip -o link show master stand-in0 | wc -l
# > 2
# $ ./dev node 1 sh -c 'ls /etc/cni/net.d; ip route show proto 75; ip -o link | grep -E "cni0|keelson-(vx|test)" || true'
# > 05-stand-in.conflist
# The server answers with the address of its client, so DNS, the proxy and the policy have all worked.
# $ [[ $(kubectl -n guests exec far -- timeout 5 wget -qO- web/cgi-bin/client) = *:$(kubectl -n guests get pod far -o jsonpath={.status.podIP})] ]] && echo same
# > same
# $ kubectl -n guests exec near -- timeout 1 wget -qO- web
# ! exit code
# $ curl -sSf -m 5 $KEELSON_NETWORK.0.11:8080/cgi-bin/client
# ~ .0.2]
# $ curl -sSf -m 5 $(kubectl -n guests get service web -o jsonpath='{..ingress[0].ip}')/cgi-bin/client
# ~ .0.2]
apiVersion: v1
kind: Namespace
metadata: {name: guests}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: guest, namespace: guests}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: guests, labels: {app: web}}
spec:
  nodeName: node1
  serviceAccountName: guest
  terminationGracePeriodSeconds: 0
  containers:
  - name: c
    image: busybox:1.36
    ports: [{containerPort: 80, hostPort: 8080}]
    command:
    - sh
    - -c
    - |
      mkdir -p /www/cgi-bin
      echo web >/www/index.html
      printf '#!/bin/sh\necho\necho $REMOTE_ADDR\n' >/www/cgi-bin/client
      chmod +x /www/cgi-bin/client
      exec httpd -f -h /www
---
apiVersion: v1
kind: Pod
metadata: {name: near, namespace: guests}
spec:
  nodeName: node1
  serviceAccountName: guest
  terminationGracePeriodSeconds: 0
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: far, namespace: guests, labels: {app: far}}
spec:
  nodeName: node2
  serviceAccountName: guest
  terminationGracePeriodSeconds: 0
  containers: [{name: c, image: "busybox:1.36", command: [sleep, "3600"]}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: guests}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: guests}
spec:
  podSelector: {matchLabels: {app: web}}
  ingress: [{from: [{podSelector: {matchLabels: {app: far}}}, {ipBlock: {cidr: MACHINE/32}}]}]
