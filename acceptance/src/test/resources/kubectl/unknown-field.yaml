apiVersion: v1
kind: ConfigMap
metadata: {name: odd, lables: {a: b}}
dta: {a: b}
data: {a: b}
