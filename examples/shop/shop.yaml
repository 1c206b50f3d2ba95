# The sock shop; see README.md.
apiVersion: v1
kind: Namespace
metadata: {name: sock-shop}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: front-end
  namespace: sock-shop
  labels: {name: front-end}
spec:
  selector: {matchLabels: {name: front-end}}
  template:
    metadata: {labels: {name: front-end}}
    spec:
      containers:
      - name: front-end
        image: weaveworksdemos/front-end:0.3.12
        env: [{name: SESSION_REDIS, value: "true"}]
        ports: [{containerPort: 8079}]
        readinessProbe: {httpGet: {path: /, port: 8079}, periodSeconds: 3}
        securityContext:
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
---
apiVersion: v1
kind: Service
metadata:
  name: front-end
  namespace: sock-shop
  labels: {name: front-end}
spec:
  type: NodePort
  selector: {name: front-end}
  ports: [{port: 80, targetPort: 8079, nodePort: 30001}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: session-db
  namespace: sock-shop
  labels: {name: session-db}
spec:
  selector: {matchLabels: {name: session-db}}
  template:
    metadata: {labels: {name: session-db}}
    spec:
      containers:
      - name: session-db
        image: redis:alpine
        ports: [{containerPort: 6379}]
        securityContext: {readOnlyRootFilesystem: true}
        # Redis refuses writes after a snapshot has failed.
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata:
  name: session-db
  namespace: sock-shop
  labels: {name: session-db}
spec:
  selector: {name: session-db}
  ports: [{port: 6379}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalogue
  namespace: sock-shop
  labels: {name: catalogue}
spec:
  selector: {matchLabels: {name: catalogue}}
  template:
    metadata: {labels: {name: catalogue}}
    spec:
      containers:
      - name: catalogue
        image: weaveworksdemos/catalogue:0.3.5
        command: [/app, -port=80]
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 3}
        securityContext:
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
---
apiVersion: v1
kind: Service
metadata:
  name: catalogue
  namespace: sock-shop
  labels: {name: catalogue}
spec:
  selector: {name: catalogue}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalogue-db
  namespace: sock-shop
  labels: {name: catalogue-db}
spec:
  selector: {matchLabels: {name: catalogue-db}}
  template:
    metadata: {labels: {name: catalogue-db}}
    spec:
      containers:
      - name: catalogue-db
        image: weaveworksdemos/catalogue-db:0.3.0
        # Only the original image reads these.
        env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "yes"}, {name: MYSQL_DATABASE, value: socksdb}]
        ports: [{containerPort: 3306}]
---
apiVersion: v1
kind: Service
metadata:
  name: catalogue-db
  namespace: sock-shop
  labels: {name: catalogue-db}
spec:
  selector: {name: catalogue-db}
  ports: [{port: 3306}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: carts
  namespace: sock-shop
  labels: {name: carts}
spec:
  selector: {matchLabels: {name: carts}}
  template:
    metadata: {labels: {name: carts}}
    spec:
      containers:
      - name: carts
        image: weaveworksdemos/carts:0.4.8
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 3}
        securityContext:
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata:
  name: carts
  namespace: sock-shop
  labels: {name: carts}
spec:
  selector: {name: carts}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: carts-db
  namespace: sock-shop
  labels: {name: carts-db}
spec:
  selector: {matchLabels: {name: carts-db}}
  template:
    metadata: {labels: {name: carts-db}}
    spec:
      containers:
      - name: carts-db
        image: mongo:4.4 # current servers refuse the driver of the original services
        ports: [{containerPort: 27017}]
---
apiVersion: v1
kind: Service
metadata:
  name: carts-db
  namespace: sock-shop
  labels: {name: carts-db}
spec:
  selector: {name: carts-db}
  ports: [{port: 27017}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
  namespace: sock-shop
  labels: {name: orders}
spec:
  selector: {matchLabels: {name: orders}}
  template:
    metadata: {labels: {name: orders}}
    spec:
      containers:
      - name: orders
        image: weaveworksdemos/orders:0.4.7
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 3}
        securityContext:
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata:
  name: orders
  namespace: sock-shop
  labels: {name: orders}
