apiVersion: v1
kind: ConfigMap
metadata: {name: prune-b, labels: {prune: "yes"}}
