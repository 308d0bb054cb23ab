services:
  root: { image: acme/app, env_file: app.env, mem_limit: 1g, depends_on: [cache] }
  app: { extends: root, ports: ["80"] }
