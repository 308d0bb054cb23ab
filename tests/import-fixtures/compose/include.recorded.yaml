name: include
services:
  api:
    depends_on:
      billing:
        condition: service_started
        required: true
      reports:
        condition: service_started
        required: true
    image: acme/api
    networks:
      default: null
    ports:
      - mode: ingress
        target: 80
        published: "80"
        protocol: tcp
  billing:
    cpus: 0.5
    environment:
      CACHE_HOST: cache
      DB_HOST: orders
      WEB_CONCURRENCY: ""
    image: acme/billing
    networks:
      default: null
    scale: 4
  cache:
    image: redis
    networks:
      default: null
  exports:
    cpus: 1
    image: acme/reports
    networks:
      default: null
    scale: 6
  orders:
    cpus: 8
    image: postgres
    networks:
      default: null
  reports:
    image: acme/reports
    networks:
      default: null
    scale: 6
networks:
  default:
    name: include_default
