name: data
include: [cache.yaml]
services:
  orders: { image: "${ENGINE}", cpus: 2 }
