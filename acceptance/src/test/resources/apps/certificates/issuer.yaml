apiVersion: certificates.example.com/v1
kind: Issuer
metadata: {name: own}
spec: {type: SelfSigned}
