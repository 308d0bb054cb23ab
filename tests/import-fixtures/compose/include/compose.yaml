include:
  - data/compose.yaml
  - path: [parts/billing.yaml, parts/large/billing.yaml]
    project_directory: billing
  - { path: parts/reports.yaml, env_file: reports.env }
services:
  api: { image: acme/api, ports: ["80:80"], depends_on: [billing, reports] }
  orders: { cpus: 8 }
  exports: { extends: reports, cpus: 1 }
