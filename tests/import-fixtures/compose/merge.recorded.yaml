name: merge
services:
  api:
    command:
      - gunicorn
      - --threads
      - "3"
      - app
    deploy:
      replicas: 2
      resources:
        limits:
          cpus: 0.5
          memory: "1073741824"
    environment:
      DB_HOST: users
    healthcheck:
      test:
        - CMD-SHELL
        - curl localhost
      interval: 1m30s
      retries: 5
    image: acme/app
    networks:
      default: null
    ports:
      - mode: ingress
        target: 8000
        published: "8000"
        protocol: tcp
      - mode: ingress
        target: 8001
        published: "8001"
        protocol: tcp
      - mode: ingress
        target: 8002
        published: "8002"
        protocol: tcp
      - mode: ingress
        target: 9000
        published: "9000"
        protocol: tcp
  billing:
    depends_on:
      reports:
        condition: service_started
        required: true
    deploy:
      replicas: 7
    environment:
      CACHE_HOST: null
      DB_HOST: orders
    image: acme/app
    networks:
      default: null
  cache:
    image: redis
    mem_limit: "268435456"
    networks:
      default: null
  loader:
    image: acme/loader
    networks:
      default: null
  orders:
    image: postgres
    networks:
      default: null
  reports:
    cpus: 2
    depends_on:
      loader:
        condition: service_started
        required: true
    deploy: {}
    image: acme/reports
    networks:
      default: null
  users:
    image: mysql
    networks:
      default: null
networks:
  default:
    name: merge_default
x-app:
  deploy:
    replicas: 2
    resources:
      limits:
        cpus: "2"
        memory: 1g
  environment:
    CACHE_HOST: cache
    DB_HOST: orders
  image: acme/app
