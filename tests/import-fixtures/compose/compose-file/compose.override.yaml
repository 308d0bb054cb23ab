services:
  api: { cpus: 0.25 }
