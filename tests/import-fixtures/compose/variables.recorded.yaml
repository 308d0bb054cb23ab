name: shop
services:
  api:
    cpus: 0.5
    environment:
      CACHE_URL: redis://cache:6379
      DB_URL: postgres://shop-db/x
      QUEUE_HOST: broker
      STORE: cache
    image: acme/shop
    labels:
      traefik.enable: "true"
    label_file:
      - ./api.labels
    networks:
      default: null
    scale: 3
  billing:
    command:
      - sh
      - -c
      - gunicorn -w $${COUNT} --threads $${COUNT} -t $$COUNT app
    environment:
      COUNT: "2"
    image: acme/billing
    networks:
      default: null
  broker:
    image: rabbitmq
    networks:
      default: null
  cache:
    image: redis
    networks:
      default: null
  db:
    container_name: shop-db
    image: postgres:16
    networks:
      default: null
  edge:
    image: traefik
    networks:
      default: null
    ports:
      - mode: ingress
        target: 80
        published: "80"
        protocol: tcp
  reports:
    environment:
      WEB_CONCURRENCY: $${MISSING:+9}4
    image: acme/reports
    networks:
      default: null
networks:
  default:
    name: shop_default
