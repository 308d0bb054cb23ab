services:
  api:
    command: gunicorn --threads '3' app
    ports: ["8000-8002:8000-8002"]
    environment: { DB_HOST: users, CACHE_HOST: !reset null }
    deploy: { resources: { limits: { cpus: "0.5" } } }
    healthcheck: { retries: 5 }
  billing:
    command:
    ports: !reset []
    depends_on: !override [reports]
    deploy: !override { replicas: 7 }
    environment: [CACHE_HOST]
  reports:
    cpus:
    depends_on: [loader]
    deploy: { replicas: !reset 4 }
  legacy: !reset null
---
services:
  cache: { mem_limit: 256mb }
