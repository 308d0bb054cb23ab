x-app: &app
  image: acme/app
  deploy: { replicas: 2, resources: { limits: { cpus: "2", memory: 1g } } }
  environment: { DB_HOST: orders, CACHE_HOST: cache }
services:
  api:
    <<: *app
    command: [gunicorn, -w, "2", app]
    ports: ["8000-8002:8000-8002", "9000:9000"]
    healthcheck: { test: curl localhost, interval: 90s }
  billing:
    <<: *app
    command: [gunicorn, -w, "2", app]
    ports: ["81:80"]
    depends_on: [users]
  reports: { image: acme/reports, cpus: 2, depends_on: { loader: { condition: service_completed_successfully } } }
  loader: { image: acme/loader }
  orders: { image: postgres }
  users: { image: mysql }
  cache: { image: redis }
  legacy: { image: acme/legacy }
