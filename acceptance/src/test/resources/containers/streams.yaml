# Ways into a container while it runs, and a look from beside it.
# $ head -n 1 <(exec timeout 20 kubectl logs -f --tail=0 --timestamps talker); kill $!
# ~ Z tick
# $ echo hello | timeout 20 kubectl attach -i listener 2>/dev/null & grep -m 1 heard <(exec timeout 10 kubectl logs -f listener); kill $!
# > heard hello
# $ exec 3< <(kubectl port-forward pod/page :80 2>&1); read -r _ _ at _ <&3; curl -s -m 5 "http://$at"; kill $!
# ~ Welcome to nginx!
# $ kubectl debug talker --image=busybox:1 --target=c -c beside -- ps >/dev/null 2>&1; kubectl logs talker -c beside
# ~ echo tick
# $ kubectl top pod talker --no-headers | grep -c Mi
# > 1
# $ kubectl run once --rm -i --restart=Never --image=busybox:1 --pod-running-timeout=5m -- sh -c 'read word; echo "said $word"' <<<yes
# ~ said yes
# $ acceptance/src/test/resources/containers/every-kubectl.sh
# > every kubectl speaks to containers
apiVersion: v1
kind: Pod
metadata: {name: talker}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "busybox:1", command: [sh, -c, "while :; do echo tick; sleep 1; done"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: listener}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "busybox:1", stdin: true, command: [sh, -c, 'while read -r word; do echo "heard $word"; done']}]
---
apiVersion: v1
kind: Pod
metadata: {name: page}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "nginx:1"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rolled}
spec:
  selector: {matchLabels: {app: rolled}}
  template:
    metadata: {labels: {app: rolled}}
    spec: {nodeName: node3, containers: [{name: c, image: "registry.k8s.io/pause:3.10"}]}
