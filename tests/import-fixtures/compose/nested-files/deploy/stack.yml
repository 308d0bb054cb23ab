services:
  api: { image: acme/api, scale: "${COUNT}", cpus: "${CPUS:-3}" }
  orders: { image: postgres }
  users: { image: mysql }