spec:
  selector: {name: orders}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-db
  namespace: sock-shop
  labels: {name: orders-db}
spec:
  selector: {matchLabels: {name: orders-db}}
  template:
    metadata: {labels: {name: orders-db}}
    spec:
      containers:
      - name: orders-db
        image: mongo:4.4 # current servers refuse the driver of the original services
        ports: [{containerPort: 27017}]
---
apiVersion: v1
kind: Service
metadata:
  name: orders-db
  namespace: sock-shop
  labels: {name: orders-db}
spec:
  selector: {name: orders-db}
  ports: [{port: 27017}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: user
  namespace: sock-shop
  labels: {name: user}
spec:
  selector: {matchLabels: {name: user}}
  template:
    metadata: {labels: {name: user}}
    spec:
      containers:
      - name: user
        image: weaveworksdemos/user:0.4.7
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 3}
        securityContext:
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
---
apiVersion: v1
kind: Service
metadata:
  name: user
  namespace: sock-shop
  labels: {name: user}
spec:
  selector: {name: user}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: user-db
  namespace: sock-shop
  labels: {name: user-db}
spec:
  selector: {matchLabels: {name: user-db}}
  template:
    metadata: {labels: {name: user-db}}
    spec:
      containers:
      - name: user-db
        image: weaveworksdemos/user-db:0.3.0
        ports: [{containerPort: 27017}]
---
apiVersion: v1
kind: Service
metadata:
  name: user-db
  namespace: sock-shop
  labels: {name: user-db}
spec:
  selector: {name: user-db}
  ports: [{port: 27017}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: payment
  namespace: sock-shop
  labels: {name: payment}
spec:
  selector: {matchLabels: {name: payment}}
  template:
    metadata: {labels: {name: payment}}
    spec:
      containers:
      - name: payment
        image: weaveworksdemos/payment:0.4.3
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 3}
        securityContext:
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
---
apiVersion: v1
kind: Service
metadata:
  name: payment
  namespace: sock-shop
  labels: {name: payment}
spec:
  selector: {name: payment}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shipping
  namespace: sock-shop
  labels: {name: shipping}
spec:
  selector: {matchLabels: {name: shipping}}
  template:
    metadata: {labels: {name: shipping}}
    spec:
      containers:
      - name: shipping
        image: weaveworksdemos/shipping:0.4.8
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 3}
        securityContext:
          runAsUser: 10001
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata:
  name: shipping
  namespace: sock-shop
  labels: {name: shipping}
spec:
  selector: {name: shipping}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbitmq
  namespace: sock-shop
  labels: {name: rabbitmq}
spec:
  selector: {matchLabels: {name: rabbitmq}}
  template:
    metadata: {labels: {name: rabbitmq}}
    spec:
      containers:
      - name: rabbitmq
        image: rabbitmq:3.6.8-management
        ports: [{containerPort: 5672}]
      - name: exporter
        image: kbudde/rabbitmq-exporter
        ports: [{containerPort: 9090}]
---
apiVersion: v1
kind: Service
metadata:
  name: rabbitmq
  namespace: sock-shop
  labels: {name: rabbitmq}
spec:
  selector: {name: rabbitmq}
  ports: [{name: queue, port: 5672}, {name: metrics, port: 9090}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: queue-master
  namespace: sock-shop
  labels: {name: queue-master}
spec:
  selector: {matchLabels: {name: queue-master}}
  template:
    metadata: {labels: {name: queue-master}}
    spec:
      containers:
      - name: queue-master
        image: weaveworksdemos/queue-master:0.3.1
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 3}
---
apiVersion: v1
kind: Service
metadata:
  name: queue-master
  namespace: sock-shop
  labels: {name: queue-master}
spec:
  selector: {name: queue-master}
  ports: [{port: 80}]
