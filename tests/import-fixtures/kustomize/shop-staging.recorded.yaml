apiVersion: v1
data:
  LEVEL: debug
kind: ConfigMap
metadata:
  annotations:
    owner: shop
  labels:
    env: staging
    team: shop
  name: prod-settings-next-t84bgbmfg7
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
    env: staging
    team: shop
  name: prod-keys-next-k4fg6ddf84
  namespace: shop
type: Opaque
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    owner: shop
  labels:
    env: staging
    team: shop
  name: prod-api-next
  namespace: shop
spec:
  ports:
    - port: 80
  selector:
    app: api
    env: staging
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    owner: shop
  labels:
    env: staging
    team: shop
  name: prod-cache-next
  namespace: shop
spec:
  ports:
    - port: 80
  selector:
    app: cache
    env: staging
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    owner: shop
  labels:
    env: staging
    team: shop
  name: prod-db-next
  namespace: shop
spec:
  ports:
    - port: 80
  selector:
    app: db
    env: staging
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    owner: shop
  labels:
    acme/team: shop
    env: staging
    tier: app
  name: prod-api-next
  namespace: shop
spec:
  minReadySeconds: 2
  replicas: 2
  selector:
    matchLabels:
      app: api
      env: staging
  template:
    metadata:
      annotations:
        owner: shop
      labels:
        app: api
        env: staging
    spec:
      containers:
        - args:
            - run
            - serve
          env:
            - name: MODE
              value: fast
            - name: DB_ADDR
              value: prod-db:80
            - name: CACHE_HOST
              value: prod-cache-next
          envFrom:
            - configMapRef:
                name: prod-settings-next-t84bgbmfg7
            - secretRef:
                name: prod-keys-next-k4fg6ddf84
          image: acme/shop-api:1
          name: api
          ports:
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
    env: staging
    team: shop
    tier: data
  name: prod-cache-next
  namespace: shop
spec:
  selector:
    matchLabels:
      app: cache
      env: staging
  template:
    metadata:
      annotations:
        owner: shop
      labels:
        app: cache
        env: staging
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
    env: staging
    team: shop
    tier: data
  name: prod-db-next
  namespace: shop
spec:
  selector:
    matchLabels:
      app: db
      env: staging
  template:
    metadata:
      annotations:
        owner: shop
      labels:
        app: db
        env: staging
    spec:
      containers:
        - image: mysql
          name: mysql
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    owner: shop
  labels:
    env: staging
    team: shop
  name: prod-shop-next
  namespace: shop
spec:
  rules:
    - http:
        paths:
          - backend:
              service:
                name: prod-api-next
            path: /
