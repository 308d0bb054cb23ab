name: shop
services:
  edge: { image: traefik, ports: ["${PORT-80}:80"] }
  api:
    image: acme/${COMPOSE_PROJECT_NAME}
    scale: ${EMPTY:-${COUNT:?required}}
    cpus: ${EMPTY+0.5}
    label_file: api.labels
    env_file: [first.env, second.env, { path: absent.env, required: false }]
    environment: ["DB_URL=postgres://shop-db/x"]
  billing:
    image: acme/billing
    command: sh -c "gunicorn -w $ESCAPED --threads ${LITERAL} -t $$COUNT app"
    environment: { COUNT: 2 }
  reports: { image: acme/reports, env_file: [{ path: raw.env, format: raw }] }
  db: { image: "$ENGINE:${TAG}", container_name: "${COMPOSE_PROJECT_NAME}-db" }
  cache: { image: redis }
  broker: { image: rabbitmq }
