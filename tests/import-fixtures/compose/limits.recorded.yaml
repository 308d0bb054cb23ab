name: limits
services:
  counted:
    cpu_count: 2
    cpu_quota: -1
    image: acme/d
    networks:
      default: null
  everywhere:
    deploy:
      mode: global
    image: acme/e
    networks:
      default: null
  others:
    blkio_config:
      device_read_iops:
        - path: /dev/sda
          rate: "100"
    cpu_shares: 512
    deploy:
      resources:
        limits:
          pids: 50
        reservations:
          cpus: 0.25
          memory: "1073741824"
          devices:
            - capabilities:
                - gpu
              count: 1
      placement:
        max_replicas_per_node: 1
    gpus:
      - count: -1
    image: acme/f
    networks:
      default: null
    shm_size: "1073741824"
    ulimits:
      nofile: 1024
  period:
    cpu_period: 50000
    cpu_quota: 75000
    image: acme/b
    networks:
      default: null
  pinned:
    cpus: 6
    cpuset: 0-1,4
    image: acme/c
    networks:
      default: null
  quota:
    cpu_quota: 50000
    image: acme/a
    mem_reservation: "536870912"
    networks:
      default: null
networks:
  default:
    name: limits_default
