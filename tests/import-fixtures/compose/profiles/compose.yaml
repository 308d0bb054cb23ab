name: ignored
services:
  api:
    image: acme/api
    ports: ["80:80"]
    environment: { DB_HOST: db }
    depends_on: { aa: { condition: service_started, required: false } }
  db: { image: "postgres:16", profiles: [full] }
  aa: { image: example/aa, profiles: [x, z] }
  bb: { image: example/bb, profiles: [y] }
