services:
  quota: { image: acme/a, cpu_quota: 50000, mem_reservation: 512m }
  period: { image: acme/b, cpu_quota: 75000, cpu_period: 50000 }
  pinned: { image: acme/c, cpuset: "0-1,4", cpus: 6 }
  counted: { image: acme/d, cpu_count: 2, cpu_quota: -1 }
  everywhere: { image: acme/e, deploy: { mode: global } }
  others:
    image: acme/f
    cpu_shares: 512
    shm_size: 1g
    ulimits: { nofile: 1024 }
    blkio_config: { device_read_iops: [{ path: /dev/sda, rate: 100 }] }
    gpus: all
    deploy:
      placement: { max_replicas_per_node: 1 }
      resources:
        limits: { pids: 50 }
        reservations: { cpus: "0.25", memory: 1g, devices: [{ capabilities: [gpu], count: 1 }] }
