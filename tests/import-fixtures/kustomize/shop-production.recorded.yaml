apiVersion: v1
data:
  LEVEL: info
  REGION: us
  level: hunter2
kind: ConfigMap
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
  name: prod-settings-dcdfftc98k
  namespace: shop
---
apiVersion: v1
data:
  OTHER: aHVudGVyMg==
  signing: aHVudGVyMgo=
kind: Secret
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
  name: prod-keys-k4fg6ddf84
  namespace: shop
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
  name: prod-api
  namespace: shop
spec:
  ports:
    - port: 80
  selector:
    app: api
    env: prod
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
  name: prod-cache
  namespace: shop
spec:
  ports:
    - port: 80
  selector:
    app: cache
    env: prod
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
  name: prod-db
  namespace: shop
spec:
  ports:
    - port: 80
  selector:
    app: db
    env: prod
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
    tier: app
  name: prod-api
  namespace: shop
spec:
  replicas: 8
  selector:
    matchLabels:
      app: api
      env: prod
  template:
    metadata:
      annotations:
        owner: shop
      labels:
        app: api
        env: prod
    spec:
      containers:
        - args:
            - serve
          env:
            - name: MODE
              value: fast
            - name: DB_ADDR
              value: prod-db:80
            - name: CACHE_HOST
              value: prod-cache
          envFrom:
            - configMapRef:
                name: prod-settings-dcdfftc98k
            - secretRef:
                name: prod-keys-k4fg6ddf84
          image: acme/shop-api:1
          name: api
          ports:
            - containerPort: 9090
            - containerPort: 80
          resources:
            limits:
              cpu: "2"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
    tier: data
  name: prod-cache
  namespace: shop
spec:
  selector:
    matchLabels:
      app: cache
      env: prod
  template:
    metadata:
      annotations:
        owner: shop
      labels:
        app: cache
        env: prod
    spec:
      containers:
        - image: redis:7
          name: cache
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
    tier: data
  name: prod-db
  namespace: shop
spec:
  selector:
    matchLabels:
      app: db
      env: prod
  template:
    metadata:
      annotations:
        owner: shop
      labels:
        app: db
        env: prod
    spec:
      containers:
        - image: postgres:16
          name: db
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
  name: prod-api
  namespace: shop
spec:
  maxReplicas: 4
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: prod-api
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    owner: shop
  labels:
    env: prod
    team: shop
  name: prod-shop
  namespace: shop
spec:
  rules:
    - http:
        paths:
          - backend:
              service:
                name: prod-api
            path: /
