apiVersion: v1
kind: ConfigMap
metadata: {name: prune-a, labels: {prune: "yes"}}
