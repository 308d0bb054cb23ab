services:
  api:
    deploy: { replicas: 8 }
