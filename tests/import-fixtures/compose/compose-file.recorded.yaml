name: compose-file
services:
  aa:
    image: example/aa
    networks:
      default: null
  api:
    depends_on:
      aa:
        condition: service_started
        required: true
    deploy:
      replicas: 6
    image: example/api
    networks:
      default: null
    ports:
      - mode: ingress
        target: 80
        published: "80"
        protocol: tcp
networks:
  default:
    name: compose-file_default
