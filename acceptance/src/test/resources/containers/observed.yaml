# What a node knows of a container: its score with the out-of-memory killer, its metrics, the times of its log. And hostIPC.
# $ kubectl exec observed -- cat /proc/1/oom_score_adj
# > 1000
# $ test "$(kubectl exec observed -- readlink /proc/1/ns/ipc)" = "$(./dev node 3 readlink /proc/self/ns/ipc)" && echo shared
# > shared
# $ kubectl get --raw /api/v1/nodes/node3/proxy/metrics/cadvisor | grep 'container="c".*pod="observed"' | cut -d{ -f1 | grep -x 'container_cpu_usage_seconds_total\|container_memory_working_set_bytes' | sort | tr '\n' ' '
# > container_cpu_usage_seconds_total container_memory_working_set_bytes
# $ kubectl logs observed --since=1h
# > early
# $ logged=$(kubectl logs observed --since=1s) && echo "[$logged]"
# > []
# $ kubectl exec observed -- sh -c 'echo late > /proc/1/fd/1'; kubectl logs observed
# > early\nlate
# $ echo "[$(kubectl logs observed --since-time=$(kubectl logs observed --tail=1 --timestamps | cut -d. -f1)Z | uniq)]"
# > [late]
apiVersion: v1
kind: Pod
metadata: {name: observed}
spec:
  nodeName: node3
  hostIPC: true
  terminationGracePeriodSeconds: 1
  containers: [{name: c, image: "busybox:1", command: [sh, -c, "echo early; exec sleep 3600"]}]
