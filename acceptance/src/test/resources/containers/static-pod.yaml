# A pod by way of the API, and the same manifest as a static pod of node 3. Collectors of logs find the logs of both.
# $ ./dev node 3 sh -c "cd /etc; test -e kubernetes/manifests/own.yaml || install -D $PWD/acceptance/src/test/resources/containers/static-pod.yaml kubernetes/manifests/own.yaml"; kubectl get pod own-node3 --no-headers 2>&1 | tr -s ' '
# ~ own-node3 1/1 Running
# $ ./dev node 3 sh -c 'cat /var/log/containers/own-node3_default_c-*.log'
# ~ stdout F mine
# $ ./dev node 3 rm -f /etc/kubernetes/manifests/own.yaml; kubectl get pod own-node3
# ! pods "own-node3" not found
apiVersion: v1
kind: Pod
metadata: {name: own}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "busybox:1", command: [sh, -c, "echo mine; exec sleep 3600"]}]
