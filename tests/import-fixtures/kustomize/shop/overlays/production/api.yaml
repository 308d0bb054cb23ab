apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  template:
    spec:
      containers:
        - name: api
          args: [serve]
          ports: [{ containerPort: 9090 }]
          env: [{ name: MODE, value: fast }, { name: DEBUG, $patch: delete }]
          resources: { limits: { cpu: "2", memory: null } }
