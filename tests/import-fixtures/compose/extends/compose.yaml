services:
  api:
    extends: { file: common/base.yaml, service: app }
    deploy: { replicas: 4 }
  billing:
    extends: api
    ports: !reset []
    environment: { DB_HOST: users }
  reports: { image: acme/reports, network_mode: "service:billing", links: ["users:accounts"] }
  exports: { image: acme/exports, volumes_from: ["reports:ro"] }
  orders: { image: postgres }
  users: { image: mysql }
  cache: { image: redis }
