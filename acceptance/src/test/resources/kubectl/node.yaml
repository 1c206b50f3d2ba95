apiVersion: v1
kind: Node
metadata: {name: NODE, labels: {kubernetes.io/hostname: NODE}}
spec: {podCIDR: 10.200.0.0/24}
status:
  addresses:
  - {type: InternalIP, address: 127.0.0.1}
  - {type: Hostname, address: NODE}
  allocatable: {cpu: "4", memory: 8Gi, pods: "110"}
  capacity: {cpu: "4", memory: 8Gi, pods: "110"}
  conditions:
  - {type: Ready, status: "True", reason: KubeletReady, message: ready}
  daemonEndpoints: {kubeletEndpoint: {Port: 1}}
  nodeInfo:
    architecture: amd64
    bootID: b
    containerRuntimeVersion: none://1
    kernelVersion: "6.1"
    kubeProxyVersion: v1.32.0
    kubeletVersion: v1.32.0
    machineID: m
    operatingSystem: linux
    osImage: Debian
    systemUUID: s
