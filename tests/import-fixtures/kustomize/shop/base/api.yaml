apiVersion: apps/v1
kind: Deployment
metadata: { name: api, labels: { tier: app } }
spec:
  selector: { matchLabels: { app: api } }
  template:
    metadata: { labels: { app: api } }
    spec:
      containers:
        - name: api
          image: acme/api:1
          args: [serve, --debug]
          ports: [{ containerPort: 80 }]
          envFrom: [{ configMapRef: { name: settings } }, { secretRef: { name: keys } }]
          env: [{ name: DB_ADDR, value: "db:80" }, { name: DEBUG, value: "1" }, { name: MODE, value: slow }]
          resources: { limits: { cpu: "1", memory: 1Gi } }
---
apiVersion: v1
kind: Service
metadata: { name: api }
spec: { selector: { app: api }, ports: [{ port: 80 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec: { rules: [{ http: { paths: [{ path: /, backend: { service: { name: api } } }] } }] }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: api }
spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api }, minReplicas: 2, maxReplicas: 4 }
