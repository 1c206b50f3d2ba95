apiVersion: network.example.com/v1
kind: Pool
metadata: {name: wrong}
spec: {cidr: 192.168.0.1/16}
